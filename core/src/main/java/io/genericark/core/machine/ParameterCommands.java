package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.LiveParameters;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Changes the parameters of resources. A resource that runs keeps those that it was restored with, for its checks, recoveries and
 * remove, until it is restored again. {@code Placement.restoredWith} names them as long as they differ from the configured ones.
 */
final class ParameterCommands {
    private ParameterCommands() {}

    static void set(ClusterTransaction tx, Command.SetParameters c) {
        var resource = Preconditions.knownResource(tx, c.tag());
        set(tx, resource, resource.withParameters(changed(resource.parameters(), c.parameters())));
        tx.info(
                c.tag(),
                MessageId.PARAMETERS_SET,
                c.tag(),
                names(c.parameters().keySet()),
                overridden(resource, c.parameters().keySet()),
                effect(tx, c.tag(), c.parameters().keySet()));
    }

    /** The nodes where the change has no effect, because they have values of their own. */
    private static Message overridden(Resource resource, Set<String> names) {
        var own = resource.nodeParameters().entrySet().stream()
                .flatMap(node -> node.getValue().keySet().stream()
                        .filter(names::contains)
                        .map(name -> node.getKey() + "/" + name))
                .collect(Collectors.joining(" "));
        return own.isEmpty()
                ? Message.of("")
                : Message.of(". These nodes keep values of their own: {}", Message.unstructured(own));
    }

    static void set(ClusterTransaction tx, Command.SetNodeParameters c) {
        var resource = Preconditions.knownResource(tx, c.tag());
        Preconditions.knownNode(tx, c.node());
        var own = changed(resource.nodeParameters().getOrDefault(c.node(), new TreeMap<>()), c.parameters());
        set(tx, resource, resource.withNodeParameters(SortedMaps.with(resource.nodeParameters(), c.node(), own)));
        tx.info(
                c.tag(),
                MessageId.NODE_PARAMETERS_SET,
                c.tag(),
                c.node(),
                names(c.parameters().keySet()),
                c.node().equals(tx.state().placementOf(c.tag()).owner())
                        ? effect(tx, c.tag(), c.parameters().keySet())
                        : "");
    }

    static void unset(ClusterTransaction tx, Command.UnsetParameters c) {
        var resource = Preconditions.knownResource(tx, c.tag());
        var on = c.on();
        if (on != null && !resource.nodeParameters().containsKey(on)) {
            Preconditions.knownNode(tx, on);
        }
        var before =
                on == null ? resource.parameters() : resource.nodeParameters().getOrDefault(on, new TreeMap<>());
        var after = new TreeMap<>(before);
        after.keySet().removeAll(c.names());
        var where = on == null ? Message.of("") : Message.of(" for {}", on);
        if (after.equals(before)) {
            throw RejectedException.stale("{} has no parameter {}{}", c.tag(), names(c.names()), where);
        }
        set(tx, resource, on == null ? resource.withParameters(after) : withOwn(resource, on, after));
        tx.addEvent(
                Severity.INFO,
                c.tag(),
                Message.of(
                        MessageId.PARAMETERS_REMOVED,
                        c.tag(),
                        where,
                        names(c.names()),
                        on == null || on.equals(tx.state().placementOf(c.tag()).owner())
                                ? effect(tx, c.tag(), c.names())
                                : ""));
    }

    private static Resource withOwn(Resource resource, NodeId node, SortedMap<String, String> own) {
        return resource.withNodeParameters(
                own.isEmpty()
                        ? SortedMaps.without(resource.nodeParameters(), node)
                        : SortedMaps.with(resource.nodeParameters(), node, own));
    }

    private static SortedMap<String, String> changed(Map<String, String> before, Map<String, String> changes) {
        var after = new TreeMap<>(before);
        after.putAll(changes);
        return after;
    }

    private static String names(Set<String> parameters) {
        return String.join(" ", parameters);
    }

    /**
     * Changes the parameters, and records that what runs now keeps the earlier ones. Its owner corrects that in its next report if it knows
     * better.
     */
    private static void set(ClusterTransaction tx, Resource before, Resource after) {
        var tag = before.tag();
        var hierarchy = Hierarchies.of(tx.state(), tag);
        var placement = tx.placement(hierarchy);
        var owner = placement.owner();
        tx.resource(after);
        if (owner != null && (before.wanted() || tx.state().statusOf(tag, owner).state() != ResourceState.OSU)) {
            var inForce = LiveParameters.inForce(tx.state(), after, owner, placement.parametersOn(owner, before));
            tx.placement(hierarchy, placement.running(tag, inForce, after.parametersOn(owner)));
        }
    }

    /** When the change takes effect; empty when nothing runs with other values of these parameters. */
    private static Message effect(ClusterTransaction tx, Tag tag, Set<String> names) {
        var placement = tx.state().placementOf(tag);
        var owner = placement.owner();
        if (owner == null) {
            return Message.of("");
        }
        var resource = Preconditions.knownResource(tx, tag);
        var inForce = placement.parametersOn(owner, resource);
        var configured = resource.parametersOn(owner);
        return names.stream().allMatch(name -> Objects.equals(inForce.get(name), configured.get(name)))
                ? Message.of("")
                : Message.of(
                        ". New values take effect at the next restore; until then {} runs on {} with the old ones."
                                + " Next: ark resource set {} --now",
                        tag,
                        owner,
                        tag);
    }

    static void report(ClusterTransaction tx, Command.ReportParameters c) {
        var hierarchy = Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        var placement = tx.placement(hierarchy);
        var resource = Preconditions.knownResource(tx, c.tag());
        var inForce = LiveParameters.inForce(tx.state(), resource, c.node(), c.parameters());
        var next = placement.running(c.tag(), inForce, resource.parametersOn(c.node()));
        if (next.equals(placement)) {
            throw RejectedException.stale("{} has already reported this about {}", c.node(), c.tag());
        }
        tx.placement(hierarchy, next);
    }
}

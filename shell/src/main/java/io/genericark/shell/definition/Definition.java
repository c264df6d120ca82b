package io.genericark.shell.definition;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.PlacementRules;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Dependency;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What administrators have defined in a cluster. It stays the same when the cluster moves resources.
 *
 * @param pushed kits that the cluster distributes, by name
 * @param resources each as if it were out of service and monitored: that is told apart, because a file may leave it open
 * @param goals whether a resource is wanted in service; open for those that are missing here
 * @param monitoring whether a resource is monitored; on or open for those that are missing here
 * @param modes the modes of nodes; online or open for those that are missing here
 * @param rules the sites of nodes, open for those that are missing; the failover and colocation policies of the resources; the names
 *     of services, open for those that are missing
 * @param replication the policies that differ from the default
 * @param fencing how lost nodes are shut down; null when they are not, or when that is open
 */
public record Definition(
        SortedMap<String, Push> pushed,
        SortedMap<Tag, Resource> resources,
        SortedSet<Dependency> dependencies,
        SortedMap<Tag, DesiredState> goals,
        SortedMap<Tag, Monitoring> monitoring,
        SortedMap<NodeId, NodeMode> modes,
        PlacementRules rules,
        SortedMap<Tag, ReplicationPolicy> replication,
        @Nullable FencingSettings fencing) {
    public Definition {
        pushed = Collections.unmodifiableSortedMap(new TreeMap<>(pushed));
        resources = Collections.unmodifiableSortedMap(new TreeMap<>(resources));
        dependencies = Collections.unmodifiableSortedSet(new TreeSet<>(dependencies));
        goals = Collections.unmodifiableSortedMap(new TreeMap<>(goals));
        monitoring = Collections.unmodifiableSortedMap(new TreeMap<>(monitoring));
        modes = Collections.unmodifiableSortedMap(new TreeMap<>(modes));
        replication = Collections.unmodifiableSortedMap(new TreeMap<>(replication));
    }

    /** The same with other values of the parameters and ids: those that the function returns for each name and value. */
    public Definition withValues(BinaryOperator<String> value) {
        var changed = new TreeMap<>(resources);
        changed.replaceAll((_, resource) -> resource.with()
                .id(value.apply("id", resource.id()))
                .parameters(replaced(resource.parameters(), value))
                .nodeParameters(replacedByNode(resource.nodeParameters(), value))
                .build());
        var fence = fencing == null
                ? null
                : new FencingSettings(
                        fencing.kit(),
                        fencing.mode(),
                        fencing.timeoutMillis(),
                        replaced(fencing.parameters(), value),
                        replacedByNode(fencing.nodeParameters(), value));
        return new Definition(pushed, changed, dependencies, goals, monitoring, modes, rules, replication, fence);
    }

    private static SortedMap<String, String> replaced(SortedMap<String, String> values, BinaryOperator<String> value) {
        var copy = new TreeMap<>(values);
        copy.replaceAll(value);
        return copy;
    }

    private static SortedMap<NodeId, SortedMap<String, String>> replacedByNode(
            SortedMap<NodeId, SortedMap<String, String>> byNode, BinaryOperator<String> value) {
        var copy = new TreeMap<>(byNode);
        copy.replaceAll((_, own) -> replaced(own, value));
        return copy;
    }

    /** The whole definition of a cluster; it leaves nothing open. */
    public static Definition of(ClusterState state) {
        var pushed = new TreeMap<String, Push>();
        state.kits()
                .pushed()
                .forEach((name, kit) ->
                        pushed.put(name, Push.of(kit).among(state.nodes().keySet())));
        var resources = new TreeMap<Tag, Resource>();
        var goals = new TreeMap<Tag, DesiredState>();
        var monitoring = new TreeMap<Tag, Monitoring>();
        state.resources().forEach((tag, resource) -> {
            resources.put(tag, atRest(resource));
            goals.put(tag, resource.goal());
            if (resource.monitoring() != Monitoring.ON) {
                monitoring.put(tag, resource.monitoring());
            }
        });
        var modes = new TreeMap<NodeId, NodeMode>();
        state.nodes().values().stream()
                .filter(node -> node.mode() != NodeMode.ONLINE)
                .forEach(node -> modes.put(node.id(), node.mode()));
        var replication = new TreeMap<Tag, ReplicationPolicy>();
        state.replication().forEach((tag, each) -> replication.put(tag, each.policy()));
        return new Definition(
                pushed,
                resources,
                state.dependencies(),
                goals,
                monitoring,
                modes,
                rulesOf(state),
                replication,
                fencingOf(state));
    }

    /** The fencing settings without the parameters of removed nodes, which no command could set again. */
    static @Nullable FencingSettings fencingOf(ClusterState state) {
        return state.fencing() == null
                ? null
                : onNodes(state.fencing().settings(), node -> Optional.of(node).filter(state.nodes()::containsKey));
    }

    /**
     * The placement rules without the colocations between resources of one service. A later dependency has made those void,
     * and no command could set them again.
     */
    static PlacementRules rulesOf(ClusterState state) {
        var rules = state.policies().rules();
        for (var each : state.policies().rules().colocations().entrySet()) {
            var others = each.getValue().others();
            others.removeAll(Hierarchies.of(state, each.getKey()).members());
            rules = rules.with(each.getKey(), each.getValue().common(new Colocation(others, others, others)));
        }
        return rules;
    }

    public ReplicationPolicy replicationOf(Tag tag) {
        return replication.getOrDefault(tag, ReplicationPolicy.OFF);
    }

    static Resource atRest(Resource resource) {
        var ofNodes = new TreeMap<>(resource.nodeParameters());
        ofNodes.values().removeIf(SortedMap::isEmpty);
        return resource.withNodeParameters(ofNodes)
                .withGoal(DesiredState.OUT_OF_SERVICE)
                .withMonitoring(Monitoring.ON);
    }

    /** A copy that neither starts nor stops these resources. */
    public Definition leavingOpen(Collection<Tag> tags) {
        var fewer = new TreeMap<>(goals);
        tags.forEach(fewer::remove);
        return new Definition(pushed, resources, dependencies, fewer, monitoring, modes, rules, replication, fencing);
    }

    /** A copy that says nothing about other nodes than these, except in resources, which keep their priorities after a recovery. */
    public Definition among(Set<NodeId> members) {
        var fewer = onNodes(node -> Optional.of(node).filter(members::contains));
        return new Definition(
                fewer.pushed,
                resources,
                dependencies,
                goals,
                monitoring,
                fewer.modes,
                fewer.rules,
                replication,
                fewer.fencing);
    }

    /** A copy that says nothing about fencing. */
    public Definition withoutFencing() {
        return new Definition(pushed, resources, dependencies, goals, monitoring, modes, rules, replication, null);
    }

    /**
     * A copy that is mapped to other nodes.
     *
     * @param place the node that takes the place of another; empty if none does
     */
    public Definition onNodes(Function<NodeId, Optional<NodeId>> place) {
        var otherPushes = new TreeMap<>(pushed);
        otherPushes.replaceAll((name, push) ->
                new Push(new TreeSet<>(moved(setOf(push.to()), place).keySet()), push.helpers()));
        var otherResources = new TreeMap<>(resources);
        otherResources.replaceAll((tag, resource) -> resource.withPriorities(moved(resource.priorities(), place))
                .withNodeParameters(moved(resource.nodeParameters(), place)));
        return new Definition(
                otherPushes,
                otherResources,
                dependencies,
                goals,
                monitoring,
                moved(modes, place),
                rules.withSites(moved(rules.sites(), place)),
                replication,
                fencing == null ? null : onNodes(fencing, place));
    }

    private static FencingSettings onNodes(FencingSettings fencing, Function<NodeId, Optional<NodeId>> place) {
        return new FencingSettings(
                fencing.kit(),
                fencing.mode(),
                fencing.timeoutMillis(),
                fencing.parameters(),
                moved(fencing.nodeParameters(), place));
    }

    private static SortedMap<NodeId, NodeId> setOf(SortedSet<NodeId> nodes) {
        var map = new TreeMap<NodeId, NodeId>();
        nodes.forEach(node -> map.put(node, node));
        return map;
    }

    private static <T> SortedMap<NodeId, T> moved(
            SortedMap<NodeId, T> ofNodes, Function<NodeId, Optional<NodeId>> place) {
        var moved = new TreeMap<NodeId, T>();
        ofNodes.forEach((node, value) -> place.apply(node).ifPresent(next -> moved.put(next, value)));
        return moved;
    }
}

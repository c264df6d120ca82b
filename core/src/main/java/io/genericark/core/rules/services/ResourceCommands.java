package io.genericark.core.rules.services;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.advice.ReleaseAdvice;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.candidates.SystemAffinity;
import io.genericark.core.rules.data.DataMarks;
import io.genericark.core.rules.scheduler.AutomaticSwitchback;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeRole;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Creates, extends and deletes resources, and changes how they are monitored.
 *
 * <p>A resource is deleted only when no node owns it, awaits its release or may still run it, and it is never unextended from its owner.
 * Otherwise the cluster would forget something that runs, and no node would ever stop it. The priorities of a resource are unique, so that
 * they put its nodes in one order.
 */
public final class ResourceCommands {
    public static final int LOWEST_PRIORITY = 999;

    private ResourceCommands() {}

    public static void create(ClusterTransaction tx, Command.CreateResource c) {
        var resource = c.resource();
        if (tx.resources.containsKey(resource.tag())) {
            throw RejectedException.because("resource {} already exists; choose another tag", resource.tag());
        }
        ServiceNames.requireUnused(tx, resource.tag());
        resource.priorities().forEach((node, priority) -> checkExtension(tx, resource, node, priority));
        checkRelease(resource.tag(), resource.policy());
        var complete = resource.priorities().isEmpty() ? resource.withPriorities(everywhere(tx)) : resource;
        for (var node : complete.priorities().keySet()) {
            SystemAffinity.require(tx.state(), complete, node, Message.of("name nodes of one system with --extend"));
        }
        tx.resource(complete.withGoal(DesiredState.OUT_OF_SERVICE));
        tx.info(resource.tag(), MessageId.RESOURCE_CREATED, resource.tag(), resource.kit());
    }

    private static SortedMap<NodeId, Integer> everywhere(ClusterTransaction tx) {
        var all = new TreeMap<NodeId, Integer>();
        for (var node : tx.nodes.values()) {
            if (node.role() == NodeRole.VOTER) {
                all.put(node.id(), all.size() + 1);
            }
        }
        return all;
    }

    private static void checkExtension(ClusterTransaction tx, Resource resource, NodeId node, int priority) {
        if (Preconditions.knownNode(tx, node).role() == NodeRole.WITNESS) {
            throw RejectedException.because("{} is a witness; it votes and holds no resources", node);
        }
        if (priority < 1 || priority > LOWEST_PRIORITY) {
            throw RejectedException.because("priority {} of {} is not within 1 to {}", priority, node, LOWEST_PRIORITY);
        }
        resource.priorities().forEach((other, theirs) -> {
            if (!other.equals(node) && theirs == priority) {
                throw RejectedException.because(
                        "{} and {} have the same priority {} for {}; priorities are unique. Next: {}",
                        node,
                        other,
                        priority,
                        resource.tag(),
                        tx.resources.containsKey(resource.tag())
                                ? Message.of(
                                        "choose a free number, or put the node first: ark resource prefer {} {}",
                                        resource.tag(),
                                        node)
                                : Message.of("give each node a number of its own"));
            }
        });
    }

    public static void setPolicy(ClusterTransaction tx, Command.SetPolicy c) {
        var resource = Preconditions.knownResource(tx, c.tag());
        checkRelease(c.tag(), c.policy());
        tx.resource(resource.withPolicy(c.policy()));
        DataMarks.forgetIfUnused(tx, c.tag());
        tx.info(c.tag(), MessageId.POLICY_SET, c.tag());
        if (resource.policy().switchback() != c.policy().switchback()
                || resource.policy().kitMismatch() != c.policy().kitMismatch()) {
            AutomaticSwitchback.reconfigured(tx, c.tag());
        }
    }

    private static void checkRelease(Tag tag, Policy policy) {
        if (policy.releaseMillis() < 0 || policy.releaseMillis() > Policy.LONGEST_RELEASE_MILLIS) {
            throw RejectedException.because(
                    "a release of {} cannot be declared to take {} ms; the longest is {} s",
                    tag,
                    policy.releaseMillis(),
                    Policy.LONGEST_RELEASE_MILLIS / 1_000);
        }
    }

    public static void setMonitoring(ClusterTransaction tx, Command.SetMonitoring c) {
        tx.resource(Preconditions.knownResource(tx, c.tag()).withMonitoring(c.monitoring()));
        switch (c.monitoring()) {
            case ON -> {
                tx.info(c.tag(), MessageId.MONITORED_AGAIN, c.tag());
                Maintenance.ended(tx, c.tag());
            }
            case MAINTENANCE -> {
                tx.info(c.tag(), MessageId.RESOURCE_IN_MAINTENANCE, c.tag());
                Maintenance.begun(tx, c.tag());
            }
        }
    }

    public static void delete(ClusterTransaction tx, Command.DeleteResource c) {
        Preconditions.knownResource(tx, c.tag());
        var hierarchy = Hierarchies.of(tx.state(), c.tag());
        if (hierarchy.members().size() > 1) {
            throw dependent(tx, c.tag());
        }
        UnprotectedServices.requireProtected(tx, hierarchy, c.tag());
        if (tx.placement(hierarchy).phase() != Phase.OUT) {
            throw RejectedException.because("{} is in service; stop it first: ark resource stop {}", c.tag(), c.tag());
        }
        if (!tx.placement(hierarchy).release().awaited().isEmpty()) {
            throw RejectedException.because(
                    "{} may still run on {}; try again when its release is over",
                    c.tag(),
                    tx.placement(hierarchy).release().awaited().firstKey());
        }
        for (var node : tx.nodes.values()) {
            if (node.mayRun(c.tag())) {
                throw RejectedException.because(
                        "{} may still run on {}. Next: {}",
                        c.tag(),
                        node.id(),
                        ReleaseAdvice.left(node, c.tag()).text());
            }
        }
        ServiceNames.name(tx, hierarchy, hierarchy.top());
        tx.resources = tx.resources.without(c.tag());
        tx.placements = tx.placements.without(c.tag());
        tx.states = tx.states.without(c.tag());
        PreflightCommands.forget(tx, c.tag());
        tx.data = tx.data.without(c.tag());
        RemovedStandbys.forget(tx, c.tag());
        tx.replication = tx.replication.without(c.tag());
        tx.lastOwners = tx.lastOwners.without(c.tag());
        tx.marks = tx.marks.without(c.tag());
        tx.info(c.tag(), MessageId.RESOURCE_DELETED, c.tag());
    }

    /**
     * The stop comes first: without its dependency, a service that runs would no longer move with a part that it needs. Only the user knows
     * whether the service can do without that part.
     */
    private static RejectedException dependent(ClusterTransaction tx, Tag tag) {
        var state = tx.state();
        var owner = state.placementOf(tag).owner();
        var delete = deleteService(state, tag);
        if (Preconditions.knownResource(tx, tag).wanted()
                || (owner != null && state.statusOf(tag, owner).state().inService())) {
            return RejectedException.because(
                    "{} is not stopped. Next: {}; to stop and delete its whole service: {}",
                    tag,
                    waysToStop(state, tag),
                    delete);
        }
        return state.dependencies().stream()
                .filter(d -> d.parent().equals(tag) || d.child().equals(tag))
                .map(d -> RejectedException.because(
                        "{} needs {}. Next: ark resource undepend {} {}; to delete the whole service: {}",
                        d.parent(),
                        d.child(),
                        d.parent(),
                        d.child(),
                        delete))
                .findFirst()
                .orElseThrow();
    }

    private static Message waysToStop(ClusterState state, Tag tag) {
        var stop = Message.of("ark resource stop {}", tag);
        var above = Hierarchies.runningApartFrom(state, Hierarchies.withAncestors(state, tag), List.of(tag));
        return Hierarchies.parents(state, tag).stream()
                .filter(above::contains)
                .findFirst()
                .map(parent -> Message.of(
                        "if {} can run without {}: ark resource undepend {} {}, and repeat the command; otherwise: {}, which also"
                                + " stops the running {}",
                        parent,
                        tag,
                        parent,
                        tag,
                        stop,
                        Message.words(above)))
                .orElse(stop);
    }

    private static Message deleteService(ClusterState state, Tag tag) {
        var delete = Message.of("ark resource delete {} --service", tag);
        var others =
                Hierarchies.runningApartFrom(state, Hierarchies.of(state, tag).members(), List.of(tag));
        return others.isEmpty()
                ? delete
                : Message.of("{}, which also deletes the running {}", delete, Message.words(others));
    }

    public static void extend(ClusterTransaction tx, Command.Extend c) {
        var resource = Preconditions.knownResource(tx, c.tag());
        var extended = resource.withPriorities(SortedMaps.with(resource.priorities(), c.node(), c.priority()));
        checkExtension(tx, extended, c.node(), c.priority());
        SystemAffinity.require(tx.state(), resource, c.node(), Message.of("create another resource for that node"));
        tx.resource(extended);
        RemovedStandbys.forget(tx, c.tag());
        tx.info(c.tag(), MessageId.RESOURCE_EXTENDED, c.tag(), c.node(), c.priority());
        AutomaticSwitchback.reconfigured(tx, c.tag());
    }

    public static void unextend(ClusterTransaction tx, Command.Unextend c) {
        var resource = Preconditions.knownResource(tx, c.tag());
        if (c.node().equals(tx.state().placementOf(c.tag()).owner())) {
            throw RejectedException.because(
                    "{} is on {}; move it first: ark switchover {}", c.tag(), c.node(), c.tag());
        }
        var next = new TreeMap<>(resource.priorities());
        if (next.remove(c.node()) == null) {
            throw RejectedException.notFound("{} is not extended to {}", c.tag(), c.node());
        }
        if (next.isEmpty()) {
            throw RejectedException.because("{} is the only node of {}; extend it elsewhere first", c.node(), c.tag());
        }
        tx.resource(resource.withPriorities(next));
        PreflightCommands.forget(tx, c.tag(), c.node());
        tx.info(c.tag(), MessageId.RESOURCE_UNEXTENDED, c.tag(), c.node());
    }
}

package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A hierarchy with a resource in maintenance, or on a node in maintenance, stays with that node. A node that loses its lease always
 * releases what it has, so that no two nodes run it; but no other node starts it. The same applies to a node that stops, except for a node
 * in maintenance, which leaves its services running ({@code UnprotectedServices}).
 *
 * <pre>
 * its node stops or is lost     out of service, and waits for that node ({@link Placement#next})
 * it was failing over           the same, and it is not retried
 * its node joins again          restored there
 * the maintenance ends          placed like any other
 * an operator asks for it       placed like any other
 * </pre>
 *
 * <p>An operator who works on a service expects it to stay where it is. A failover would start it elsewhere in the middle of that work, on
 * data or software that is half changed. So the maintenance gives up availability, and never the lease.
 */
public final class Maintenance {
    private Maintenance() {}

    /** True when the cluster does not move the hierarchy away from this node by itself. */
    public static boolean includes(ClusterTransaction tx, Hierarchy hierarchy, NodeId node) {
        return tx.keeps(Safeguard.MAINTENANCE_MOVES_NOTHING)
                && includes(tx.nodes, tx.resources, hierarchy, node, tx.formatLevel);
    }

    /** Whether a maintenance includes the hierarchy on this node, in this state. */
    public static boolean includes(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return includes(state.nodes(), state.resources(), hierarchy, node, state.formatLevel());
    }

    private static boolean includes(
            SortedMap<NodeId, ClusterNode> nodes,
            SortedMap<Tag, Resource> resources,
            Hierarchy hierarchy,
            NodeId id,
            int formatLevel) {
        var node = nodes.get(id);
        return node != null
                && hierarchy.isExtendedTo(id, resources)
                && (node.mode() == NodeMode.MAINTENANCE
                        || !unwatched(resources, hierarchy, formatLevel).isEmpty());
    }

    /** Whether a maintenance also holds what has begun before it. */
    public static boolean holdsMoves(ClusterTransaction tx) {
        return tx.has(Feature.MAINTENANCE_HOLDS_MOVES) && tx.keeps(Safeguard.MAINTENANCE_COVERS_SERVICE);
    }

    /** True when one of its resources is in maintenance, whatever the mode of its node. */
    public static boolean isOfResource(ClusterState state, Hierarchy hierarchy) {
        return !unwatched(state, hierarchy).isEmpty();
    }

    private static List<Tag> unwatched(ClusterState state, Hierarchy hierarchy) {
        return unwatched(state.resources(), hierarchy, state.formatLevel());
    }

    private static List<Tag> unwatched(SortedMap<Tag, Resource> resources, Hierarchy hierarchy, int formatLevel) {
        return hierarchy.members().stream()
                .filter(tag -> isUnwatched(resources.get(tag), formatLevel))
                .toList();
    }

    private static boolean isUnwatched(@Nullable Resource resource, int formatLevel) {
        return resource != null
                && (resource.wanted() || Feature.MAINTENANCE_HOLDS_MOVES.existsAt(formatLevel))
                && resource.monitoring() == Monitoring.MAINTENANCE;
    }

    /** Why the hierarchy is out of service, and what it waits for. */
    public static Message waiting(Message why, Hierarchy hierarchy, NodeId node) {
        return Message.of("{}; {} is in maintenance and waits for {}", why, hierarchy.name(), node);
    }

    /** Why the node that was chosen for the hierarchy cannot take it. A node in maintenance takes back what it had. */
    public static @Nullable Message inability(ClusterState state, Hierarchy hierarchy, NodeId chosen) {
        return Candidates.inability(state, hierarchy, chosen, EnumSet.of(NodeMode.ONLINE, NodeMode.MAINTENANCE));
    }

    /** The node that a hierarchy out of service waits for; null when it waits for none. */
    private static @Nullable NodeId awaited(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placements().getOrDefault(hierarchy.key(), Placement.NONE);
        var node = placement.next();
        return node != null
                        && placement.phase() == Phase.OUT
                        && (!placement.failedOn().containsKey(node)
                                || (state.has(Feature.MAINTENANCE_HOLDS_MOVES) && isOfResource(state, hierarchy)))
                        && includes(state, hierarchy, node)
                ? node
                : null;
    }

    /** True when the hierarchy waits for a node on which it has failed: only an operator, or a restart of that node, starts it again. */
    static boolean holdsRetries(ClusterState state, Hierarchy hierarchy) {
        var awaited = awaited(state, hierarchy);
        return awaited != null && state.placementOf(hierarchy.key()).failedOn().containsKey(awaited);
    }

    /** Why another node does not start the hierarchy, or null when it may. */
    static @Nullable Message obstacle(ClusterState state, Hierarchy hierarchy, NodeId id) {
        var awaited = awaited(state, hierarchy);
        return awaited == null || awaited.equals(id)
                ? null
                : Message.of("{} is in maintenance and waits for {}", hierarchy.name(), awaited);
    }

    /** What starts a waiting hierarchy; empty when it does not wait. */
    public static Optional<Advice> next(ClusterState state, Hierarchy hierarchy) {
        var name = hierarchy.name();
        var start = Remedies.start(Hierarchies.wantedTop(state, hierarchy));
        return Optional.ofNullable(awaited(state, hierarchy))
                .map(state::node)
                .map(node -> node.presence() == MembershipState.JOINED
                        ? Advice.choice(
                                "when the work is done: {}; or, to start it now: {}",
                                end(state, hierarchy, node),
                                start)
                        : Advice.choice(
                                "{}; or, to start {} on another node: {}", Remedies.startArk(node.id()), name, start));
    }

    /** The advice for whatever the maintenance of the hierarchy keeps its owner from solving. */
    public static Advice held(ClusterState state, Hierarchy hierarchy, NodeId owner) {
        return Advice.steps(
                "nothing is recovered or moved during the maintenance; to end it: {}",
                end(state, hierarchy, state.node(owner)));
    }

    /** Ends a maintenance that includes the hierarchy on this node. */
    public static Remedy end(ClusterState state, Hierarchy hierarchy, ClusterNode node) {
        var resources = unwatched(state, hierarchy);
        return resources.isEmpty() ? Remedies.endMaintenance(node.id()) : Remedies.endMaintenance(resources.getFirst());
    }

    /**
     * Applies the start of a resource's maintenance. A failover that is under way goes no further: the hierarchy waits for the node that it
     * had.
     */
    public static void begun(ClusterTransaction tx, Tag tag) {
        var hierarchy = Hierarchies.of(tx.state(), tag);
        var placement = tx.placement(hierarchy);
        var home = placement.owner() != null ? placement.owner() : lastNode(tx, hierarchy, tag);
        if (!holdsMoves(tx) || home == null || !includes(tx, hierarchy, home)) {
            return;
        }
        var isReleasing = placement.phase() == Phase.RELEASING;
        if (placement.next() == null
                && (placement.phase() == Phase.OUT
                        || (isReleasing && placement.failedOn().containsKey(home)))) {
            tx.placement(hierarchy, placement.preferring(home, waiting(placement.cause(), hierarchy, home)));
        } else if (isReleasing && placement.release().blocked().isEmpty() && hierarchy.isAnyWanted(tx.resources)) {
            tx.warning(
                    hierarchy.name(),
                    MessageId.STOP_DESPITE_MAINTENANCE,
                    hierarchy.name(),
                    home,
                    placement.cause(),
                    hierarchy.name());
        }
    }

    /** The node where the resource was last in service; if that cannot have it, or there is none, a node where its start has failed. */
    private static @Nullable NodeId lastNode(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        return Stream.concat(
                        Stream.ofNullable(tx.lastOwners.get(tag)).map(LastOwner::node),
                        tx.placement(hierarchy).failedOn().keySet().stream())
                .filter(node -> includes(tx, hierarchy, node))
                .findFirst()
                .orElse(null);
    }

    /** Ends the waits of a maintenance: a hierarchy that waited for a node that is still away is placed like any other. */
    public static void ended(ClusterTransaction tx, Object subject) {
        var state = tx.state();
        if (state.isStopped() && tx.has(Feature.START_ON_LAST_OWNER)) {
            return;
        }
        for (var hierarchy : Hierarchies.all(state)) {
            if (awaited(tx.before, hierarchy) != null && awaited(state, hierarchy) == null) {
                var why = Message.of("the maintenance of {} has ended", subject);
                tx.placement(hierarchy, p -> p.preferring(null, why));
            }
        }
    }
}

package io.genericark.core.rules.scheduler;

import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.PersistentMap;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Switchback;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Moves a hierarchy with {@link Switchback#AUTOMATIC} back to a node of better priority, but never against an operator.
 *
 * <pre>
 * the better node                                                       the hierarchy
 * joins again, or is online again after standby                         moves back
 * its failures are cleared, or its kits fit again                       moves back
 * is healthy again, after it was sick or announced to go down           moves back
 * an operator has chosen the present owner                              stays until that node has left and joined again,
 * is better only since a change of policy, priorities or dependencies   or was drained
 * </pre>
 *
 * The placement names the incarnations that were not chosen ({@code Placement.declined}), so no clock is needed.
 *
 * <p>A switchback stops a service that works, so it needs a target that is healthy and known to have the same kits. Without the declined
 * nodes, it would undo an operator's switchover at once.
 */
public final class AutomaticSwitchback {
    static final PersistentMap.Total<Resource> ENABLED =
            PersistentMap.Total.count(resource -> resource.policy().switchback() == Switchback.AUTOMATIC);

    private AutomaticSwitchback() {}

    static boolean isEnabled(ClusterTransaction tx, Hierarchy hierarchy) {
        var root = tx.resources.get(hierarchy.top());
        return root != null && root.policy().switchback() == Switchback.AUTOMATIC;
    }

    /** The node to which a hierarchy with automatic switchback should move back; empty when it stays. */
    static Optional<NodeId> target(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner, Set<NodeId> skipped) {
        var state = tx.state();
        var placement = tx.placement(hierarchy);
        var excluded = new TreeSet<>(skipped);
        excluded.addAll(placement.declined().keySet());
        return Candidates.best(tx, hierarchy, placement, excluded)
                .filter(n -> tx.node(n).health().grade() == HealthVerdict.Grade.HEALTHY)
                .filter(n -> isKnownToFit(tx, hierarchy, n))
                .filter(n -> Candidates.priority(state, hierarchy, n) < Candidates.priority(state, hierarchy, owner));
    }

    /**
     * The placement once the hierarchy has been stable for a while. Time repairs no node, so a failure stays if the hierarchy would otherwise
     * be stopped to go back there.
     */
    public static Placement afterStability(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.owner();
        var root = state.resources().get(hierarchy.top());
        if (owner == null
                || root == null
                || root.policy().switchback() != Switchback.AUTOMATIC
                || !state.has(Feature.FAILURES_PREVENT_SWITCHBACK)) {
            return placement.withoutFailures();
        }
        var kept = new TreeMap<>(placement.failedOn());
        kept.keySet()
                .removeIf(node ->
                        Candidates.priority(state, hierarchy, node) >= Candidates.priority(state, hierarchy, owner));
        return placement.withoutFailures().withFailedOn(kept);
    }

    /** A quick test for {@link #target}: false when this resource, which has automatic switchback, gives its hierarchy no reason to move back. */
    static boolean isPossible(ClusterState state, Resource resource) {
        var owner = state.placementOf(resource.tag()).owner();
        if (owner == null) {
            return false;
        }
        int present = resource.priorities().getOrDefault(owner, Integer.MAX_VALUE);
        for (var node : state.nodes().values()) {
            if (node.presence().mayAct() && resource.priorities().getOrDefault(node.id(), present) < present) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the node has reported kits that fit. A hierarchy that need not move does not move to a node whose kits differ or have not
     * been compared yet.
     */
    private static boolean isKnownToFit(ClusterTransaction tx, Hierarchy hierarchy, NodeId node) {
        var known = tx.kits.reported(node, tx.node(node).incarnation()) != null
                || hierarchy.members().stream().noneMatch(tx.kits.served()::containsKey);
        return known && KitCompatibility.of(tx.state(), hierarchy, node).fit() == KitCompatibility.Fit.FITS;
    }

    /** Records that an operator has chosen this node, so that the hierarchy does not switch back to any other. */
    public static void chosen(ClusterTransaction tx, Hierarchy hierarchy, NodeId node) {
        var others = new TreeMap<NodeId, Long>();
        tx.nodes.values().stream()
                .filter(n -> !n.id().equals(node))
                .filter(n -> !tx.has(Feature.DECLINES_PRESENT_NODES) || isStillThere(tx, n.id(), n.incarnation()))
                .forEach(n -> others.put(n.id(), n.incarnation()));
        decline(tx, hierarchy, others);
    }

    /** A change of the configuration moves nothing by itself: better nodes that could take the hierarchy now are declined. */
    public static void reconfigured(ClusterTransaction tx, Tag tag) {
        var state = tx.state();
        var hierarchy = Hierarchies.of(state, tag);
        var placement = tx.placement(hierarchy);
        var owner = placement.owner();
        if (owner == null || !state.anyWanted(hierarchy)) {
            return;
        }
        var better = tx.nodes.values().stream()
                .filter(n -> !placement.failedOn().containsKey(n.id()))
                .filter(n -> Candidates.obstacle(state, hierarchy, n.id()) == null)
                .filter(n ->
                        Candidates.priority(state, hierarchy, n.id()) < Candidates.priority(state, hierarchy, owner))
                .sorted(Comparator.comparingInt(n -> Candidates.priority(state, hierarchy, n.id())))
                .toList();
        var declined = new TreeMap<>(placement.declined());
        better.forEach(n -> declined.put(n.id(), n.incarnation()));
        decline(tx, hierarchy, declined);
        var name = hierarchy.name();
        if (!better.isEmpty() && isEnabled(tx, hierarchy)) {
            var first = better.getFirst().id();
            tx.info(name, MessageId.SWITCHBACK_POSSIBLE, name, owner, first, name, first);
        }
    }

    private static void decline(ClusterTransaction tx, Hierarchy hierarchy, SortedMap<NodeId, Long> nodes) {
        if (tx.keeps(Safeguard.OPERATOR_BEFORE_SWITCHBACK)) {
            tx.placement(hierarchy, p -> p.withDeclined(nodes));
        }
    }

    /** Stops declining the nodes that have left, are lost or are drained, so that they count as returned afterwards. */
    static void forgetReturned(ClusterTransaction tx) {
        tx.placements = tx.placements.mapped(placement -> {
            if (placement.declined().isEmpty()) {
                return placement;
            }
            var standing = new TreeMap<>(placement.declined());
            standing.entrySet().removeIf(e -> !isStillThere(tx, e.getKey(), e.getValue()));
            return standing.equals(placement.declined()) ? placement : placement.withDeclined(standing);
        });
    }

    static boolean isStillThere(ClusterTransaction tx, NodeId id, long incarnation) {
        var node = tx.nodes.get(id);
        return node != null && node.isCurrent(incarnation) && node.mode() != NodeMode.STANDBY;
    }
}

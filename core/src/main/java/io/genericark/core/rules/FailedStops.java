package io.genericark.core.rules;

import io.genericark.core.NodeId;
import io.genericark.core.placement.FailedStop;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.UnreleasedResource;

/**
 * Whether a node is to be shut down, because it cannot stop a hierarchy with {@link FailedStop#FENCE}.
 *
 * <p>Nothing is placed by this rule. The other voters stop acknowledging the node ({@code FailedStopEviction}), so it is lost like a silent
 * one. {@link Fences} then shuts it down, because the hierarchy waits for it.
 */
public final class FailedStops {
    private FailedStops() {}

    /** True from the report of the block until the node is off, or until no service would gain from that. */
    public static boolean callForFencing(ClusterState state, NodeId id) {
        var node = state.nodes().get(id);
        if (state.fencing() == null || node == null) {
            return false;
        }
        if (node.presence() == MembershipState.LOST) {
            return node.leftovers().entrySet().stream()
                            .anyMatch(left -> left.getValue().until() == UnreleasedResource.Until.CONFIRMED
                                    && isFenced(state, Hierarchies.of(state, left.getKey())))
                    && !Fences.hasWrongTarget(state, id)
                    && FencingNeed.of(state, id) == FencingNeed.BEFORE_START;
        }
        return state.policies().rules().failover().entrySet().stream()
                        .anyMatch(each -> each.getValue().failedStop() == FailedStop.FENCE
                                && isStuck(state, Hierarchies.of(state, each.getKey()), id))
                && mayBeShutDown(state, node);
    }

    private static boolean isFenced(ClusterState state, Hierarchy hierarchy) {
        return hierarchy.members().stream()
                .anyMatch(tag -> state.policies().rules().failoverOf(tag).failedStop() == FailedStop.FENCE);
    }

    /** A restart or a stop is no reason: the service is not to run on another node then. */
    private static boolean isStuck(ClusterState state, Hierarchy hierarchy, NodeId owner) {
        var placement = state.placementOf(hierarchy.key());
        return placement.phase() == Phase.RELEASING
                && owner.equals(placement.owner())
                && !owner.equals(placement.next())
                && hierarchy.members().stream().anyMatch(placement.release()::isLeft)
                && state.anyWanted(hierarchy)
                && Candidates.isAnotherLeft(state, hierarchy);
    }

    /** Not while an operator works on the node, or on any of its services. */
    private static boolean mayBeShutDown(ClusterState state, ClusterNode node) {
        return !Fences.hasWrongTarget(state, node.id())
                && !node.hasMaintenance()
                && Hierarchies.withPlacement(state, placement -> node.id().equals(placement.owner())).stream()
                        .noneMatch(hierarchy -> Maintenance.isOfResource(state, hierarchy));
    }

    /** Says when a node is to be shut down, whichever command has led to that. */
    public static void announce(ClusterTransaction tx) {
        if (tx.fencing == null) {
            return;
        }
        for (var owner : tx.nodes.keySet()) {
            if (callForFencing(tx.state(), owner) && !callForFencing(tx.before, owner)) {
                tx.warning(
                        owner,
                        "{} is to be shut down, because of a failed stop and the policy failed-stop=fence",
                        owner);
            }
        }
    }
}

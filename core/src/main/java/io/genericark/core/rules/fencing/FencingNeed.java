package io.genericark.core.rules.fencing;

import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.FailoverQuestions;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.data.Elections;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Fence;
import io.genericark.core.state.Hierarchies;

/**
 * Whether shutting a lost node down serves a service. The machine may be the only one that can run its services, and it stays off until
 * somebody starts it.
 *
 * <p>So an attempt begins only if another node starts one of its services, or has done so. Fencing every lost node would turn a short
 * network fault into an outage that lasts until somebody comes.
 */
public enum FencingNeed {
    /** No other node has started any of its services, or would. */
    NONE,
    /** Another node starts one of the lost node's services as soon as the lost node is confirmed off. */
    BEFORE_START,
    /** Another node has taken one of its services over, and nothing has shown that the service has ended on the lost one. */
    AFTER_START;

    /** The need to shut this node down. */
    public static FencingNeed of(ClusterState state, NodeId lost) {
        var fence = state.fencing() == null ? null : state.fencing().fences().get(lost);
        var node = state.nodes().get(lost);
        if (fence == null || node == null || fence.state() != Fence.State.NEEDED) {
            return NONE;
        }
        var waiting = node.leftovers().keySet().stream().filter(node::mayRun).toList();
        if (!waiting.isEmpty()) {
            var off = FencedNodes.allOff(state, lost);
            if (waiting.stream().anyMatch(tag -> wouldStart(off, Hierarchies.of(off, tag)))) {
                return BEFORE_START;
            }
        }
        // below format level 6 the state does not say what the node had
        var isTakenOver = fence.resources().isEmpty()
                ? waiting.isEmpty()
                : fence.resources().stream()
                        .anyMatch(tag -> state.placementOf(tag).owner() != null);
        return isTakenOver && !isLostByLastWill(node) ? AFTER_START : NONE;
    }

    /**
     * Whether another node would start the hierarchy, at once or at the next retry. Below format level 6, {@code failover=ask} asks
     * only when the node is off.
     */
    private static boolean wouldStart(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var chosen = placement.next();
        return state.anyWanted(hierarchy)
                && Elections.isJudged(state, hierarchy)
                && ((chosen != null && Maintenance.inability(state, hierarchy, chosen) == null)
                        || Candidates.best(state, hierarchy, placement.withoutFailures())
                                .isPresent()
                        || (!state.has(Feature.FENCE_ON_DEMAND) && FailoverQuestions.isOpen(state, hierarchy)));
    }

    /** Whether the node is lost by its last will, so that its guard has released everything. */
    private static boolean isLostByLastWill(ClusterNode node) {
        return node.cause().is(MessageId.LAST_WILL);
    }
}

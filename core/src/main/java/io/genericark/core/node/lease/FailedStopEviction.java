package io.genericark.core.node.lease;

import io.genericark.core.NodeId;
import io.genericark.core.node.NodeStep;
import io.genericark.core.rules.fencing.FailedStops;
import io.genericark.core.state.MembershipState;

/**
 * Decides whether this node withholds its acknowledgements from a node that is to be shut down for a failed stop ({@link FailedStops}), and
 * whether this node is that one itself.
 *
 * <p>The evicted node is lost like a silent one, so fencing needs no safety argument of its own: withholding an acknowledgement is always
 * safe. The others do so only if they are a majority without it; otherwise all nodes would lose their leases. The evicted node does not
 * join again before it is off, because that would end its fencing.
 */
public final class FailedStopEviction {
    private FailedStopEviction() {}

    /** True when this node withholds its acknowledgements from that one. */
    static boolean evicts(NodeStep step, NodeId node) {
        var store = step.cluster.store();
        return FailedStops.isFencingDue(step.cluster, node)
                && others(step, node) + (store != null && store.isHeldBy(step.self) ? 1 : 0) >= step.cluster.majority();
    }

    /** True when this node needs the vote of the store to evict the other node. */
    static boolean needsVote(NodeStep step) {
        return step.cluster.nodes().keySet().stream()
                .anyMatch(id -> !id.equals(step.self) && FailedStops.isFencingDue(step.cluster, id));
    }

    /**
     * True when this node is being evicted. It then lets the other node have the vote of the store, and does not join: that would end its
     * fencing.
     */
    public static boolean isEvicted(NodeStep step) {
        return FailedStops.isFencingDue(step.cluster, step.self)
                && others(step, step.self) + (step.cluster.store() == null ? 0 : 1) >= step.cluster.majority();
    }

    /** The number of members other than the evicted one that run, as far as this node can tell. */
    private static long others(NodeStep step, NodeId evicted) {
        return step.cluster.nodes().values().stream()
                .filter(node -> !node.id().equals(evicted) && node.presence() == MembershipState.JOINED)
                .filter(node -> node.id().equals(step.self)
                        || step.peer(node.id()).heardWithin(step.timing.leaseNanos(), step.now))
                .count();
    }
}

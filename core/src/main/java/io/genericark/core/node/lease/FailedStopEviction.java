package io.genericark.core.node.lease;

import io.genericark.core.NodeId;
import io.genericark.core.node.NodeStep;
import io.genericark.core.rules.fencing.FailedStops;
import io.genericark.core.state.MembershipState;

/**
 * What a node does about one that is to be shut down for a failed stop ({@link FailedStops}). As with {@link StalledNodes}, the others
 * stop acknowledging it, which is always safe, and only if they can decide without it. It stays out of the cluster until it is off.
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

    /** True when this node is the one. It then lets the other node have the vote of the store, and does not join: that would end its fencing. */
    public static boolean isEvicted(NodeStep step) {
        return FailedStops.isFencingDue(step.cluster, step.self)
                && others(step, step.self) + (step.cluster.store() == null ? 0 : 1) >= step.cluster.majority();
    }

    /** The members other than that node that run, as far as this node can tell. */
    private static long others(NodeStep step, NodeId evicted) {
        return step.cluster.nodes().values().stream()
                .filter(node -> !node.id().equals(evicted) && node.presence() == MembershipState.JOINED)
                .filter(node -> node.id().equals(step.self)
                        || step.peer(node.id()).heardWithin(step.timing.leaseNanos(), step.now))
                .count();
    }
}

package io.genericark.core.node;

import io.genericark.core.Safeguard;
import io.genericark.core.state.ClusterState;

/**
 * The only voter of a cluster never releases for a clock or a lease: no other node can act. Its guard has an endless lease.
 *
 * <p>The ordinary lease applies again when the node applies a second voter. Until it has confirmed that change, the voters cannot change
 * again, and one voter of two cannot declare it lost.
 *
 * <p>Without this exception, a pause of the only node would stop its services, and protect nothing.
 */
public final class SoleVoter {
    private SoleVoter() {}

    static boolean is(NodeStep step) {
        return is(step, step.cluster);
    }

    private static boolean is(NodeStep step, ClusterState cluster) {
        return cluster.isCurrent(step.self, step.incarnation)
                && (cluster.majority() == 1
                        || (!step.keeps(Safeguard.ENDLESS_LEASE_FOR_SOLE_VOTER)
                                && cluster.nodes().values().stream()
                                        .noneMatch(n -> !n.id().equals(step.self)
                                                && n.presence().mayAct())));
    }

    /** True in the step in which this node becomes the only voter, or gets a second one. */
    public static boolean hasChanged(NodeStep step) {
        return is(step) != is(step, step.before.cluster());
    }

    /** Renews the lease of the only voter, which is a majority by itself however long it has stood still. */
    public static void renew(NodeStep step) {
        if (step.activity == Activity.HOLDING
                && is(step)
                && step.lease.untilNanos() - step.now <= step.leaseNanos / 2) {
            step.lease = step.lease.withUntilNanos(step.now + step.leaseNanos);
            step.extendLease();
        }
    }
}

package io.genericark.core.node.resources;

import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.QuorumLoss;
import io.genericark.core.node.lease.ClockJumps;
import io.genericark.core.node.lease.SlowStore;
import io.genericark.core.node.lease.StoreLease;

/** Removes the resources of a node in good order while its lease runs out ({@link QuorumLoss#REMOVE}). If it is extended, they come back. */
final class OrderlyRemoval {
    private static final String BEGUN = "orderly-removal";

    private OrderlyRemoval() {}

    /**
     * True when resources have to leave, although this node owns them. A store that works will probably extend the lease. A lease by the
     * store may be much shorter than the cluster's, and is measured against its own length.
     */
    static boolean isDue(NodeStep step) {
        if (step.before.quorumLoss() != QuorumLoss.REMOVE) {
            return false;
        }
        if ((ClockJumps.isRecent(step) || isTimingNew(step)) && step.asked.get(BEGUN) == null) {
            return false;
        }
        var store = step.cluster.store();
        var parts = store != null && step.store.isWorking() ? SlowStore.REMOVAL_PARTS : 2;
        var isKeptByStore = store != null
                && StoreLease.untilNanos(step)
                        > step.now + Math.min(step.leaseNanos, store.timing().leaseNanos()) / parts;
        return !isKeptByStore && step.lease.untilNanos() - step.now <= step.leaseNanos / parts;
    }

    /** After a change to a longer lease, the present one looks short until the voters have had time to answer. */
    private static boolean isTimingNew(NodeStep step) {
        return step.now - step.votersSinceNanos < 2 * step.timing.heartbeatNanos();
    }

    static void pass(NodeStep step) {
        if (!isDue(step)) {
            step.asked = step.asked.without(BEGUN);
        } else if (step.maybeRemember(BEGUN) && !step.locals.isEmpty()) {
            step.note(Severity.WARNING, MessageId.REMOVING_ALL, (step.lease.untilNanos() - step.now) / 1_000_000);
        }
    }
}

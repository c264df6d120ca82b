package io.genericark.core.node;

import io.genericark.core.Severity;

/** Removes the resources of a node in good order while its lease runs out ({@link QuorumLoss#REMOVE}). If it is extended, they come back. */
final class OrderlyRemoval {
    private static final String BEGUN = "orderly removal";

    private OrderlyRemoval() {}

    /** True when resources have to leave, although this node owns them. A store that answers will probably extend the lease. */
    static boolean isDue(NodeStep step) {
        var isHelpLikely = step.cluster.store() != null && step.store.contact().problem() == null;
        return step.before.quorumLoss() == QuorumLoss.REMOVE
                && step.lease.untilNanos() - step.now <= step.leaseNanos / (isHelpLikely ? 4 : 2);
    }

    static void pass(NodeStep step) {
        if (!isDue(step)) {
            step.asked.remove(BEGUN);
        } else if (step.asked.putIfAbsent(BEGUN, step.now) == null && !step.locals.isEmpty()) {
            step.note(
                    Severity.WARNING,
                    "no majority of the voters answers: removing all resources gracefully; what still runs in {} ms is"
                            + " released at once",
                    (step.lease.untilNanos() - step.now) / 1_000_000);
        }
    }
}

package io.genericark.core.node.lease;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.Timing;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.QuorumLoss;
import java.util.Optional;

/**
 * Whether the store answers quickly enough to save the lease of an owner whose peer fails.
 *
 * <p>The owner asks for the vote after some missed heartbeats, and must have it before its lease ends. That takes one write. But if the peer has
 * just written, the write is refused, and a read and another write follow. They may all have to wait for a request that is under way.
 *
 * <p>This only reports a problem, and changes no lease. Without it, a slow store would look healthy until the day on which the peer fails,
 * and the owner stops its services, too.
 */
public final class SlowStore {
    /** The lease is divided into this many parts. With a store that works, an orderly removal gets the last one. */
    public static final int REMOVAL_PARTS = 4;

    private static final int REQUESTS = 4;

    private SlowStore() {}

    /** How long one read or write may take. An orderly removal begins before the lease ends, and so leaves less. */
    public static long limitNanos(Timing timing, QuorumLoss quorumLoss) {
        var removalNanos = quorumLoss == QuorumLoss.REMOVE ? timing.leaseNanos() / REMOVAL_PARTS : 0;
        return Math.max(0, timing.leaseNanos() - removalNanos - StoreLease.gapNanos(timing)) / REQUESTS;
    }

    /** True while the store should be tried more often than usual. Not while it stays slow: each try may then delay the taking of the vote. */
    public static boolean isInDoubt(NodeView view) {
        var limit = limitNanos(view.cluster().timing(), view.quorumLoss());
        return view.store().reads().isInDoubt(limit) || view.store().writes().isInDoubt(limit);
    }

    /** The problem of a slow store. It names no measurement, because each change of a problem is a command in the log. */
    public static Optional<Diagnostic> problem(NodeView view) {
        if (view.cluster().store() == null
                || !view.store().isTooSlow()
                || !view.safeguards().contains(Safeguard.SLOW_STORE_IS_A_PROBLEM)) {
            return Optional.empty();
        }
        return Optional.of(Diagnostic.warning(
                Message.of(MessageId.STORE_TOO_SLOW),
                Message.of(
                        "reads or writes have taken more than {} ms",
                        limitNanos(view.cluster().timing(), view.quorumLoss()) / 1_000_000),
                Message.of("check the store and the network, or move it: ark cluster store renew ADDRESS")));
    }
}

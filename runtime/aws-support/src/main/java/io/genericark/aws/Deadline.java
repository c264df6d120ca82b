package io.genericark.aws;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.Ownership;
import io.genericark.aws.calls.GracePeriod;
import io.genericark.aws.calls.Parallel;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How long an action keeps asking AWS. A restore that has something better to do than to wait has a shorter limit than its timeout. That
 * limit ends as soon as AWS has shown that the restore can succeed. For one thread.
 */
final class Deadline {

    /** What lifts the shorter limit. */
    private enum Proof {
        ANSWER,
        WRITE
    }

    private final KitContext ctx;
    private final Duration limit;
    private final Proof proof;
    /** The time that the action has left when the shorter limit ends; zero if there is none. */
    private Duration reserve;

    private Deadline(KitContext ctx, Duration limit, Proof proof) {
        this.ctx = ctx;
        this.limit = limit;
        this.proof = proof;
        reserve = limit.isZero() ? Duration.ZERO : atLeastZero(ctx.timeLeft().minus(limit));
    }

    /** The timeout of the action. */
    static Deadline ofAction(KitContext ctx) {
        return new Deadline(ctx, Duration.ZERO, Proof.ANSWER);
    }

    /**
     * For a restore that gives way if another node is left. The target of a planned move has passed its {@link TargetCheck}, so it gives way
     * only if it would no longer pass the read. A start on request has as long: its kit may still be cold, and no client has lost the service.
     */
    static Deadline ofTakeover(KitContext ctx) {
        if (ctx.patience().isEmpty()) {
            return ofAction(ctx);
        }
        Duration patience = ctx.patience().get();
        return ctx.ownership().cause() == Ownership.Cause.SWITCHOVER
                        || ctx.ownership().cause() == Ownership.Cause.START
                ? new Deadline(ctx, Collections.max(List.of(patience, TargetCheck.LONGEST)), Proof.ANSWER)
                : new Deadline(ctx, patience, Proof.WRITE);
    }

    /** For a restore of what is still in place, which succeeds without an answer. */
    static Deadline ofReturn(KitContext ctx) {
        return new Deadline(ctx, GracePeriod.of(ctx.longestCall()), Proof.ANSWER);
    }

    Duration left() {
        return atLeastZero(ctx.timeLeft().minus(reserve));
    }

    /** Records that the state has been read. */
    void answered() {
        if (proof == Proof.ANSWER) {
            progressed();
        }
    }

    /** Records that AWS has accepted a write that the service needs, or is carrying one out. */
    void progressed() {
        reserve = Duration.ZERO;
    }

    /** Whether the action has failed within the shorter limit, for a reason that may pass. */
    boolean explains(KitException failure) {
        return reserve.isPositive()
                && TargetCheck.mayPass(failure)
                && !Thread.currentThread().isInterrupted();
    }

    /** The cause of such a failure, for a message. */
    String why(KitException failure) {
        return Parallel.isCutOff(failure)
                ? "there was no answer within " + limit.toSeconds() + " s"
                : failure.what() + ": " + failure.why();
    }

    private static Duration atLeastZero(Duration time) {
        return time.isNegative() ? Duration.ZERO : time;
    }
}

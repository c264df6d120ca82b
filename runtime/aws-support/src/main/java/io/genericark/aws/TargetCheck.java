package io.genericark.aws;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.Parallel;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.calls.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The calls by which the target of a planned move shows that it can use AWS. A failure refuses the move. The service still runs, so one
 * that may pass is retried first. Blocks.
 */
record TargetCheck(KitContext ctx, Scheduler scheduler, Pause pause) {

    /** How long everything that is planned waits for an answer: all attempts of a call here, and the first read of the restore. */
    static final Duration LONGEST = Duration.ofSeconds(30);

    private static final int ATTEMPTS = 6;

    /** After failures, one success may be luck, and a restore needs many. So it takes one more for each failure, up to this many in a row. */
    private static final int MOST_SUCCESSES = 3;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

    /** The result of a read of this region. */
    <R> R read(String region, Callable<R> read) throws KitException {
        return retrying("this node cannot read " + region, 1, read);
    }

    /** The result of a call that has just failed for a reason that may pass. */
    <R> R again(String refusal, Callable<R> call) throws KitException {
        sleep(FIRST_PAUSE);
        return retrying(refusal, 2, call);
    }

    /** The time for the next step of the check. It leaves the action the time to say what has failed. */
    Duration timeAllowed() {
        return ctx.timeLeft().multipliedBy(9).dividedBy(10);
    }

    /** The refusal if the action's time has run out before AWS answered. */
    KitException unanswered(String refusal) {
        return new KitException(Kind.TRANSIENT, refusal, "there was no answer in time", "");
    }

    private <R> R retrying(String refusal, int firstAttempt, Callable<R> call) throws KitException {
        Duration limit =
                Collections.min(List.of(LONGEST, ctx.timeLeft().multipliedBy(2).dividedBy(3)));
        long begun = scheduler.nanos();
        Duration nextPause = FIRST_PAUSE.multipliedBy(1L << (firstAttempt - 1));
        @Nullable String why = null;
        for (int attempt = firstAttempt; ; attempt++) {
            try {
                for (int needed = Math.min(attempt, MOST_SUCCESSES); ; needed--) {
                    R result = Parallel.result(
                            Parallel.one(scheduler, limit.minus(scheduler.since(begun)), call), "the call");
                    if (needed == 1) {
                        return result;
                    }
                }
            } catch (KitException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (!Parallel.isCutOff(e)) {
                    why = e.what() + ": " + e.why();
                } else if (why == null) {
                    why = "there was no answer within " + limit.toSeconds() + " s";
                }
                if (!mayPass(e)) {
                    throw new KitException(e.kind(), refusal, why, e.next(), e);
                }
                if (attempt == ATTEMPTS
                        || scheduler.since(begun).plus(nextPause).compareTo(limit) >= 0) {
                    throw new KitException(Kind.TRANSIENT, refusal, why, "", e);
                }
                ctx.log().info("asking again: {}", why);
            }
            sleep(nextPause);
            nextPause = nextPause.multipliedBy(2);
        }
    }

    static boolean mayPass(KitException failure) {
        return failure.kind() == Kind.TRANSIENT || failure.kind() == Kind.INDETERMINATE;
    }

    void sleep(Duration time) throws KitException {
        try {
            pause.sleep(time);
        } catch (InterruptedException e) {
            throw Parallel.cancelled("the action did not finish", e);
        }
    }
}

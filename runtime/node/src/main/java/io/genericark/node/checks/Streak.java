package io.genericark.node.checks;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The latest runs of one health check that have had the same outcome. Times are of the boot clock.
 *
 * @param last the latest of them
 * @param before the one before that
 * @param repeated when the second of them had ended
 * @param why for {@link Outcome#UNKNOWN}, the reason; otherwise empty
 */
record Streak(Outcome outcome, Optional<Run> last, Optional<Run> before, OptionalLong repeated, String why) {
    static final Streak NONE =
            new Streak(Outcome.PENDING, Optional.empty(), Optional.empty(), OptionalLong.empty(), "");

    enum Outcome {
        /** No run has ended yet. */
        PENDING,
        /** Healthy, or announced to go down later. */
        PASSED,
        SICK,
        UNKNOWN
    }

    record Run(long beganNanos, long endedNanos) {}

    Streak after(Outcome next, String reason, long beganNanos, long nowNanos) {
        var run = Optional.of(new Run(beganNanos, nowNanos));
        return next == outcome
                ? new Streak(next, run, last, OptionalLong.of(repeated.orElse(nowNanos)), reason)
                : new Streak(next, run, Optional.empty(), OptionalLong.empty(), reason);
    }

    /** When the latest run ended, if it has passed. */
    Optional<Long> passedAt() {
        return last.filter(_ -> outcome == Outcome.PASSED).map(Run::endedNanos);
    }

    /** Whether one of these runs began at this time or later. */
    boolean hasRunSince(long nanos) {
        return last.filter(run -> run.beganNanos() - nanos >= 0).isPresent();
    }

    /** A tick must lie between them: two runs within one short pause of a fault say no more than one. */
    boolean hasTwoRunsSince(long nanos) {
        return before.filter(run -> run.beganNanos() - nanos >= 0)
                .filter(run -> hasRunSince(run.endedNanos() + HealthMonitor.TICK.toNanos()))
                .isPresent();
    }

    /** Whether the check had found the node sick twice in a row by this time, and has found nothing else since. */
    boolean isSickSince(long nanos) {
        return outcome == Outcome.SICK && repeated.isPresent() && nanos - repeated.getAsLong() >= 0;
    }
}

package io.genericark.core.resource;

import io.genericark.core.Timing;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * How a resource is monitored, and how long its actions may take. All times are in milliseconds.
 *
 * @param failuresToAct how many quickChecks in a row must fail before the node reacts
 * @param kitMismatch whether it moves to a node whose kit differs
 * @param releaseMillis from the end of a lease until nothing of the resource acts any more; 0 for the cluster's release time
 * @param unansweredToAct how many quickChecks in a row the service must leave unanswered before the node reacts; 0 for never
 * @param deepCheckMillis from one deepCheck to the next; 0 for none
 * @param checkAfterRemove overrides what the kit declares
 * @param probe asks the running service after each quickCheck that passes
 */
@RecordBuilder
public record Policy(
        long checkIntervalMillis,
        int failuresToAct,
        long restoreTimeoutMillis,
        long removeTimeoutMillis,
        long checkTimeoutMillis,
        long recoverTimeoutMillis,
        LocalRecovery localRecovery,
        Switchback switchback,
        KitMismatch kitMismatch,
        long releaseMillis,
        int unansweredToAct,
        long deepCheckMillis,
        CheckAfterRemove checkAfterRemove,
        FileSelection compared,
        Probe probe,
        DataOrigin data)
        implements PolicyBuilder.With {
    /** A longer time is as good as never, and would not fit into the nanoseconds of a clock. */
    public static final long LONGEST_MILLIS = 366 * 86_400_000L;

    /** The next node waits for as long as a release may take, so that time has a limit. */
    public static final long LONGEST_RELEASE_MILLIS = 600_000;

    /** One unanswered quickCheck may be chance. */
    public static final int UNANSWERED_TO_ACT = 3;

    public static final Policy DEFAULT =
            new Policy(10_000, 1, 60_000, 30_000, 15_000, 60_000, LocalRecovery.ON, Switchback.INTELLIGENT);

    /** A policy that avoids nodes whose kit differs, and releases within the release time. */
    public Policy(
            long checkIntervalMillis,
            int failuresToAct,
            long restoreTimeoutMillis,
            long removeTimeoutMillis,
            long checkTimeoutMillis,
            long recoverTimeoutMillis,
            LocalRecovery localRecovery,
            Switchback switchback) {
        this(
                checkIntervalMillis,
                failuresToAct,
                restoreTimeoutMillis,
                removeTimeoutMillis,
                checkTimeoutMillis,
                recoverTimeoutMillis,
                localRecovery,
                switchback,
                KitMismatch.AVOID,
                0,
                UNANSWERED_TO_ACT,
                0,
                CheckAfterRemove.AUTO,
                FileSelection.NONE,
                Probe.NONE,
                DataOrigin.LATEST);
    }

    /** Why an administrator may not set this policy; empty when it is valid. A stored policy may be invalid all the same. */
    public Optional<String> problem() {
        if (!compared.isValid()) {
            return Optional.of("the policy compare takes absolute paths, and compare-except also file names");
        }
        if (!probe.isValid()) {
            return Optional.of("the policy probe takes one line of text");
        }
        var isBounded = LongStream.of(
                        checkIntervalMillis,
                        restoreTimeoutMillis,
                        removeTimeoutMillis,
                        checkTimeoutMillis,
                        recoverTimeoutMillis)
                .allMatch(millis -> 1 <= millis && millis <= LONGEST_MILLIS);
        return isBounded
                        && failuresToAct >= 1
                        && unansweredToAct >= 0
                        && 0 <= deepCheckMillis
                        && deepCheckMillis <= LONGEST_MILLIS
                ? Optional.empty()
                : Optional.of("the policy is out of bounds: its times are from 1 ms to " + LONGEST_MILLIS
                        + " ms, failures at least 1, and unanswered at least 0");
    }

    /** How long this action may take; never more than a clock can hold, whatever is stored. */
    public long timeoutMillis(Action action) {
        return bounded(
                switch (action) {
                    case RESTORE, DEEP_CHECK, PREPARE_MOVE -> restoreTimeoutMillis;
                    case REMOVE -> removeTimeoutMillis;
                    case QUICK_CHECK, PROBE -> checkTimeoutMillis;
                    case RECOVER -> recoverTimeoutMillis;
                });
    }

    /** The time from one quickCheck to the next; never more than a clock can hold, whatever is stored. */
    public long intervalMillis() {
        return bounded(checkIntervalMillis);
    }

    /**
     * How long the service may be silent before it counts as hung: until shortly before the last of its unanswered checks would be due. With
     * the defaults, that outlasts a stall of 15 s, and leaves time for a restart within half a minute.
     */
    public long silenceMillis() {
        var perCheck = Math.max(intervalMillis(), timeoutMillis(Action.QUICK_CHECK));
        return Math.clamp((long) ((unansweredToAct - 1.0) * perCheck) - 3_000, 0, LONGEST_MILLIS);
    }

    private static long bounded(long millis) {
        return Math.clamp(millis, 1, LONGEST_MILLIS);
    }

    /** How long a release may take in a cluster with this timing: at least the cluster's release time, which the next node waits for anyway. */
    public long releaseMillis(Timing timing) {
        return Math.max(releaseMillis, timing.fenceMillis());
    }
}

package io.genericark.guard;

import java.util.List;

/** What the guard tells the node. */
public sealed interface Answer {
    /** Running, with this scheduling. */
    record Ready(Priority priority) implements Answer {}

    /** The lease is in force until then. */
    record Armed(long untilNanos) implements Answer {}

    /** Nothing was armed: this lease had expired when it was read. */
    record TooLate(long untilNanos) implements Answer {}

    /** A jump of the wall clock has shortened the lease. */
    record Shortened() implements Answer {}

    /** A jump of the wall clock has ended the lease; the services wait for the next one. */
    record Frozen() implements Answer {}

    /** Starts to release everything. */
    record LettingGo(ReleaseReport.Cause cause) implements Answer {}

    /** A release has ended, for this {@link Order.ReleaseNow}; 0: by itself. */
    record ReleaseDone(long number, ReleaseOutcome outcome, long tookMillis) implements Answer {}

    /** Everything runs on without a lease. There is no such answer when the guard has released it before. */
    record LeftRunning() implements Answer {}

    /** A forced removal has ended. */
    record Removed(String tag, ReleaseOutcome outcome) implements Answer {}

    /** A resource that it was to remove had neither processes nor release steps. */
    record NothingFound(String tag) implements Answer {}

    /** The guard was scheduled this much later than its timer. */
    record Late(long millis) implements Answer {}

    /**
     * A notice for the operator: what is wrong, why it matters, and what to do next.
     *
     * @param values those of its kind
     */
    record Notice(Kind kind, List<String> values, String why, String next) implements Answer {
        /** What is wrong. The guard cannot use the node's messages, so it has words of its own for its log. */
        public enum Kind {
            RELEASE_LATE("the release of %s took %s ms, and %s ms are allowed for it"),
            END_OF_PROCESSES_LATE("the end of all processes took %s ms, and %s ms are allowed for it"),
            EARLIER_GUARD_RUNS("an earlier guard is still releasing what this node held"),
            STEPS_NOT_KEPT("release steps cannot be kept in %s"),
            STEPS_REWRITTEN("the release steps of %s had been deleted or damaged in %s"),
            WATCHDOG_UNUSABLE("the watchdog %s cannot be used");

            private final String format;

            Kind(String format) {
                this.format = format;
            }
        }

        public Notice {
            values = List.copyOf(values);
        }

        public String what() {
            return String.format(kind.format, values.toArray());
        }
    }

    /** Does not quit, because it still holds this. */
    record Held(String what) implements Answer {}

    /** Did not understand an order. */
    record Refused(String why) implements Answer {}

    /** How the guard is scheduled. */
    enum Priority {
        REALTIME,
        NORMAL
    }
}

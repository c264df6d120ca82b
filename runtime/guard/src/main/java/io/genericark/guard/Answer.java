package io.genericark.guard;

/** What the guard tells the node. */
sealed interface Answer {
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

    /** A notice for the operator: what is wrong, why it matters, and what to do next. */
    record Notice(String what, String why, String next) implements Answer {}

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

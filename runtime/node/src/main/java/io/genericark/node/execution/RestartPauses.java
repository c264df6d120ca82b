package io.genericark.node.execution;

/**
 * Back-off for restarting a process that keeps ending soon after its start, for example because its jars were replaced under a running
 * node. For one thread at a time.
 */
final class RestartPauses {
    private static final long SHORT_LIFE_NANOS = 10_000_000_000L;
    private static final long FIRST_MILLIS = 250;
    private static final long LONGEST_MILLIS = 30_000;

    private long nextMillis;

    /** The pause before the next start; none after a long run, and none after the first short one. */
    long after(long lifeNanos) {
        if (lifeNanos >= SHORT_LIFE_NANOS) {
            nextMillis = 0;
        }
        long pause = nextMillis;
        nextMillis = Math.clamp(2 * nextMillis, FIRST_MILLIS, LONGEST_MILLIS);
        return pause;
    }
}

package io.genericark.core.state;

import io.genericark.core.Timing;

/**
 * The timing of a store that votes: how often the holder renews the vote, and how long a renewal lasts.
 *
 * @param beatMillis how often the holder of its vote writes it again
 * @param leaseMillis how long the holder may act by it, counted from when a write was sent that was confirmed
 */
public record StoreTiming(long beatMillis, long leaseMillis) {
    private static final long NANOS = 1_000_000;

    /** The default timing, with which four writes in a row may fail. */
    public static final StoreTiming DEFAULT = new StoreTiming(2_000, 10_000);

    public long beatNanos() {
        return beatMillis * NANOS;
    }

    public long leaseNanos() {
        return leaseMillis * NANOS;
    }

    /** How long the vote must not have been written before another node may take it. */
    public long promiseNanos(Timing timing) {
        return timing.stretchedNanos(leaseNanos() + timing.fenceNanos());
    }
}

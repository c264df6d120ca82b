package io.genericark.aws;

import java.time.Duration;

/**
 * How a restore, recover or converging remove retries; never beyond the timeout of the action.
 *
 * @param firstPause before the second attempt
 * @param longestPause the limit for the pauses, each of which is twice the previous one
 * @param attempts the most writes to one target. Throttled writes do not count, and have their own pauses
 */
public record RetryPolicy(Duration firstPause, Duration longestPause, int attempts) {

    /** Retries while there is time, with pauses from 100 ms to 2 s. */
    public static final RetryPolicy AS_LONG_AS_THERE_IS_TIME =
            new RetryPolicy(Duration.ofMillis(100), Duration.ofSeconds(2), Integer.MAX_VALUE);

    /** Retries with a constant pause. */
    public static RetryPolicy every(Duration pause, int attempts) {
        return new RetryPolicy(pause, pause, attempts);
    }

    Duration after(Duration pause) {
        Duration doubled = pause.multipliedBy(2);
        return doubled.compareTo(longestPause) < 0 ? doubled : longestPause;
    }
}

package io.genericark.core.drill.agent;

import java.util.OptionalLong;

/** The longest time between two answers to a probe, by one boot clock. Requests may overlap, and end in any order. Not thread-safe. */
public final class OutageMeter {
    /** A service that has answered every request for this long is back. */
    private static final long STEADY_NANOS = 1_000_000_000;

    private OptionalLong lastAnswer = OptionalLong.empty();
    private OptionalLong steadySince = OptionalLong.empty();
    private long newestAnswered = Long.MIN_VALUE;
    private long longestNanos;
    private boolean hasNoticed;
    private String failure = "";

    /** Records an answer of the probe. Calls must come in the order of {@code atNanos}. */
    public void answered(long sentNanos, long atNanos) {
        longestNanos = Math.max(longestNanos, atNanos - lastAnswer.orElse(atNanos));
        lastAnswer = OptionalLong.of(atNanos);
        hasNoticed |= atNanos - sentNanos >= STEADY_NANOS; // TCP repeats a lost request after a second
        steadySince = OptionalLong.of(steadySince.orElse(atNanos));
        newestAnswered = Math.max(newestAnswered, sentNanos);
    }

    /** Records a request that has failed. A request from the time of an outage may time out long after the service is back. */
    public void failed(long sentNanos, String why) {
        if (sentNanos > newestAnswered) {
            steadySince = OptionalLong.empty();
            failure = why;
        }
        hasNoticed = true;
    }

    /** True when the service has answered without a break for a while, counted from this time at the earliest. */
    public boolean isSteady(long fromNanos) {
        return steadySince.isPresent()
                && lastAnswer.orElseThrow() - Math.max(fromNanos, steadySince.getAsLong()) >= STEADY_NANOS;
    }

    /** Whether a request has failed or was answered late. */
    boolean hasNoticed() {
        return hasNoticed;
    }

    long longestNanos() {
        return longestNanos;
    }

    /** Why the last request failed. */
    public String failure() {
        return failure;
    }

    /** Forgets the outages that have ended. */
    void reset() {
        longestNanos = 0;
        hasNoticed = false;
    }
}

package io.genericark.core.node;

/**
 * How long a resource takes on this node while it is healthy. A time is 0 until it has been seen.
 *
 * @param startNanos from its last restore to the check that confirmed it
 * @param checkNanos of its last healthy check
 */
public record UsualTimes(long startNanos, long checkNanos) {
    static final UsualTimes UNKNOWN = new UsualTimes(0, 0);
}

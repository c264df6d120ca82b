package io.genericark.core.node;

/**
 * The last deepCheck of a resource in service.
 *
 * @param failures deepChecks that failed in a row
 * @param warning what the operator should know; empty when there is nothing
 */
public record LastDeepCheck(long endedNanos, int failures, String warning) {
    public static final LastDeepCheck NONE = new LastDeepCheck(Lease.NONE, 0, "");
}

package io.genericark.core.node;

/**
 * The quickChecks since the last one that was healthy. Checks that could not be made do not count.
 *
 * @param failures checks that failed, without a healthy one in between
 * @param unanswered the latest checks that got no answer from the service
 * @param unansweredNanos how long those have waited for one, together
 * @param silentNanos from the last sign of life of the service to the latest of them
 */
public record CheckStreak(int failures, int unanswered, long unansweredNanos, long silentNanos) {
    static final CheckStreak NONE = new CheckStreak(0, 0, 0, 0);

    public CheckStreak withFailure(long afterNanos) {
        return new CheckStreak(failures + 1, 0, 0, silentNanos + afterNanos);
    }

    public CheckStreak withoutAnswer(long afterNanos, long waitedNanos) {
        return new CheckStreak(failures, unanswered + 1, unansweredNanos + waitedNanos, silentNanos + afterNanos);
    }
}

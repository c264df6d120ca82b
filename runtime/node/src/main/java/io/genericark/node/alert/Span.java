package io.genericark.node.alert;

/** A length of time in words. */
final class Span {
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    private Span() {}

    /** {@code 2.1 s}, {@code 41 s}, {@code 5 min}, {@code 3 h}; clocks of two nodes may differ, so never less than nothing. */
    static String text(long fromMillis, long toMillis) {
        var millis = Math.max(0, toMillis - fromMillis);
        if (millis < 10 * SECOND) {
            return millis / SECOND + "." + millis % SECOND / 100 + " s";
        }
        if (millis < 2 * MINUTE) {
            return millis / SECOND + " s";
        }
        return millis < 2 * HOUR ? millis / MINUTE + " min" : millis / HOUR + " h";
    }
}

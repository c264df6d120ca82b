package io.genericark.node.alert;

import io.genericark.core.Message;

/** A length of time in words. */
final class Span {
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    private Span() {}

    /**
     * The time between two instants, such as {@code 2.1 s}, {@code 41 s}, {@code 5 min} or {@code 3 h}. It is never
     * negative, although the clocks of two nodes may differ.
     */
    static Message text(long fromMillis, long toMillis) {
        var millis = Math.max(0, toMillis - fromMillis);
        if (millis < 10 * SECOND) {
            return Message.of("{} s", millis / SECOND + "." + millis % SECOND / 100);
        }
        if (millis < 2 * MINUTE) {
            return Message.of("{} s", millis / SECOND);
        }
        return millis < 2 * HOUR ? Message.of("{} min", millis / MINUTE) : Message.of("{} h", millis / HOUR);
    }
}

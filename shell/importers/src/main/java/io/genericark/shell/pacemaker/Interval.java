package io.genericark.shell.pacemaker;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Times as Pacemaker writes them: {@code 20}, {@code 20s}, {@code 5min}, {@code 100ms}, {@code PT5M}. */
final class Interval {
    private static final Pattern WRITTEN =
            Pattern.compile("\\s*(\\d{1,9})\\s*(|ms|msec|us|usec|s|sec|m|min|h|hr)\\s*", Pattern.CASE_INSENSITIVE);

    private Interval() {}

    /** Parses an interval to milliseconds; empty if it cannot be read. */
    static OptionalLong millis(String text) {
        var found = WRITTEN.matcher(text);
        if (!found.matches()) {
            return iso(text.strip());
        }
        var number = Long.parseLong(Objects.requireNonNull(found.group(1)));
        return OptionalLong.of(
                switch (Objects.requireNonNull(found.group(2)).toLowerCase(Locale.ROOT)) {
                    case "ms", "msec" -> number;
                    case "us", "usec" -> number / 1_000;
                    case "m", "min" -> number * 60_000;
                    case "h", "hr" -> number * 3_600_000;
                    default -> number * 1_000;
                });
    }

    private static OptionalLong iso(String text) {
        try {
            return OptionalLong.of(Duration.parse(text).toMillis());
        } catch (DateTimeParseException e) {
            return OptionalLong.empty();
        }
    }

    /** Formats a duration as policies are written. */
    static String text(long millis) {
        return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
    }
}

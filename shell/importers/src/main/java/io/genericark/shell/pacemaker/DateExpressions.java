package io.genericark.shell.pacemaker;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;

/** Evaluates a {@code date_expression} whose date has passed, so that its result cannot change again. */
record DateExpressions(Instant now) {
    private static final DateTimeFormatter DATE = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd[[ ]['T']HH:mm[:ss]][ ][XXX]")
            .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
            .toFormatter(Locale.ROOT);

    /** Evaluates a date expression. Its value is known only if it stays the same from now on. */
    Truth evaluate(XmlElement expression) {
        var start = expression.get("start");
        var end = expression.get("end");
        if (is(expression, "lt") && hasPassed(end)) {
            return Truth.NO;
        } else if (is(expression, "gt")
                && end.isEmpty()
                && expression.children().isEmpty()
                && hasPassed(start)) {
            return Truth.YES;
        }
        expression.cover(); // whoever depends on the result reports the rule
        return Truth.UNKNOWN;
    }

    /** A range, which is the default, can stand for either comparison. */
    private static boolean is(XmlElement expression, String comparison) {
        return List.of(comparison, "in_range").contains(expression.get("operation", "in_range"));
    }

    /**
     * Whether a date has passed; false if it cannot be read. The old cluster's time zone is unknown, so a local time has to
     * be over everywhere.
     */
    private boolean hasPassed(String date) {
        try {
            var parsed = DATE.parse(date.strip());
            var time = parsed.isSupported(ChronoField.OFFSET_SECONDS)
                    ? OffsetDateTime.from(parsed)
                    : LocalDateTime.from(parsed).atOffset(ZoneOffset.MIN);
            return time.toInstant().isBefore(now);
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}

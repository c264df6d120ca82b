package io.genericark.shell.command.syntax;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The time of a scheduled switchover or drill, as people write it. Pure; a problem is a {@link CommandFailure}. */
public final class FutureTime {
    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssXXX", Locale.ROOT);

    private FutureTime() {}

    /** Parses a time within the next year. Without an offset it is in the zone of {@code now}; a time of day means its next occurrence. */
    public static OffsetDateTime parse(String text, ZonedDateTime now) {
        var time = read(text.strip(), now);
        if (!time.toInstant().isAfter(now.toInstant())
                || time.toInstant().isAfter(now.plusYears(1).toInstant())) {
            throw Exit.USAGE.failure(
                    "{} is not within the next year; it is now {}. Next: choose another time",
                    text(time),
                    text(now.toOffsetDateTime()));
        }
        return time;
    }

    public static String text(OffsetDateTime time) {
        return SHOWN.format(time);
    }

    private static OffsetDateTime read(String text, ZonedDateTime now) {
        return switch (TimeSyntax.parse(text)) {
            case TypedTime.Distance(var sign, var length) -> {
                if (sign.isEmpty()
                        && length.toHours() > 0
                        && length.toDays() == 0
                        && text.matches("(?i)\\d+ ?h(\\d+m)?")) {
                    throw TimeSyntax.ambiguous(
                            text, LocalTime.MIDNIGHT.plus(length).toString(), "+" + text);
                }
                yield (sign.equals("-") ? now.minus(length) : now.plus(length)).toOffsetDateTime();
            }
            case TypedTime.ClockTime clock -> {
                if (clock.time().isEmpty()) {
                    throw TimeSyntax.notATime(text);
                }
                yield clock.nearest(now, 1);
            }
        };
    }

    /** Spells out the time with its zone for the operator to check, since the cluster's answer has only the offset. */
    public static Message confirmation(long atMillis, ZonedDateTime now) {
        return Message.of(
                "that is {} (time zone {}), {}",
                text(Instant.ofEpochMilli(atMillis).atZone(now.getZone()).toOffsetDateTime()),
                now.getZone(),
                DurationText.in(atMillis - now.toInstant().toEpochMilli()));
    }
}

package io.genericark.shell.command.syntax;

import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import picocli.CommandLine.TypeConversionException;

/** The time of a scheduled switchover or drill, as people write it. Pure; a problem is a {@link CommandFailure}. */
public final class FutureTime {
    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssXXX", Locale.ROOT);

    private FutureTime() {}

    /** A time without an offset is in the zone of {@code now}. A time of day means its next occurrence. */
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
        try {
            if (text.matches("\\+?\\d+[a-z]+")) {
                return now.plus(Durations.parse(text.replace("+", ""))).toOffsetDateTime();
            }
            if (text.matches("\\d\\d?:\\d\\d")) {
                var today = now.toLocalDate().atTime(LocalTime.parse(text.length() == 4 ? "0" + text : text));
                return in(now.getZone(), today.isAfter(now.toLocalDateTime()) ? today : today.plusDays(1));
            }
            var iso = text.replaceFirst(" ", "T");
            return iso.matches(".*T[\\d:]+") ? in(now.getZone(), LocalDateTime.parse(iso)) : OffsetDateTime.parse(iso);
        } catch (DateTimeParseException | TypeConversionException e) {
            throw Exit.USAGE.failure(
                    "'{}' is not a time. Next: write 02:00, 2027-01-31T02:00, 2027-01-31T02:00+09:00 or +30m", text);
        }
    }

    private static OffsetDateTime in(ZoneId zone, LocalDateTime time) {
        var offsets = zone.getRules().getValidOffsets(time);
        if (offsets.size() != 1) {
            throw Exit.USAGE.failure(
                    "the clocks of {} change at {}. Next: add the offset, as in {}",
                    zone,
                    time,
                    time.atZone(zone).toOffsetDateTime());
        }
        return time.atOffset(offsets.getFirst());
    }
}

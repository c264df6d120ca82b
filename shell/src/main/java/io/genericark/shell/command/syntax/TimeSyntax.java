package io.genericark.shell.command.syntax;

import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** Reads a {@link TypedTime}. Pure; a problem is a {@link CommandFailure}. */
public final class TimeSyntax {
    private static final Pattern AMOUNT = Pattern.compile(
            " ?(\\d{1,9}) ?(ms|millis|(?:millisecond|milli|second|sec|minute|min|hour|day)s?|[smhd])(?![a-z])");
    private static final Pattern DISTANCE = Pattern.compile("(?<sign>[+-]?)(?:" + AMOUNT + "){1,5}");
    private static final Pattern CLOCK =
            Pattern.compile("(?:(?<day>\\d{4}[-/]\\d\\d?[-/]\\d\\d?|yesterday|today|tomorrow)(?:[ t]|$))?"
                    + "(?:(?<hour>\\d\\d?)(?=:| ?[ap]m)(?<rest>:\\d\\d(?::\\d\\d(?:[.,]\\d+)?)?)? ?(?<half>[ap]m)?"
                    + " ?(?<offset>z|utc|[+-]\\d\\d(?::?\\d\\d){0,2})?)?");
    private static final Pattern DAY_OR_MONTH_FIRST =
            Pattern.compile("(0?[1-9]|1[0-2])[-/.](?!\\1\\b)(0?[1-9]|1[0-2])[-/.](\\d{4})\\b.*");

    private TimeSyntax() {}

    /** Parses an option's value for picocli, which adds the option's name to an error. */
    public static TypedTime convert(String text) {
        try {
            return parse(text);
        } catch (CommandFailure e) {
            throw new TypeConversionException(e.message().text());
        }
    }

    static TypedTime parse(String text) {
        var plain = Normalizer.normalize(text, Normalizer.Form.NFKC)
                .strip()
                .replaceAll("\\s+", " ")
                .toLowerCase(Locale.ROOT);
        var distance = DISTANCE.matcher(plain);
        if (distance.matches()) {
            return new TypedTime.Distance(
                    group(distance, "sign"),
                    AMOUNT.matcher(plain).results().map(TimeSyntax::amount).reduce(Duration.ZERO, Duration::plus));
        }
        var yearLast = DAY_OR_MONTH_FIRST.matcher(plain);
        if (yearLast.matches()) {
            throw ambiguous(text, yearLast.replaceFirst("$3-$1-$2"), yearLast.replaceFirst("$3-$2-$1"));
        }
        var clock = CLOCK.matcher(plain);
        if (plain.isEmpty() || !clock.matches()) {
            throw notATime(text);
        }
        try {
            return new TypedTime.ClockTime(
                    day(group(clock, "day")),
                    time(clock),
                    Optional.ofNullable(clock.group("offset")).map(id -> ZoneId.of(id.toUpperCase(Locale.ROOT))));
        } catch (DateTimeException e) {
            throw notATime(text);
        }
    }

    static CommandFailure ambiguous(String text, String one, String other) {
        return Exit.USAGE.failure("'{}' can mean {} or {}. Next: write one of these", text, one, other);
    }

    static CommandFailure notATime(String text) {
        return Exit.USAGE.failure(
                "'{}' is not a time. Next: write 02:00, 2027-01-31T02:00, 2027-01-31T02:00+09:00 or a distance such as 30m",
                text);
    }

    private static Duration amount(MatchResult found) {
        var unit = String.valueOf(found.group(2));
        return Durations.parse(found.group(1) + (unit.matches("ms|milli.*") ? "ms" : unit.substring(0, 1)));
    }

    private static Optional<UnaryOperator<LocalDate>> day(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        var named = List.of("yesterday", "today", "tomorrow").indexOf(text);
        if (named >= 0) {
            return Optional.of(today -> today.plusDays(named - 1L));
        }
        var date = LocalDate.parse(text.replace('/', '-').replaceAll("\\b\\d\\b", "0$0"));
        return Optional.of(_ -> date);
    }

    private static Optional<LocalTime> time(Matcher clock) {
        if (group(clock, "hour").isEmpty()) {
            return Optional.empty();
        }
        var hour = Integer.parseInt(group(clock, "hour"));
        var half = group(clock, "half");
        if (!half.isEmpty()) {
            hour = ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12 + (half.equals("pm") ? 12 : 0);
        }
        var rest = group(clock, "rest").replace(',', '.');
        return Optional.of(
                LocalTime.parse("00" + (rest.isEmpty() ? ":00" : rest)).withHour(hour));
    }

    private static String group(Matcher found, String name) {
        return Objects.requireNonNullElse(found.group(name), "");
    }
}

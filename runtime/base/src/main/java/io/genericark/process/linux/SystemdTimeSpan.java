package io.genericark.process.linux;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A time span as {@code systemctl show} prints it, such as {@code 1min 30s}. Source: systemd.time(7). */
public final class SystemdTimeSpan {
    private static final Pattern PART = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)([a-z]+)");
    private static final Map<String, Duration> UNITS = Map.of(
            "us", Duration.ofNanos(1_000),
            "ms", Duration.ofMillis(1),
            "s", Duration.ofSeconds(1),
            "min", Duration.ofMinutes(1),
            "h", Duration.ofHours(1),
            "d", Duration.ofDays(1),
            "w", Duration.ofDays(7));

    private SystemdTimeSpan() {}

    /** Parses a time span of systemd; empty for months, years and {@code infinity}. */
    public static Optional<Duration> parse(String text) {
        Duration sum = Duration.ZERO;
        for (String part : text.split(" ", -1)) {
            Matcher matcher = PART.matcher(part);
            Duration unit = matcher.matches() ? UNITS.get(String.valueOf(matcher.group(2))) : null;
            if (unit == null) {
                return Optional.empty();
            }
            BigDecimal nanos =
                    new BigDecimal(String.valueOf(matcher.group(1))).multiply(BigDecimal.valueOf(unit.toNanos()));
            sum = sum.plusNanos(nanos.longValue());
        }
        return Optional.of(sum);
    }
}

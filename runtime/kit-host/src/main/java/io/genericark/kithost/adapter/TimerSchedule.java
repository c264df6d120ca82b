package io.genericark.kithost.adapter;

import io.genericark.process.linux.SystemdTimeSpan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * When a timer starts its job. Source: systemd.timer(5), and the output of {@code systemctl show} and {@code systemd-analyze calendar}. Pure.
 *
 * @param calendars the values of {@code OnCalendar=}
 * @param isMonotonic whether it also counts from a boot, from its own start, or from a run on this machine
 * @param isPersistent whether it makes up for a run that this machine has missed
 * @param delay how much later than it is due a run may begin
 */
record TimerSchedule(List<String> calendars, boolean isMonotonic, boolean isPersistent, Duration delay) {
    static final String PROPERTIES = "TimersCalendar,TimersMonotonic,Persistent,AccuracyUSec,RandomizedDelayUSec";

    private static final Pattern CALENDAR = Pattern.compile("(?m)^TimersCalendar=\\{ OnCalendar=(.+?) ; next_elapse=");

    /** The time of an expression: the line in UTC, which follows the one in local time unless the two are the same. */
    private static final Pattern ELAPSE = Pattern.compile(
            "(?:Next elapse|Iter\\S* #\\d+): \\w+ (?:.*\\n *\\(in UTC\\): \\w+ )?(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d)");

    private static final Duration YEAR = Duration.ofDays(366);

    /** Parses the output of {@code systemctl show}. */
    static TimerSchedule read(String shown) {
        Map<String, String> values = UnitState.properties(shown);
        return new TimerSchedule(
                CALENDAR.matcher(shown)
                        .results()
                        .map(found -> String.valueOf(found.group(1)))
                        .toList(),
                !values.getOrDefault("TimersMonotonic", "").isEmpty(),
                values.getOrDefault("Persistent", "").equals("yes"),
                Stream.of("AccuracyUSec", "RandomizedDelayUSec")
                        .map(name -> values.getOrDefault(name, "0"))
                        .filter(span -> !span.equals("0"))
                        .map(span -> SystemdTimeSpan.parse(span).orElse(YEAR))
                        .reduce(Duration.ZERO, Duration::plus));
    }

    /** The times in the output of {@code systemd-analyze calendar}, the earliest first. */
    static List<Instant> elapses(String analyzed) {
        return ELAPSE.matcher(analyzed)
                .results()
                .map(found -> Instant.parse(found.group(1) + "T" + found.group(2) + "Z"))
                .distinct()
                .sorted()
                .toList();
    }
}

package io.genericark.kithost.adapter;

import io.genericark.api.KitException;
import io.genericark.kithost.child.ChildResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks {@code systemd-analyze calendar} when a timer's runs were due, until {@code now}. Blocks as {@code systemctl} does. */
record DueRuns(Systemctl systemctl, TimerSchedule schedule, Instant now) {

    private static final int MOST = 50;

    /** systemd only searches forwards, so the search for the last run begins ever earlier. */
    private static final List<Duration> LOOK_BACK = List.of(
            Duration.ofMinutes(2), Duration.ofHours(1), Duration.ofDays(2), Duration.ofDays(40), Duration.ofDays(400));

    /** A time that contains the runs. It begins and ends with one, as far as systemd could tell. */
    record Period(Instant first, Instant last) {}

    /** The runs that were due at this time or later; empty if there was none. */
    Optional<Period> since(Instant time) throws KitException {
        // a run that is due in the second of the base time does not count as the next one
        List<String> argv = new ArrayList<>(List.of(
                systemctl.sibling("systemd-analyze"),
                "calendar",
                "--base-time=@" + (time.getEpochSecond() - 1),
                "--iterations=" + MOST,
                "--"));
        argv.addAll(schedule.calendars());
        ChildResult analyzed = systemctl.run().run(argv, Map.of());
        if (!analyzed.succeeded()) { // it has --base-time since systemd 244
            return Optional.of(new Period(time, now));
        }
        List<Instant> due = TimerSchedule.elapses(analyzed.out()).stream()
                .filter(each -> !each.isAfter(now))
                .toList();
        return due.isEmpty()
                ? Optional.empty()
                : Optional.of(new Period(due.getFirst(), due.size() < MOST ? due.getLast() : now));
    }

    /** When the last run was due, or {@code now} if that is not known. */
    Instant last() throws KitException {
        for (Duration back : schedule.isMonotonic() ? List.<Duration>of() : LOOK_BACK) {
            Optional<Period> period = since(now.minus(back));
            if (period.isPresent()) {
                return period.get().last();
            }
        }
        return now;
    }
}

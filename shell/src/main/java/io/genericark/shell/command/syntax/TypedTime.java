package io.genericark.shell.command.syntax;

import io.genericark.shell.session.Exit;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A time as people type it after {@code --at} and {@code --since}. Pure. */
public sealed interface TypedTime {

    /** A distance from now, such as {@code +1h30m}. The sign may be empty. */
    record Distance(String sign, Duration length) implements TypedTime {}

    /**
     * A time on the clock. Without a day it is the nearest such time in the wanted direction; without an offset it is in
     * the user's zone.
     */
    record ClockTime(Optional<UnaryOperator<LocalDate>> day, Optional<LocalTime> time, Optional<ZoneId> offset)
            implements TypedTime {

        /** @param direction 1 for the future, -1 for the past */
        OffsetDateTime nearest(ZonedDateTime now, int direction) {
            var zone = offset.orElse(now.getZone());
            var local = now.withZoneSameInstant(zone).toLocalDateTime();
            var timeOfDay = time.orElse(LocalTime.MIDNIGHT);
            var isToday = timeOfDay.isAfter(local.toLocalTime()) == (direction > 0);
            var found = day.orElse(today -> today.plusDays(isToday ? 0 : direction))
                    .apply(local.toLocalDate())
                    .atTime(timeOfDay);
            var offsets = zone.getRules().getValidOffsets(found);
            if (offsets.size() != 1) {
                throw Exit.USAGE.failure(
                        "the clocks of {} change at {}. Next: add the offset, as in {}",
                        zone,
                        found,
                        found.atZone(zone).toOffsetDateTime());
            }
            return found.atOffset(offsets.getFirst());
        }
    }

    /** This time in epoch milliseconds, read as the beginning of a period that lasts until now. */
    default long sinceMillis(long nowMillis, ZoneId zone) {
        return Math.max(
                0,
                switch (this) {
                    case Distance distance -> nowMillis - distance.length().toMillis();
                    case ClockTime clock ->
                        clock.nearest(Instant.ofEpochMilli(nowMillis).atZone(zone), -1)
                                .toInstant()
                                .toEpochMilli();
                });
    }
}

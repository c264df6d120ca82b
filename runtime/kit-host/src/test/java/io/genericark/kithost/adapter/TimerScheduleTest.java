package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimerScheduleTest {

    @Test
    void aRunMayBeLateByTheAccuracyAndTheRandomDelay() {
        assertThat(TimerSchedule.read("""
                TimersCalendar={ OnCalendar=*-*-* 06,18:00:00 ; next_elapse=(null) }
                TimersCalendar={ OnCalendar=Mon *-*-* 00:00:00 ; next_elapse=(null) }
                AccuracyUSec=1min
                RandomizedDelayUSec=12h
                Persistent=yes
                """))
                .isEqualTo(new TimerSchedule(
                        List.of("*-*-* 06,18:00:00", "Mon *-*-* 00:00:00"), false, true, Duration.ofMinutes(721)));
    }

    @Test
    void elapsesAreReadInUtc() {
        assertThat(TimerSchedule.elapses("""
                Normalized form: 2020-01-01 00:00:00
                    Next elapse: never
                Normalized form: *-*-* 06:00:00
                    Next elapse: Sun 2027-01-10 06:00:00 JST
                       (in UTC): Sat 2027-01-09 21:00:00 UTC
                       From now: 10h left
                       Iter. #2: Mon 2027-01-11 06:00:00 JST
                       (in UTC): Sun 2027-01-10 21:00:00 UTC
                       From now: 1 day 10h left
                """))
                .containsExactly(Instant.parse("2027-01-09T21:00:00Z"), Instant.parse("2027-01-10T21:00:00Z"));
        assertThat(TimerSchedule.elapses("    Next elapse: never\n")).isEmpty();
    }

    @Test
    void aDoubtOutlastsTheNextRunUntilItIsAnAlertAndEndsAfterAnHourWithoutOne() {
        var doubt = new JobWarnings.Doubt("", "0", Instant.EPOCH);

        assertThat(doubt.isOver("7", Instant.ofEpochSecond(90))).isFalse();
        assertThat(doubt.isOver("7", Instant.ofEpochSecond(121))).isTrue();
        assertThat(doubt.isOver("0", Instant.ofEpochSecond(3599))).isFalse();
        assertThat(doubt.isOver("0", Instant.ofEpochSecond(3601))).isTrue();
    }
}

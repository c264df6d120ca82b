package io.genericark.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class LineLimitTest {
    private static final long NOON = 1_800_000_000_000L;

    private final LineLimit limit = new LineLimit();

    private static LogLine line(long atMillis, Level level, String text) {
        return LogLine.of(atMillis, level, "KitHosts", text, "");
    }

    private List<String> take(long atMillis, Level level, String text) {
        return limit.take(line(atMillis, level, text)).stream()
                .map(LogLine::text)
                .toList();
    }

    @Test
    void aLineThatRepeatsIsWrittenAFewTimesAndThenCounted() {
        var written = new ArrayList<String>();
        for (var i = 0; i < 1_000; i++) {
            written.addAll(take(NOON + i, Level.WARN, "attempt " + i + " failed"));
        }
        assertThat(written).hasSize(LineLimit.ALIKE).startsWith("attempt 0 failed", "attempt 1 failed");
        assertThat(take(NOON + LineLimit.PERIOD_MILLIS, Level.INFO, "something else"))
                .containsExactly(
                        "990 more lines like this were left out within a minute: attempt 999 failed", "something else");
    }

    @Test
    void aResourceThatFloodsTheLogSilencesNoOther() {
        for (var i = 0; i < 5_000; i++) {
            take(NOON, Level.INFO, "web: " + Integer.toString(i, 36).replaceAll("\\d", "x") + "y".repeat(i % 90));
        }
        assertThat(take(NOON, Level.INFO, "web: one more")).isEmpty();
        assertThat(take(NOON, Level.INFO, "db: ready")).containsExactly("db: ready");
        assertThat(take(NOON, Level.ERROR, "web: cannot start")).containsExactly("web: cannot start");
        assertThat(limit.over(NOON + 1)).isEmpty();
        assertThat(limit.over(NOON + LineLimit.PERIOD_MILLIS)).isNotEmpty();
    }

    @Test
    void aClockThatIsSetBackEndsTheMinute() {
        for (var i = 0; i < 20; i++) {
            take(NOON, Level.INFO, "again");
        }
        assertThat(take(NOON - 3_600_000, Level.INFO, "again"))
                .containsExactly("10 more lines like this were left out within a minute: again", "again");
    }
}

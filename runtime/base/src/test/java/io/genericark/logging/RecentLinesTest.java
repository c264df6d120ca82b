package io.genericark.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

class RecentLinesTest {
    private static final long NOON = 1_800_000_000_000L;

    @TempDir
    private Path dir;

    private static RecentLines.Query latest(int count) {
        return new RecentLines.Query(0, Long.MAX_VALUE, 0, count, line -> true);
    }

    private static List<String> texts(RecentLines.Found found) {
        return found.lines().stream().map(LogLine::text).toList();
    }

    private static void log(RecentLines lines, long atMillis, String text) {
        lines.accept(LogLine.of(atMillis, Level.INFO, "Test", text, ""));
    }

    @Test
    void aRestartedNodeKnowsWhatItLoggedBefore() throws IOException {
        var before = new RecentLines(dir);
        log(before, NOON, "one");
        log(before, NOON, "two");
        var after = new RecentLines(dir);
        log(after, NOON + 10, "three");
        assertThat(texts(after.find(latest(10)))).containsExactly("one", "two", "three");
        assertThat(after.find(latest(2)).hasEarlier()).isTrue();
        assertThat(after.find(latest(3)).hasEarlier()).isFalse();
    }

    @Test
    void whoFollowsGetsEachLineOnce() throws IOException {
        var lines = new RecentLines(dir);
        log(lines, NOON, "one");
        log(lines, NOON - 5_000, "two, by a clock that was set back");
        var first = lines.find(latest(10)).lines();
        var none = lines.find(new RecentLines.Query(0, Long.MAX_VALUE, 0, 10, line -> false));
        assertThat(none.last()).isEqualTo(first.getLast().number());
        var next = new RecentLines.Query(none.last(), Long.MAX_VALUE, 0, 10, line -> true);
        log(lines, NOON, "three");
        assertThat(texts(lines.find(next))).containsExactly("three");
    }

    @Test
    void anAnswerIsBoundedAndTheRestCanBeAskedFor() throws IOException {
        var lines = new RecentLines(dir);
        for (var i = 0; i < 300; i++) {
            log(lines, NOON + i, i + " " + "x".repeat(2_000));
        }
        var latest = lines.find(latest(1_000));
        assertThat(latest.lines()).hasSizeBetween(50, 150);
        assertThat(latest.hasEarlier()).isTrue();
        var before = new RecentLines.Query(0, latest.lines().getFirst().number(), 0, 1, line -> true);
        assertThat(lines.find(before).lines().getFirst().text())
                .startsWith((300 - latest.lines().size() - 1) + " ");
    }
}

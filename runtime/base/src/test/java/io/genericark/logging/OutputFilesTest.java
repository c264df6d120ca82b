package io.genericark.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFilesTest {
    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");

    @TempDir
    private Path root;

    private OutputFiles files() {
        return OutputFiles.of(root, "web");
    }

    private List<File> onDisk() {
        return List.of(Objects.requireNonNull(files().directory().toFile().listFiles()));
    }

    private static List<String> texts(List<LogLine> lines) {
        return lines.stream().map(LogLine::text).toList();
    }

    @Test
    void answersOfBoundedSizeTogetherHaveEveryLineOnceAcrossFiles() throws IOException {
        var printed = IntStream.range(0, (int) files().fileBytes() / 700)
                .mapToObj(number -> number + "x".repeat(1_000))
                .toList();
        files().append(NOON, printed);

        var read = new ArrayList<LogLine>();
        RecentLines.Found found;
        do {
            long before = read.isEmpty() ? Long.MAX_VALUE : read.getFirst().number();
            found = files().find(new RecentLines.Query(0, before, 0, 10_000, _ -> true));
            assertThat(found.lines()).hasSizeLessThan(200);
            read.addAll(0, found.lines());
        } while (found.hasEarlier());

        assertThat(onDisk()).hasSize(2);
        assertThat(texts(read)).isEqualTo(printed);
    }

    @Test
    void aFollowerGetsOnlyNewLinesEvenIfTheClockGoesBackOrALineIsHalfWritten() throws IOException {
        files().append(NOON, List.of("one", "\u001b[32mtwo\u001b[0m"));
        Path file = onDisk().getFirst().toPath();
        Files.writeString(file, "2027-03-01T11:00:00.000Z thr", StandardOpenOption.APPEND);
        var first = files().find(new RecentLines.Query(0, Long.MAX_VALUE, 0, 10, _ -> true));
        Files.writeString(file, "ee\n\0\0\0\n", StandardOpenOption.APPEND);
        files().append(NOON, List.of("four"));

        assertThat(texts(first.lines())).containsExactly("one", "two");
        assertThat(texts(files().after(first.last(), 10))).containsExactly("three", "four");
        assertThat(files().after(files().end(), 10)).isEmpty();
    }

    @Test
    void linesBeforeTheWantedTimeAreLeftOut() throws IOException {
        files().append(NOON.minusSeconds(1), List.of("early"));
        files().append(NOON, List.of("late"));

        var found = files().find(new RecentLines.Query(0, Long.MAX_VALUE, NOON.toEpochMilli(), 10, _ -> true));

        assertThat(texts(found.lines())).containsExactly("late");
        assertThat(found.hasEarlier()).isFalse();
    }

    @Test
    void onlyTheLatestFilesAreKeptAndNoneForEver() throws IOException {
        files().append(NOON, Collections.nCopies((int) files().fileBytes() / 1_500, "x".repeat(10_000)));
        assertThat(onDisk()).hasSize(OutputFiles.FILES);

        OutputFiles.deleteOlder(root, Instant.EPOCH);
        assertThat(onDisk()).hasSize(OutputFiles.FILES);

        onDisk().forEach(file -> assertThat(file.setLastModified(1_000)).isTrue());
        OutputFiles.deleteOlder(root, NOON);
        assertThat(root).isEmptyDirectory();
    }
}

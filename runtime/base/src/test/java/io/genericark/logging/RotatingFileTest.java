package io.genericark.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

class RotatingFileTest {
    @TempDir
    private Path dir;

    private List<String> names() throws IOException {
        try (var files = Files.list(dir)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .collect(Collectors.toList());
        }
    }

    @Test
    void aFullFileIsCompressedAndTheOldestIsDeleted() throws IOException {
        Files.writeString(dir.resolve("ark.log.3.gz"), "of an earlier ark.log.keep");
        var file = new RotatingFile(dir.resolve("ark.log"), 100, 2, RotatingFile.Old.COMPRESSED);
        for (var i = 0; i < 10; i++) {
            file.write("line " + i + " " + "x".repeat(51) + "\n");
        }
        await().atMost(Duration.ofSeconds(20))
                .until(() -> names().equals(List.of("ark.log", "ark.log.1.gz", "ark.log.2.gz")));
        assertThat(Files.readString(dir.resolve("ark.log"))).startsWith("line 9");
        try (var old = new GZIPInputStream(Files.newInputStream(dir.resolve("ark.log.2.gz")))) {
            assertThat(new String(old.readAllBytes(), StandardCharsets.UTF_8)).startsWith("line 7");
        }
    }

    /** An administrator may rename the file, and so may logrotate. */
    @Test
    void aFileThatSomebodyRenamesIsFollowedByANewOne() throws IOException {
        var path = dir.resolve("ark.log");
        var file = new RotatingFile(path, 1 << 20, 2, RotatingFile.Old.COMPRESSED);
        file.write("before\n");
        Files.move(path, dir.resolve("ark.log.old"));
        await().atMost(Duration.ofSeconds(20)).until(() -> {
            file.write("after\n");
            return Files.exists(path);
        });
        assertThat(Files.readString(path)).isEqualTo("after\n");
    }

    @Test
    void aDeviceIsNeverRenamed() throws IOException {
        var file = new RotatingFile(Path.of("/dev/null"), 10, 2, RotatingFile.Old.COMPRESSED);
        for (var i = 0; i < 5; i++) {
            file.write("a line of more than ten bytes\n");
        }
        assertThat(Path.of("/dev/null")).exists();
        assertThat(Path.of("/dev/null.1")).doesNotExist();
    }

    @Test
    void afterAFullDiskOneLineSaysHowManyAreMissing() {
        var text = new ArrayList<String>();
        var isFull = new boolean[] {false};
        var output = new LogOutput(line -> line.text() + "\n", line -> {
            if (isFull[0]) {
                throw new IOException("No space left on device");
            }
            text.add(line);
        });
        output.accept(line("one"));
        isFull[0] = true;
        output.accept(line("two"));
        output.accept(line("three"));
        isFull[0] = false;
        output.accept(line("four"));
        assertThat(text)
                .containsExactly(
                        "one\n", "2 lines are missing here: java.io.IOException: No space left on device\n", "four\n");
    }

    private static LogLine line(String text) {
        return LogLine.of(1_800_000_000_000L, Level.INFO, "Test", text, "");
    }
}

package io.genericark.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogWriterTest {
    /** The blocked output stands for a disk that does not answer. */
    @Test
    void whoLogsNeverWaitsForTheDisk() {
        var answers = new CountDownLatch(1);
        var written = new CopyOnWriteArrayList<String>();
        var context = new LoggerContext();
        var writer = new LogWriter(List.of(line -> {
            try {
                answers.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            written.add(line.text());
        }));
        writer.setContext(context);
        writer.start();
        var log = context.getLogger("io.genericark.Test");
        log.addAppender(writer);
        for (var i = 0; i < 5_000; i++) {
            log.info("{}: {}", "resource" + Integer.toString(i, 36).replaceAll("\\d", "_"), "x".repeat(i % 100));
        }
        assertThat(written).isEmpty();
        answers.countDown();
        writer.flush();
        assertThat(written).hasSizeGreaterThan(500);
        assertThat(written).first().asString().startsWith("resource");
        writer.stop();
    }

    @Test
    void theJournalIsRecognizedByDeviceAndInode(@TempDir Path dir) throws IOException {
        var stream = Files.createFile(dir.resolve("stream"));
        var found = Files.readAttributes(stream, "unix:dev,ino");
        assertThat(JournalStream.isThere(Map.of("JOURNAL_STREAM", found.get("dev") + ":" + found.get("ino")), stream))
                .isTrue();
        assertThat(JournalStream.isThere(Map.of("JOURNAL_STREAM", "8:1"), stream))
                .isFalse();
        assertThat(JournalStream.isThere(Map.of(), stream)).isFalse();
    }
}

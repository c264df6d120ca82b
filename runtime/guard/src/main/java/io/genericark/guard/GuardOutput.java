package io.genericark.guard;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** The guard's output: answers to its node, and its log. Thread-safe; nothing blocks except {@link #flush}. */
final class GuardOutput {
    private static final int QUEUED = 1_000;

    private final LineWriter answers;
    private final LineWriter log;
    private final LineWriter kept;
    private volatile boolean heard = true;

    GuardOutput(Path logFile, UndeliveredNotices undelivered) throws IOException {
        FileOutputStream out = new FileOutputStream(FileDescriptor.out);
        answers = new LineWriter("answers", QUEUED, line -> out.write((line + "\n").getBytes(StandardCharsets.UTF_8)));
        GuardLog file = new GuardLog(logFile);
        log = new LineWriter("log", QUEUED, file::write);
        kept = new LineWriter("notices", QUEUED, undelivered::keep);
    }

    void answer(Answer answer) {
        String line = AnswerLines.format(answer);
        if (answer instanceof Answer.Notice notice) {
            log(notice.what() + ": " + notice.why() + ". Next: " + notice.next());
            if (!heard) {
                kept.offer(line);
                return;
            }
        }
        answers.offer(line);
    }

    /** Sends a notice that an earlier guard has kept. */
    void repeat(String line) {
        answers.offer(line);
    }

    /** The node is gone; notices are kept for its next start. */
    void nobodyHears() {
        heard = false;
    }

    void log(ReleaseReport report) {
        String result = switch (report.outcome()) {
            case ReleaseOutcome.Done() -> "nothing is left";
            case ReleaseOutcome.Left left -> "LEFT: " + left.what().replaceAll("\\s+", " ");
        };
        log("release: " + report.cause().words() + "; " + result + "; took " + report.tookMillis() + " ms");
    }

    void log(String text) {
        log.offer(Instant.now() + " " + text);
    }

    void flush(Duration atMost) throws InterruptedException {
        log.flush(atMost);
        kept.flush(atMost);
        answers.flush(atMost);
    }
}

package io.genericark.guard;

import io.genericark.release.HeldFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Keeps the release steps on disk in line with those in the guard's memory, on a thread of its own. */
final class StepWriter {
    private static final long EVERY_MILLIS = 500;

    private StepWriter() {}

    static void start(HeldFiles files, Path directory, Consumer<Answer.Notice> notices) {
        Thread.ofPlatform().daemon().name("steps").start(() -> {
            String problem = "";
            while (true) {
                String now = refresh(files, directory, notices);
                if (!now.isEmpty() && !now.equals(problem)) {
                    notices.accept(new Answer.Notice(
                            Answer.Notice.Kind.STEPS_NOT_KEPT,
                            List.of(directory.toString()),
                            now,
                            "make this directory writable; until then only the guard's memory has them"));
                }
                problem = now;
                try {
                    TimeUnit.MILLISECONDS.sleep(EVERY_MILLIS);
                } catch (InterruptedException e) {
                    return;
                }
            }
        });
    }

    /** What went wrong, if anything did. */
    private static String refresh(HeldFiles files, Path directory, Consumer<Answer.Notice> notices) {
        try {
            SortedSet<String> lost = files.refresh();
            if (!lost.isEmpty()) {
                notices.accept(new Answer.Notice(
                        Answer.Notice.Kind.STEPS_REWRITTEN,
                        List.of(String.join(", ", lost), directory.toString()),
                        "the guard has written them again; without them a node that dies goes on holding its resources",
                        "keep clean-up jobs, such as systemd-tmpfiles, away from this directory"));
            }
            return "";
        } catch (IOException | RuntimeException e) {
            return e.toString();
        }
    }
}

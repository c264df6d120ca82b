package io.genericark.kithost.data;

import io.genericark.kithost.child.ChildResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The file {@code ark-mark} of a data directory. A program reads and writes it, because a disk that hangs would hold this process for good. */
public record MarkFile(Path directory, Programs programs) {
    private static final String SCRIPT = script();

    /** Runs a program within the time of a check. */
    public interface Programs {
        ChildResult run(List<String> argv) throws IOException, InterruptedException;
    }

    /** @param mountPoint of the directory, or of its nearest parent if it does not exist */
    record Found(String mountPoint, boolean isWritable, Optional<Mark> mark) {}

    Found read() throws IOException, InterruptedException {
        return run();
    }

    /** Only the mark that this replaces is sure to be on the disk. So it need not wait for a disk that is busy. */
    void write(Mark mark) throws IOException, InterruptedException {
        var _ = run(mark.text());
    }

    void writeDurably(Mark mark) throws IOException, InterruptedException {
        var _ = run(mark.text(), "sync");
    }

    private Found run(String... arguments) throws IOException, InterruptedException {
        var argv = new ArrayList<>(List.of("sh", "-c", SCRIPT, "mark", directory.toString()));
        argv.addAll(List.of(arguments));
        ChildResult result = programs.run(argv);
        if (!result.succeeded()) {
            throw new IOException(result.isUnanswered() ? "its disk does not answer" : result.lastErrors());
        }
        String[] lines = result.out().split("\n", 3);
        return lines.length < 3
                ? new Found(lines[0], false, Optional.empty())
                : new Found(lines[0], lines[1].equals("writable"), Mark.parse(lines[2]));
    }

    private static String script() {
        try (InputStream in = Objects.requireNonNull(MarkFile.class.getResourceAsStream("mark.sh"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

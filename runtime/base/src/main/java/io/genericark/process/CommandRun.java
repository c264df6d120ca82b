package io.genericark.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * One run of a short system command, such as {@code systemctl show}. Not for the commands of kits, which run under the guard.
 *
 * @param exitCode empty if the command was killed at its time limit
 */
public record CommandRun(OptionalInt exitCode, String out, String err) {
    private static final long READ_EVERY_MILLIS = 10;

    /** Runs a command with this process's environment. Blocks. */
    public static CommandRun of(List<String> command, Duration limit) throws IOException, InterruptedException {
        return of(new ProcessBuilder(command), limit);
    }

    /** Runs a command without input. Blocks until the command ends, even if a child of the command keeps the output open. */
    public static CommandRun of(ProcessBuilder command, Duration limit) throws IOException, InterruptedException {
        var deadline = System.nanoTime() + limit.toNanos();
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var process = command.start();
        try {
            process.getOutputStream().close();
            boolean ended;
            do {
                ended = process.waitFor(READ_EVERY_MILLIS, TimeUnit.MILLISECONDS);
                copyAvailable(process.getInputStream(), out);
                copyAvailable(process.getErrorStream(), err);
            } while (!ended && System.nanoTime() - deadline < 0);
            return new CommandRun(
                    ended ? OptionalInt.of(process.exitValue()) : OptionalInt.empty(),
                    out.toString(StandardCharsets.UTF_8),
                    err.toString(StandardCharsets.UTF_8));
        } finally {
            process.destroyForcibly();
        }
    }

    private static void copyAvailable(InputStream from, ByteArrayOutputStream to) throws IOException {
        to.writeBytes(from.readNBytes(from.available()));
    }

    /** The last three lines of a command's error output that are not blank, as one line. */
    public static String lastLines(String text) {
        var lines =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        return String.join(" | ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
    }

    public boolean timedOut() {
        return exitCode.isEmpty();
    }

    public boolean succeeded() {
        return exitCode.equals(OptionalInt.of(0));
    }

    /** The standard output, if the command succeeded. */
    public Optional<String> answer() {
        return succeeded() ? Optional.of(out) : Optional.empty();
    }
}

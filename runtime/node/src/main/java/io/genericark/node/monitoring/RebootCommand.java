package io.genericark.node.monitoring;

import io.genericark.core.Tag;
import io.genericark.durable.DurableFile;
import io.genericark.durable.ReadResult;
import io.genericark.durable.StateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Runs {@code ark.node.reboot-command}, and keeps the file {@code reboots} of a state directory: one tag in each line. Blocks; for one thread. */
final class RebootCommand implements RebootEscalation.Machine {
    private static final int CONTENT_VERSION = 1;
    private static final Duration LONGEST = Duration.ofMinutes(2);

    private final List<String> command;
    private final DurableFile file;
    private final Path output;

    RebootCommand(List<String> command, StateDirectory directory, Path runDir) {
        this.command = command;
        file = directory.file("reboots", CONTENT_VERSION);
        output = runDir.resolve("reboot.log");
    }

    @Override
    public SortedSet<Tag> rebootedFor() throws IOException {
        return switch (file.read()) {
            case ReadResult.Absent<byte[]>() -> new TreeSet<>();
            case ReadResult.Present<byte[]>(byte[] content) ->
                new String(content, StandardCharsets.UTF_8)
                        .lines()
                        .map(Tag::new)
                        .collect(Collectors.toCollection(TreeSet::new));
        };
    }

    @Override
    public void rebootedFor(SortedSet<Tag> tags) throws IOException {
        file.replace(tags.stream()
                .map(tag -> tag + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void reboot() throws IOException, InterruptedException {
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        process.getOutputStream().close();
        var shown = String.join(" ", command);
        if (!process.waitFor(LONGEST)) {
            throw new IOException(
                    "'" + shown + "' has not ended after " + LONGEST.toSeconds() + " s; its output is in " + output);
        }
        if (process.exitValue() != 0) {
            throw new IOException("'" + shown + "' ended with " + process.exitValue() + "; its output is in " + output);
        }
    }
}

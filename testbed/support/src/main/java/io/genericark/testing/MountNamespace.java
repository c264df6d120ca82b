package io.genericark.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The mounts of one machine: a mount namespace with its own notes of the kit {@code filesystem}. As under systemd, its mounts are
 * shared, but none propagates to the real machine. Closing it ends the processes that it started. For one thread.
 */
public final class MountNamespace implements AutoCloseable {
    private static final String SET_UP = """
            mount --make-rshared /
            mkdir -p /run/ark-filesystem
            mount -t tmpfs notes /run/ark-filesystem
            echo ready
            exec sleep infinity
            """;

    private final List<Process> processes = new ArrayList<>();

    /** Needs root. */
    public MountNamespace() throws IOException {
        Prerequisites.requireRoot();
        awaitReady(launch(List.of("unshare", "--mount", "--propagation", "private"), SET_UP));
    }

    /** The beginning of a command that runs in this namespace. */
    public List<String> enter() {
        return List.of("nsenter", "--mount=/proc/" + processes.getFirst().pid() + "/ns/mnt");
    }

    /** The name under which other processes reach this absolute path of the namespace. */
    public Path fromOutside(Path inside) {
        return Path.of("/proc/" + processes.getFirst().pid() + "/root" + inside);
    }

    /** Runs a shell script, which must succeed, and returns its output. The arguments are {@code $1} and so on. */
    public String run(String script, Object... arguments) throws IOException, InterruptedException {
        var process = launch(enter(), script, arguments);
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(script + " failed: " + output);
        }
        return output.strip();
    }

    /** Starts a shell script, and returns when it has printed {@code ready}. */
    public Process start(String script, Object... arguments) throws IOException {
        return awaitReady(launch(enter(), script, arguments));
    }

    private Process launch(List<String> prefix, String script, Object... arguments) throws IOException {
        var command = new ArrayList<>(prefix);
        command.addAll(List.of("bash", "-ec", script, "bash"));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        processes.add(builder.start());
        return processes.getLast();
    }

    private static Process awaitReady(Process process) throws IOException {
        var line = process.inputReader(StandardCharsets.UTF_8).readLine();
        if (!"ready".equals(line)) {
            throw new IOException("the script did not get ready: " + line);
        }
        return process;
    }

    @Override
    public void close() {
        processes
                .reversed()
                .forEach(process -> process.destroyForcibly().onExit().join());
    }
}

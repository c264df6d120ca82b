package io.genericark.testbed;

import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Debian machines with systemd on a network of their own, made by {@code testbed/machines/boot}. They end with this JVM at the latest. For
 * one thread; blocks until a machine has done what it was told.
 */
final class Machines implements AutoCloseable {
    static final Path SCRIPTS =
            Path.of(Objects.requireNonNull(System.getProperty("ark.root"), "ark.root"), "testbed", "machines");
    private static final int CANNOT_BE_MADE = 3;
    private static final int LONGEST_SECONDS = 600;

    private final Process boot;
    private final Path errors;
    private final BufferedReader replies;
    private final Writer commands;

    private Machines(Process boot, Path errors) {
        this.boot = boot;
        this.errors = errors;
        replies = boot.inputReader();
        commands = boot.outputWriter();
    }

    /**
     * Makes machines that are still off. The test is skipped where that is impossible.
     *
     * @param words options of systemd-nspawn, and each machine as {@code NAME=ADDRESS}
     */
    static Machines make(String... words) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(SCRIPTS.resolve("boot").toString()));
        command.addAll(List.of(words));
        var errors = Files.createTempFile("ark-machines", ".err");
        var machines = new Machines(
                new ProcessBuilder(command).redirectError(errors.toFile()).start(), errors);
        if (machines.replies.readLine() == null) {
            var why = Files.readString(errors).strip();
            machines.close();
            var impossible = machines.boot.exitValue() == CANNOT_BE_MADE;
            require(!impossible, why);
            throw new IOException(why);
        }
        return machines;
    }

    /** Returns when all of them have booted. */
    void on(String... names) throws IOException {
        send("on " + String.join(" ", names));
    }

    /** Boots a machine that is off in QEMU, and returns at once. Other machines reach it by ssh. */
    void emulate(String name) throws IOException {
        send("emulate " + name);
    }

    /** Shuts a machine down as its administrator would. */
    void off(String name) throws IOException {
        send("off " + name);
    }

    /** Everything in it ends at once; only its disk is left. */
    void unplug(String name) throws IOException {
        send("unplug " + name);
    }

    private void send(String command) throws IOException {
        commands.write(command + "\n");
        commands.flush();
        assertThat(replies.readLine()).as(Files.readString(errors)).isEqualTo(command);
    }

    /** Runs a shell script in a machine. */
    Debian.Said run(String name, String script) throws IOException, InterruptedException {
        return Debian.run(LONGEST_SECONDS, command(name, "/bin/bash", "-ec", script));
    }

    /** Gives a shell in a machine these commands as its input, as when they are pasted. All must succeed; returns what they said. */
    String paste(String name, String commands) throws IOException, InterruptedException {
        var said = Debian.run(
                LONGEST_SECONDS,
                command(
                        name,
                        "/bin/bash",
                        "-c",
                        "printf '%s' \"$0\" >/tmp/pasted; exec bash -e </tmp/pasted",
                        commands));
        assertThat(said.ok()).as(said.text()).isTrue();
        return said.text();
    }

    /** Starts a shell script next to the machines, on their network; it ends with them. */
    void startOutside(String script, Path output) throws IOException {
        new ProcessBuilder(command("-", "/bin/sh", "-c", script))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private List<String> command(String name, String... words) {
        var command = new ArrayList<>(List.of(SCRIPTS.resolve("run").toString(), Long.toString(boot.pid()), name));
        command.addAll(List.of(words));
        return command;
    }

    @Override
    public void close() throws IOException {
        commands.close();
        boot.onExit().join();
        Files.delete(errors);
    }
}

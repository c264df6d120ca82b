package io.genericark.kithost.adapter;

import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Debian machine with systemd as its first process, booted by {@code testbed/machines/boot}. It ends with this JVM at the latest. */
final class SystemdMachine implements AutoCloseable {

    private static final Path SCRIPTS =
            Path.of(String.valueOf(System.getProperty("ark.root", ".."))).resolve("testbed/machines");
    private static final String NAME = "units";
    private static final int CANNOT_BE_MADE = 3;

    private final Process boot;
    private final Path errors;
    private final BufferedReader replies;
    private final Writer commands;

    private SystemdMachine(Process boot, Path errors) {
        this.boot = boot;
        this.errors = errors;
        this.replies = boot.inputReader();
        this.commands = boot.outputWriter();
    }

    /** Boots the machine; skips the test where that is impossible. */
    static SystemdMachine boot() throws IOException, InterruptedException {
        Path errors = Files.createTempFile("ark-machine", ".err");
        ProcessBuilder boot = new ProcessBuilder(SCRIPTS.resolve("boot").toString(), NAME + "=10.0.0.2")
                .redirectError(errors.toFile());
        SystemdMachine machine = new SystemdMachine(boot.start(), errors);
        if (machine.replies.readLine() == null) {
            String why = Files.readString(errors).strip();
            machine.close();
            assertThat(machine.boot.exitValue()).as(why).isEqualTo(CANNOT_BE_MADE);
            require(false, why);
        }
        machine.commands.write("on " + NAME + "\n");
        machine.commands.flush();
        assertThat(machine.replies.readLine()).as(Files.readString(errors)).isEqualTo("on " + NAME);
        return machine;
    }

    /** The words that run a command in it. */
    List<String> command(String... words) {
        List<String> command =
                new ArrayList<>(List.of(SCRIPTS.resolve("run").toString(), Long.toString(boot.pid()), NAME));
        command.addAll(List.of(words));
        return command;
    }

    /** The machine's root directory, as this process sees it. */
    Path root() throws IOException, InterruptedException {
        String namespace = run("readlink /proc/1/ns/mnt").strip();
        for (ProcessHandle process : boot.descendants().toList()) {
            Path directory = Path.of("/proc", Long.toString(process.pid()));
            if (process.info().command().orElse("").endsWith("/systemd")
                    && Files.readSymbolicLink(directory.resolve("ns/mnt"))
                            .toString()
                            .equals(namespace)) {
                return directory.resolve("root");
            }
        }
        throw new IOException("the machine has no systemd");
    }

    /** Runs a shell script in it, which must succeed. */
    String run(String script, String... arguments) throws IOException, InterruptedException {
        List<String> command = command("/bin/sh", "-ec", script, "sh");
        command.addAll(List.of(arguments));
        return Machine.run(command.toArray(String[]::new));
    }

    @Override
    public void close() throws IOException {
        commands.close();
        boot.onExit().join();
        Files.delete(errors);
    }
}

package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A copy of the launcher, called through a link, with a Java that records its start. Runs one command at a time. */
final class InstalledClient {
    /** The result of a command. With a terminal, all output is in {@code out}. */
    record Result(int code, String out, String err) {}

    /** @param prefix what {@code env} gets before the command: variables, and perhaps a program that runs it */
    record User(String prefix, boolean hasTerminal) {
        User with(String more) {
            return new User(prefix + " " + more, hasTerminal);
        }
    }

    private final Path home;

    /** @param files files of the checkout to install */
    InstalledClient(Path home, String... files) throws IOException {
        this.home = home;
        var dist = TestNode.distribution().orElseThrow();
        var java = Files.createDirectories(home.resolve("java/bin")).resolve("java");
        Files.writeString(
                java,
                "#!/bin/sh\n: >" + home + "/started\nexec " + System.getProperty("java.home") + "/bin/java \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(home.resolve("java/release"), "JAVA_VERSION=\"25\"\n");
        for (var file : files) {
            Files.copy(dist.resolve("../../" + file), home.resolve(file));
        }
        Files.createSymbolicLink(home.resolve("lib"), dist.resolve("lib"));
        Files.createSymbolicLink(home.resolve("cds"), dist.resolve("cds"));
        Files.createSymbolicLink(home.resolve("link"), Path.of("ark"));
    }

    /** @param line the arguments, as for a shell */
    Process start(Path socket, User user, String line) throws IOException {
        Files.deleteIfExists(home.resolve("started"));
        Files.deleteIfExists(home.resolve("pid"));
        Files.writeString(
                home.resolve("command"),
                "echo $$ >pid\nexec env --default-signal " + user.prefix() + " ./link " + line);
        var builder = user.hasTerminal()
                ? new ProcessBuilder("script", "-qec", "stty cols 97; exec bash command", "/dev/null")
                : new ProcessBuilder("bash", "command");
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("ARK_SOCKET", socket.toString());
        return builder.directory(home.toFile())
                .redirectOutput(home.resolve("out").toFile())
                .redirectError(home.resolve("err").toFile())
                .start();
    }

    Result result(Process process) throws IOException, InterruptedException {
        try {
            assertThat(process.waitFor(TestCluster.LIMIT))
                    .as("the command ends")
                    .isTrue();
            return new Result(process.exitValue(), output(), Files.readString(home.resolve("err")));
        } finally {
            process.destroyForcibly();
        }
    }

    Result run(Path socket, User user, String line) throws IOException, InterruptedException {
        return result(start(socket, user, line));
    }

    String output() throws IOException {
        return Files.readString(home.resolve("out"));
    }

    boolean hasStartedJava() {
        return Files.exists(home.resolve("started"));
    }

    /** Whether the command has sent something that the node has not read. */
    boolean hasUnreadRequest() throws IOException, InterruptedException {
        var queued = "u_str +ESTAB +0 +[1-9].*pid=" + pid() + ",.*";
        return Debian.must(List.of("ss", "-xp")).lines().anyMatch(line -> line.matches(queued));
    }

    void interrupt() throws IOException, InterruptedException {
        Debian.must(List.of("kill", "-INT", pid()));
    }

    private String pid() throws IOException {
        return Files.readString(home.resolve("pid")).strip();
    }
}

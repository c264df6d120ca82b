package io.genericark.kithost.script;

import static io.genericark.testing.Prerequisites.require;
import static io.genericark.testing.Prerequisites.requireFile;
import static io.genericark.testing.Prerequisites.requireRoot;

import io.genericark.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The real programs from Debian's packages. A test of a service that is not installed is skipped. Stateless.
 */
final class Services {

    /** The kit's {@code bin-directory}: empty, unless {@code -Dark.postgresql=DIRECTORY} chooses other programs than Debian's. */
    static final String CHOSEN_POSTGRESQL = Objects.requireNonNullElse(System.getProperty("ark.postgresql"), "");

    static final Path POSTGRESQL =
            Path.of(CHOSEN_POSTGRESQL.isEmpty() ? "/usr/lib/postgresql/15/bin" : CHOSEN_POSTGRESQL);
    static final Path NGINX = Path.of("/usr/sbin/nginx");
    static final Path HAPROXY = Path.of("/usr/sbin/haproxy");
    static final Path MARIADB = Path.of("/usr/sbin/mariadbd");
    static final Path REDIS = Path.of("/usr/bin/redis-server");

    private Services() {}

    static void need(Path program, String debianPackage) {
        requireFile(program, debianPackage);
    }

    /** Requires that this machine does not run a service that the test would disturb. */
    static void needNo(Path socket, String why) {
        require(!Files.exists(socket), why);
    }

    /** Requires root, because these kits mount, and start programs as another user. */
    static void needRoot() {
        requireRoot();
    }

    /** Runs a program to its end, as a user, and gives its output; an exception with that when it fails. */
    static String run(String user, List<String> argv) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("setpriv", "--reuid", user, "--regid", user, "--init-groups", "--"));
        all.addAll(argv);
        Path output = Files.createTempFile("ark-services", ".out");
        Process process = new ProcessBuilder(all)
                .directory(Path.of("/").toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IOException(argv + " failed: " + Files.readString(output));
        }
        String said = Files.readString(output);
        Files.delete(output);
        return said;
    }

    /** Creates a directory that belongs to this user. */
    static Path directoryOf(String user, Path directory) throws IOException {
        Files.createDirectory(directory);
        return Files.setOwner(
                directory,
                directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user));
    }

    /** Stops a process, as a frozen one; it has to be killed afterwards. */
    static void freeze(long pid) throws IOException, InterruptedException {
        run("root", List.of("kill", "-STOP", Long.toString(pid)));
    }

    /** Whether the process exists and is no zombie. */
    static boolean runs(long pid) {
        return ProcessTable.read(pid).isPresent();
    }

    /** Replaces a file with a symbolic link, as this user. */
    static void link(String user, Path link, Path target) throws IOException, InterruptedException {
        run(user, List.of("ln", "-sfT", target.toString(), link.toString()));
    }

    /** The pid in the first line of a pid file. */
    static long pid(Path file) throws IOException {
        return Long.parseLong(Files.readAllLines(file).getFirst().strip());
    }

    /** Kills the process in this pid file, and waits until it has ended. */
    static void kill(Path file) throws Exception {
        ProcessHandle process = ProcessHandle.of(pid(file)).orElseThrow();
        process.destroyForcibly();
        process.onExit().get(30, TimeUnit.SECONDS);
    }
}

package io.genericark.testbed;

import static io.genericark.testing.Prerequisites.requireFile;
import static io.genericark.testing.Prerequisites.requireRoot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Programs of Debian's packages. A test of one that is not installed is skipped.
 * Stateless.
 */
final class Debian {
    private Debian() {}

    /** What a program said, and whether it ended with 0. */
    record Said(boolean ok, String text) {}

    /** A service that the test starts as another user. */
    static void need(Path program, String debianPackage) {
        requireFile(program, debianPackage);
        requireRoot();
    }

    /** Runs a program to its end, or for so many seconds; what was still running then has not ended well. */
    static Said run(int seconds, List<String> argv) throws IOException, InterruptedException {
        var output = Files.createTempFile("ark-debian", ".out");
        try {
            var process = new ProcessBuilder(argv)
                    .directory(Path.of("/").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            var ended = process.waitFor(seconds, TimeUnit.SECONDS);
            if (!ended) {
                process.destroyForcibly().waitFor();
            }
            return new Said(
                    ended && process.exitValue() == 0, Files.readString(output).strip());
        } finally {
            Files.delete(output);
        }
    }

    /** Runs a command and returns its output; throws when it fails. */
    static String must(List<String> argv) throws IOException, InterruptedException {
        var said = run(60, argv);
        if (!said.ok) {
            throw new IOException(argv + ": " + said.text);
        }
        return said.text;
    }
}

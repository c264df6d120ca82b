package io.genericark.testbed;

import static io.genericark.testing.Prerequisites.require;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The agent of an earlier commit, compiled from the history of this checkout with the libraries of the present distribution. A test that
 * needs it is skipped where the history is missing. Stateless.
 */
final class EarlierBuild {
    private static final List<String> MODULES = List.of("core", "plugin-api", "runtime");
    private static final String OWN_JARS = "-0.3.0-SNAPSHOT.jar";
    private static final int LIMIT_SECONDS = 300;

    private EarlierBuild() {}

    /** The class path of its agent; all new files are in this directory. */
    static String classPath(String commit, Path directory) throws IOException, InterruptedException {
        var root = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
        assumeFalse(Files.exists(root.resolve(".git/shallow")), "this is a shallow clone; git fetch --unshallow");
        var history = Debian.run(60, List.of("git", "-C", root.toString(), "cat-file", "-e", commit + "^{commit}"));
        require(history.ok(), "this checkout has no commit " + commit);
        var archive = directory.resolve("earlier.tar");
        var git = new ArrayList<>(List.of("git", "-C", root.toString(), "archive", "-o", archive.toString(), commit));
        MODULES.forEach(module -> git.add(module + "/src/main"));
        Debian.must(git);
        Debian.must(List.of("tar", "-xf", archive.toString(), "-C", directory.toString()));
        var libraries = libraries();
        var classes = Files.createDirectories(directory.resolve("classes"));
        compile(directory, libraries, classes);
        return Stream.concat(
                        Stream.of(classes.toString()),
                        MODULES.stream()
                                .map(module -> directory.resolve(module + "/src/main/resources"))
                                .filter(Files::isDirectory)
                                .map(Path::toString))
                .collect(Collectors.joining(":", "", ":" + libraries));
    }

    /** Of the distribution, or of this test; without this project's own jars and classes. */
    private static String libraries() throws IOException {
        var distribution = TestNode.distribution();
        if (distribution.isEmpty()) {
            return Stream.of(Objects.requireNonNull(System.getProperty("java.class.path"))
                            .split(":", -1))
                    .filter(entry -> entry.endsWith(".jar") && !entry.endsWith(OWN_JARS))
                    .collect(Collectors.joining(":"));
        }
        try (var jars = Files.list(distribution.get().resolve("lib"))) {
            return jars.map(Path::toString)
                    .filter(jar -> !jar.endsWith(OWN_JARS))
                    .sorted()
                    .collect(Collectors.joining(":"));
        }
    }

    private static void compile(Path directory, String libraries, Path classes)
            throws IOException, InterruptedException {
        var sources = directory.resolve("sources");
        try (var files = Files.walk(directory)) {
            Files.write(
                    sources,
                    files.map(Path::toString)
                            .filter(file -> file.endsWith(".java") && file.contains("/src/main/java/"))
                            .toList());
        }
        var javac = Path.of(Objects.requireNonNull(System.getProperty("java.home")), "bin", "javac");
        var said = Debian.run(
                LIMIT_SECONDS,
                List.of(
                        javac.toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-nowarn",
                        "-proc:none",
                        "-parameters",
                        "-d",
                        classes.toString(),
                        "-cp",
                        libraries,
                        "@" + sources));
        if (!said.ok()) {
            throw new IOException(said.text());
        }
    }
}

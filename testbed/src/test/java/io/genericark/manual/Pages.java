package io.genericark.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The pages that may have generated output. */
final class Pages {
    static final Path ROOT = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."))
            .toAbsolutePath()
            .normalize();

    /** The version that the manual's samples show. Like that of the build, it changes only with a release. */
    static final String VERSION = read(ROOT.resolve("CHANGELOG.md"))
            .lines()
            .filter(line -> line.startsWith("## ") && !line.endsWith("(not released)"))
            .findFirst()
            .orElseThrow()
            .split(" ", 3)[1];

    private Pages() {}

    /** README and the manual, by their paths from the root. */
    static List<String> all() throws IOException {
        try (var files = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(Stream.of(ROOT.resolve("README.md")), files.sorted())
                    .map(file -> ROOT.relativize(file).toString())
                    .filter(name -> name.endsWith(".md"))
                    .toList();
        }
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

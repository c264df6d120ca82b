package io.genericark.shell.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The files of the repository, without what builds and tools leave in it. */
final class Repository {
    static final Path ROOT = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."))
            .toAbsolutePath()
            .normalize();

    private static final Set<String> GENERATED = Set.of("target", "build", "node_modules", "__pycache__");

    private Repository() {}

    static List<Path> files() {
        return below(ROOT).sorted().toList();
    }

    static List<MarkdownPage> pages() {
        return files().stream()
                .filter(MarkdownPage::isMarkdown)
                .map(MarkdownPage::read)
                .toList();
    }

    /** Bytes that are not UTF-8 are replaced, so that any file can be searched. */
    static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<Path> entries(Path directory) {
        try (var entries = Files.list(directory)) {
            return entries.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Path> below(Path path) {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return entries(path).stream().filter(Repository::isSource).flatMap(Repository::below);
        }
        return Stream.of(path).filter(Files::isRegularFile);
    }

    private static boolean isSource(Path path) {
        var name = String.valueOf(path.getFileName());
        return !GENERATED.contains(name) && (!name.startsWith(".") || name.equals(".ci"));
    }
}

package io.genericark.tally;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The table {@code .ci/parts}, by which {@code .ci/part} runs level 3. */
class PartsTest {
    private static final Path ROOT = Path.of(Objects.requireNonNull(System.getProperty("ark.root")));
    private static final Pattern LONG = Pattern.compile("@[\\w.]*Tag\\(\"long\"\\)");
    private static final Pattern PARENT = Pattern.compile("\\bclass \\w+ extends (\\w+)");

    @Test
    void everyLongTestBelongsToAPart() throws IOException {
        var patterns = rows().stream()
                .filter(row -> row.get(1).equals("tests"))
                .flatMap(row -> row.stream().skip(2))
                .map(glob ->
                        Pattern.compile(".*/" + glob.replace("*", glob.contains("/") ? ".*" : "[^/]*") + "\\.java"))
                .toList();

        assertThat(longClasses())
                .hasSizeGreaterThan(100)
                .filteredOn(file ->
                        patterns.stream().noneMatch(each -> each.matcher(file).matches()))
                .as("add them to a part in .ci/parts")
                .isEmpty();
    }

    @Test
    void everyPartIsInTheTableOfContributing() throws IOException {
        var page = Files.readString(ROOT.resolve("CONTRIBUTING.md"));

        assertThat(rows()).isNotEmpty().allSatisfy(row -> {
            assertThat(row.get(1)).isIn("tests", "code", "needs");
            assertThat(page).contains("| `" + row.getFirst() + "` |");
        });
    }

    private static List<List<String>> rows() throws IOException {
        return Files.readAllLines(ROOT.resolve(".ci/parts")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" +", -1)))
                .toList();
    }

    /** The classes that have or inherit a long test. */
    private static List<String> longClasses() throws IOException {
        var sources = sources();
        var files = new TreeSet<String>();
        var names = new TreeSet<String>();
        for (int known = -1; known < files.size(); ) {
            known = files.size();
            sources.forEach((file, text) -> {
                if (LONG.matcher(text).find()
                        || PARENT.matcher(text).results().anyMatch(parent -> names.contains(parent.group(1)))) {
                    files.add(file);
                    names.add(file.replaceAll(".*/|\\.java$", ""));
                }
            });
        }
        return files.stream()
                .filter(file -> file.endsWith("Test.java") || file.endsWith("IT.java"))
                .toList();
    }

    /** The sources, by their paths from the root. Leaves out what the build is writing at the same time. */
    private static Map<String, String> sources() throws IOException {
        var sources = new TreeMap<String, String>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                var name = String.valueOf(directory.getFileName());
                return !directory.equals(ROOT)
                                && (name.startsWith(".")
                                        || Set.of("target", "build", "main").contains(name))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                var path = "/" + ROOT.relativize(file);
                if (path.contains("/src/test/java/") && path.endsWith(".java")) {
                    sources.put(path, Files.readString(file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return sources;
    }
}

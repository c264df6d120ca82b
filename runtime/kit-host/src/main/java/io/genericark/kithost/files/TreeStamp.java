package io.genericark.kithost.files;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state of a directory without the content of its files. Two stamps are equal when nothing has changed in between. Ignores
 * names that start with a dot, and Python's caches.
 *
 * @param files size, time of change and mode of each file and directory, by its name below the directory
 */
public record TreeStamp(Map<String, String> files) {

    /** The stamp of an empty directory. */
    public static final TreeStamp NONE = new TreeStamp(Map.of());

    /** Copies. */
    public TreeStamp {
        files = Map.copyOf(files);
    }

    /** Scans a directory. A missing one counts as empty; files that disappear during the scan are left out. */
    public static TreeStamp of(Path directory) throws IOException {
        Map<String, String> files = new TreeMap<>();
        walk(
                directory,
                (file, attributes) -> files.put(directory.relativize(file).toString(), stamp(file, attributes)));
        return new TreeStamp(files);
    }

    private static String stamp(Path file, BasicFileAttributes attributes) {
        String kind = attributes.isSymbolicLink() ? target(file) : "";
        return kind + attributes.size() + " " + attributes.lastModifiedTime() + " " + Files.isExecutable(file);
    }

    /** The target of a link counts, because it is read. */
    private static String target(Path link) {
        try {
            BasicFileAttributes target = Files.readAttributes(link, BasicFileAttributes.class);
            return target.size() + " " + target.lastModifiedTime() + " ";
        } catch (IOException e) {
            return "";
        }
    }

    /** Receives a file. */
    interface Visit {
        void file(Path file, BasicFileAttributes attributes) throws IOException;
    }

    /** Visits every relevant file, including links. */
    static void walk(Path directory, Visit visit) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        Files.walkFileTree(directory.toRealPath(), new SimpleFileVisitor<>() {
            private final Path real = directory.toRealPath();

            @Override
            public FileVisitResult preVisitDirectory(Path found, BasicFileAttributes attributes) {
                boolean counts = found.equals(real) || counts(found);
                return counts ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path found, BasicFileAttributes attributes) throws IOException {
                if (counts(found)) {
                    visit.file(directory.resolve(real.relativize(found)), attributes);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path found, IOException why) throws IOException {
                if (found.equals(real) && !(why instanceof NoSuchFileException)) {
                    throw why;
                }
                return FileVisitResult.CONTINUE; // only the kits that need it are refused
            }
        });
    }

    private static boolean counts(Path file) {
        String name = String.valueOf(file.getFileName());
        return !name.startsWith(".") && !name.equals("__pycache__");
    }
}

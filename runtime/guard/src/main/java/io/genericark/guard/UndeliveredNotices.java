package io.genericark.guard;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Notices that no node has received, kept for the guard of its next start. For one guard at a time; blocks. */
final class UndeliveredNotices {
    private final Path file;

    UndeliveredNotices(Path releaseDirectory) {
        this.file = releaseDirectory.resolve("notices");
    }

    void keep(String line) throws IOException {
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns and deletes them. */
    List<String> take() throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        List<String> lines = Files.readAllLines(file);
        Files.delete(file);
        return lines;
    }
}

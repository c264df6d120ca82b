package io.genericark.shell.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/** A directory that only this user can read, and that is deleted with everything in it. Blocks on the disk. */
record ScratchDirectory(Path path) implements AutoCloseable {
    private static final String NAME = ".ark-init-";

    /** Creates a scratch directory among the system's temporary files. */
    static ScratchDirectory make() throws IOException {
        return new ScratchDirectory(Files.createTempDirectory(NAME));
    }

    static ScratchDirectory in(Path parent) throws IOException {
        return new ScratchDirectory(Files.createTempDirectory(parent, NAME));
    }

    @Override
    public void close() throws IOException {
        try (var all = Files.walk(path)) {
            for (var each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(each);
            }
        }
    }
}

package io.genericark.shell.setup;

import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/**
 * Files that are written together. All are complete on the disk, under other names, before the first one gets its own; they get them in
 * their order. After a failure everything is as before. What a file replaces is kept next to it, with the ending {@code .old}.
 */
public final class NewFiles {
    private static final String UNFINISHED = ".ark-init-";

    private NewFiles() {}

    /** Who can read a file. */
    public enum Readers {
        OWNER("rw-------"),
        ALL("rw-r--r--");

        private final String permissions;

        Readers(String permissions) {
            this.permissions = permissions;
        }
    }

    /** A file in a directory that need not exist. */
    public record NewFile(Path path, String text, Readers readers) {
        /** Names the path but not the text, which may be secret. */
        @Override
        public String toString() {
            return path.toString();
        }

        private boolean isThere() throws IOException {
            return Files.isRegularFile(path)
                    && text.equals(new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Writes the files that do not exist yet. Blocks on the disk. */
    public static void write(List<NewFile> files) throws IOException {
        Deque<Step> undo = new ArrayDeque<>();
        var unfinished = new ArrayList<Path>();
        var missing = new ArrayList<NewFile>();
        for (var file : files) {
            if (!file.isThere()) {
                missing.add(file);
            }
        }
        try {
            for (var file : missing) {
                makeDirectory(Objects.requireNonNull(file.path().getParent()), undo);
                unfinished.add(FileAccess.CURRENT.createTempFile(file.path().resolveSibling(""), UNFINISHED));
                fill(unfinished.getLast(), file);
            }
            for (var i = 0; i < missing.size(); i++) {
                replace(missing.get(i).path(), unfinished.get(i), undo);
            }
        } catch (IOException | RuntimeException e) {
            undo.forEach(step -> run(step, e));
            throw e;
        } finally {
            for (var path : unfinished) {
                Files.deleteIfExists(path);
            }
        }
    }

    private static void run(Step undo, Exception failure) {
        try {
            undo.run();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private static void makeDirectory(Path directory, Deque<Step> undo) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            undo.push(() -> Files.deleteIfExists(directory));
        }
        if (Platform.isWindows()) { // any user could add a kit there, which would run as the system
            FileAccess.CURRENT.setMode(directory, "rwx------");
        }
    }

    /** Writes the text and only then sets the final mode. The file was created for its owner only, so no other user can have opened it. */
    private static void fill(Path path, NewFile file) throws IOException {
        try (var out = FileChannel.open(path, StandardOpenOption.WRITE)) {
            for (var bytes = ByteBuffer.wrap(file.text().getBytes(StandardCharsets.UTF_8)); bytes.hasRemaining(); ) {
                out.write(bytes);
            }
            out.force(true);
        }
        FileAccess.CURRENT.setMode(path, file.readers().permissions);
    }

    private static void replace(Path path, Path by, Deque<Step> undo) throws IOException {
        Step back = () -> Files.deleteIfExists(path);
        if (Files.isRegularFile(path)) {
            var old = path.resolveSibling(path.getFileName() + ".old");
            Files.copy(path, old, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            back = () -> Files.move(old, path, StandardCopyOption.REPLACE_EXISTING);
        }
        FileAccess.CURRENT.move(by, path);
        undo.push(back);
    }
}

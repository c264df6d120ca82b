package org.apache.ratis.util;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.genericark.process.FileAccess;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Collects the new content of a small file, and replaces the file when it is closed: completely and durably, or not at all.
 *
 * <p>Takes the place of the class of this name in Ratis 3.3.0, which renames its temporary file over the old one even after a write has
 * failed. Ratis uses it for term and vote, for the list of voters, and for the checksums of snapshots.
 */
@NullMarked
public final class AtomicFileOutputStream extends ByteArrayOutputStream {
    private static final Map<Path, BiConsumer<Path, IOException>> LISTENERS = new ConcurrentHashMap<>();

    /** Ratis writes the list of voters from several threads when requests to install a snapshot have piled up. They share one temporary file. */
    private static final Object REPLACING = new Object();

    private final Path file;
    private boolean closed;

    public AtomicFileOutputStream(File file) {
        this.file = file.toPath().toAbsolutePath();
    }

    /** The temporary file for a write. Ratis deletes a leftover one at its start. */
    public static File getTemporaryFile(File file) {
        return new File(file + ".tmp");
    }

    /**
     * Reports each file of this directory that cannot be replaced, on the writer's thread and before the writer gets the exception, until
     * the result is closed. Ratis has no such method, so a wrong order of the class path fails here.
     */
    public static Closeable onFailure(Path directory, BiConsumer<Path, IOException> listener) {
        Path key = directory.toAbsolutePath();
        LISTENERS.put(key, listener);
        return () -> LISTENERS.remove(key, listener);
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        Path directory = file.resolveSibling("");
        try {
            synchronized (REPLACING) {
                replace();
            }
            FileAccess.CURRENT.force(directory);
        } catch (IOException e) {
            var listener = LISTENERS.get(directory);
            if (listener != null) {
                listener.accept(file, e);
            }
            throw e;
        }
    }

    private void replace() throws IOException {
        Path temporary = getTemporaryFile(file.toFile()).toPath();
        try (Closeable _ = () -> Files.deleteIfExists(temporary)) {
            try (FileChannel channel = FileChannel.open(temporary, CREATE, TRUNCATE_EXISTING, WRITE)) {
                writeTo(Channels.newOutputStream(channel));
                channel.force(true);
            }
            FileAccess.CURRENT.move(temporary, file);
        }
    }
}

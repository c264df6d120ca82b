package io.genericark.shell.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.process.FileAccess;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;

/**
 * The address of the service, in a file next to the admin socket. The service locks the file while it runs. Without that lock the address is
 * not used, because another user's server may have the port by then.
 */
public final class ServiceAddress implements AutoCloseable {
    private final FileChannel locked;

    private ServiceAddress(FileChannel locked) {
        this.locked = locked;
    }

    private static Path file(Path socket) {
        return socket.toAbsolutePath().resolveSibling(socket.getFileName() + ".ui");
    }

    /** Publishes the page's address in a locked file, until the result is closed or the process ends. */
    public static ServiceAddress publish(Path socket, URI page) throws IOException {
        var file = file(socket);
        var draft = Files.createTempFile(Objects.requireNonNull(file.getParent()), "ui", ".new");
        var channel = FileChannel.open(draft, StandardOpenOption.WRITE);
        try {
            var _ = channel.lock(); // before others can open the file, and lock it first
            channel.write(ByteBuffer.wrap(page.toString().getBytes(UTF_8)));
            FileAccess.CURRENT.setMode(draft, "rw-r--r--");
            FileAccess.CURRENT.move(draft, file);
            return new ServiceAddress(channel);
        } catch (IOException e) {
            channel.close();
            Files.deleteIfExists(draft);
            throw e;
        }
    }

    /** The page's address; empty if no service runs for the node behind this socket. */
    public static Optional<URI> find(Path socket) throws IOException {
        try (var channel = FileChannel.open(file(socket), StandardOpenOption.READ)) {
            return isLocked(channel)
                    ? Optional.of(URI.create(
                            new String(Channels.newInputStream(channel).readAllBytes(), UTF_8)))
                    : Optional.empty();
        } catch (NoSuchFileException never) {
            return Optional.empty();
        }
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException byThisProcess) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        locked.close();
    }
}

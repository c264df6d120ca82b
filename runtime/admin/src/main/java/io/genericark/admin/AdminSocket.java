package io.genericark.admin;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Unix socket for one group. The kernel checks who may connect, by the actual groups of the connecting process. A socket file left by a
 * dead node is replaced; one that a running node answers on is not.
 */
final class AdminSocket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdminSocket.class);

    /** Without file descriptors, each attempt to accept fails at once. */
    private static final Duration AFTER_A_FAILURE = Duration.ofMillis(200);

    private final Path path;
    private final ServerSocketChannel channel;

    private AdminSocket(Path path, ServerSocketChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /**
     * Binds the socket.
     *
     * @param group who may use it in addition to its owner; empty for the group of this process
     * @param key the setting that names the group
     */
    static AdminSocket bind(Path path, Optional<String> group, String key) throws IOException {
        removeDead(path);
        Files.createDirectories(Objects.requireNonNull(path.toAbsolutePath().getParent()));
        var principal =
                group.isPresent() ? Optional.of(principal(path, group.get(), key)) : Optional.<GroupPrincipal>empty();
        var channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.bind(UnixDomainSocketAddress.of(path));
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
            if (principal.isPresent()) {
                Objects.requireNonNull(Files.getFileAttributeView(path, PosixFileAttributeView.class))
                        .setGroup(principal.get());
            }
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw----"));
            return new AdminSocket(path, channel);
        } catch (IOException e) {
            channel.close();
            throw new IOException("cannot create the admin socket " + path + ": " + e, e);
        }
    }

    private static GroupPrincipal principal(Path path, String group, String key) throws IOException {
        try {
            return path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(group);
        } catch (UserPrincipalNotFoundException e) {
            throw new IOException(
                    key + " names group " + group + ", which does not exist on this machine. Next: groupadd " + group
                            + ", or correct " + key,
                    e);
        }
    }

    /** Deletes the socket file of a dead node. */
    static void removeDead(Path path) throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        try (var probe = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            throw new IOException("another node answers on " + path + " (" + probe.isConnected()
                    + "); stop it first, or give this node another ark.node.admin-socket");
        } catch (ConnectException dead) {
            Files.delete(path);
        }
    }

    /** The group that may connect. */
    String group() throws IOException {
        return Objects.requireNonNull(Files.getFileAttributeView(path, PosixFileAttributeView.class))
                .readAttributes()
                .group()
                .getName();
    }

    /** Accepts clients on a thread of its own until this is closed. */
    void listen(Consumer<SocketChannel> clients) {
        Thread.ofPlatform().name("admin").daemon().start(() -> {
            while (channel.isOpen()) {
                try {
                    clients.accept(channel.accept());
                } catch (ClosedChannelException closed) {
                    LOG.debug("{} is closed", path);
                } catch (IOException e) {
                    LOG.warn("cannot accept a connection on {}: {}", path, e.toString());
                    LockSupport.parkNanos(AFTER_A_FAILURE.toNanos());
                }
            }
        });
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(path);
    }
}

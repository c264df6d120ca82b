package io.genericark.process.linux;

import io.genericark.process.LocalSockets;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Unix sockets, each for its owner and one group. */
final class UnixSockets implements LocalSockets {
    @Override
    public ByteChannel connect(Path socket) throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(socket));
    }

    @Override
    public boolean mayConnect(Path socket) {
        return Files.isWritable(socket);
    }

    @Override
    public Listener bind(Path path, Optional<String> group) throws IOException {
        removeDead(path);
        Files.createDirectories(Objects.requireNonNull(path.toAbsolutePath().getParent()));
        var principal = group.isPresent()
                ? Optional.of(
                        path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(group.get()))
                : Optional.<GroupPrincipal>empty();
        var channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.bind(UnixDomainSocketAddress.of(path));
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
            if (principal.isPresent()) {
                view(path).setGroup(principal.get());
            }
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw----"));
            return new Bound(path, channel);
        } catch (IOException e) {
            channel.close();
            throw new IOException("cannot create the admin socket " + path + ": " + e, e);
        }
    }

    private static PosixFileAttributeView view(Path path) {
        return Objects.requireNonNull(Files.getFileAttributeView(path, PosixFileAttributeView.class));
    }

    @Override
    public void removeDead(Path path) throws IOException {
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

    @Override
    public List<String> owners() {
        return List.of("root", String.valueOf(System.getProperty("user.name")));
    }

    @Override
    public String howToAddGroup(String group) {
        return "groupadd " + group;
    }

    private record Bound(Path path, ServerSocketChannel channel) implements Listener {
        @Override
        public Connection accept() throws IOException {
            return new UnixConnection(channel.accept());
        }

        @Override
        public boolean isOpen() {
            return channel.isOpen();
        }

        @Override
        public String group() throws IOException {
            return view(path).readAttributes().group().getName();
        }

        @Override
        public void close() throws IOException {
            channel.close();
            Files.deleteIfExists(path);
        }
    }
}

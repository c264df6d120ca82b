package io.genericark.process.linux;

import io.genericark.process.LocalSockets;
import io.genericark.process.SocketPeer;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import jdk.net.ExtendedSocketOptions;

/** A client of a Unix socket. */
public record UnixConnection(SocketChannel socket) implements LocalSockets.Connection {
    @Override
    public ByteChannel channel() {
        return socket;
    }

    @Override
    public String user() throws IOException {
        return socket.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
    }

    @Override
    public Optional<SocketPeer> peer() throws IOException {
        return SocketPeer.of(socket);
    }
}

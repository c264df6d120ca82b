package io.genericark.process;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Connections between processes of this machine, named by a path: Unix sockets, or named pipes on Windows. Thread-safe; blocks. */
public interface LocalSockets {
    /** The implementation for this machine's operating system. */
    LocalSockets CURRENT = Platform.CURRENT.sockets();

    /** The server's side. The kernel checks who may connect, by the actual groups of the connecting process. */
    interface Listener extends Closeable {
        /** @throws java.nio.channels.ClosedChannelException when this is closed */
        Connection accept() throws IOException;

        boolean isOpen();

        /** The group that may connect. */
        String group() throws IOException;
    }

    /** One client. */
    interface Connection {
        /** One thread may read while another one writes. */
        ByteChannel channel();

        /** The client's account, as the kernel knows it; for an elevated client on Windows, the group of administrators. Ask after the first read. */
        String user() throws IOException;

        /** The user of an elevated client on Windows. */
        default Optional<String> elevatedUser() {
            return Optional.empty();
        }

        /** The client's process, where the system tells who is behind it. */
        Optional<SocketPeer> peer() throws IOException;
    }

    /** @throws java.net.SocketException if nothing listens there, or this user may not connect */
    ByteChannel connect(Path socket) throws IOException;

    /** Whether the socket exists, and this user may connect to it. */
    boolean mayConnect(Path socket);

    /**
     * Listens. Replaces the socket of a dead node, but not one that a running node answers on.
     *
     * @param group who may connect in addition to {@link #owners}; empty for the group of this process
     * @throws java.nio.file.attribute.UserPrincipalNotFoundException if there is no such group
     */
    Listener bind(Path socket, Optional<String> group) throws IOException;

    /** Deletes what a dead node has left of a socket. */
    void removeDead(Path socket) throws IOException;

    /** The administrators' account, and that of this process, as {@link Connection#user} names them. */
    List<String> owners() throws IOException;

    /** The command with which an operator creates a group. */
    String howToAddGroup(String group);
}

package io.genericark.process.windows;

import io.genericark.process.LocalSockets;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Named pipes with access lists. A socket's path only gives its pipe a name; there is no such file. */
final class NamedPipes implements LocalSockets {
    private static final int PIPE_ACCESS_DUPLEX = 3;
    private static final int FILE_FLAG_OVERLAPPED = 0x40000000;
    private static final int FILE_FLAG_FIRST_PIPE_INSTANCE = 0x80000;
    /** The pipe mode that rejects remote clients. Its other bits are 0, which means a blocking stream of bytes. */
    private static final int PIPE_REJECT_REMOTE_CLIENTS = 8;

    private static final int PIPE_UNLIMITED_INSTANCES = 255;
    private static final int BUFFER_BYTES = 64 * 1024;
    /** {@code FILE_GENERIC_READ} and {@code FILE_WRITE_DATA}. {@code FILE_GENERIC_WRITE} would include the right to serve the pipe. */
    private static final int OF_A_CLIENT = 0x12008B;
    /** {@code SECURITY_SQOS_PRESENT} and {@code SECURITY_IDENTIFICATION}: the server learns who the client is, but cannot act for it. */
    private static final int IDENTIFY_ONLY = 0x110000;

    private static final int ERROR_PIPE_BUSY = 231;
    private static final int BUSY_MILLIS = 10_000;

    private static String name(Path socket) {
        return "\\\\.\\pipe\\ark-"
                + Names.digest(socket.toAbsolutePath().normalize().toString().toLowerCase(Locale.ROOT));
    }

    @Override
    public ByteChannel connect(Path socket) throws IOException {
        String name = name(socket);
        try (var win = new Win32()) {
            long handle;
            do {
                handle = win.callForHandle(
                        "CreateFileW",
                        name,
                        OF_A_CLIENT,
                        0,
                        0,
                        WindowsFiles.OPEN_EXISTING,
                        FILE_FLAG_OVERLAPPED | IDENTIFY_ONLY,
                        0);
            } while (handle == Win32.INVALID_HANDLE_VALUE
                    && win.error() == ERROR_PIPE_BUSY
                    && win.call("WaitNamedPipeW", name, BUSY_MILLIS) != 0);
            if (handle == Win32.INVALID_HANDLE_VALUE) {
                throw new SocketException(Win32.describe(win.error()));
            }
            return checked(new Handle(handle));
        }
    }

    private static PipeChannel checked(Handle pipe) throws IOException {
        try {
            Security.requireOurs(pipe, "the pipe");
            return new PipeChannel(pipe);
        } catch (IOException e) {
            pipe.close();
            throw e;
        }
    }

    @Override
    public boolean mayConnect(Path socket) {
        try (var _ = connect(socket)) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    @Override
    public Listener bind(Path socket, Optional<String> group) throws IOException {
        String descriptor = Security.privateDescriptor("", "GA");
        if (group.isPresent()) {
            descriptor += "(A;;0x" + Integer.toHexString(OF_A_CLIENT) + ";;;" + Security.sidOf(group.get()) + ")";
        }
        return new Server(socket, descriptor, group.orElse("Administrators"));
    }

    /** A pipe ends with its server. */
    @Override
    public void removeDead(Path socket) {}

    @Override
    public List<String> owners() throws IOException {
        return List.of(Security.nameOf(Security.ADMINISTRATORS), Security.nameOf(Security.ownSid()));
    }

    @Override
    public String howToAddGroup(String group) {
        return "net localgroup \"" + group + "\" /add";
    }

    /** Listens on a named pipe. It always holds an instance of the pipe, so that no other process can take its name. */
    private static final class Server implements Listener {
        private final Path socket;
        private final String descriptor;
        private final String group;
        private PipeChannel waiting; // under this
        private volatile boolean closed;

        Server(Path socket, String descriptor, String group) throws IOException {
            this.socket = socket;
            this.descriptor = descriptor;
            this.group = group;
            waiting = instance(FILE_FLAG_FIRST_PIPE_INSTANCE);
        }

        private PipeChannel instance(int flags) throws IOException {
            try (var win = new Win32()) {
                long pipe = win.callForHandle(
                        "CreateNamedPipeW",
                        name(socket),
                        PIPE_ACCESS_DUPLEX | FILE_FLAG_OVERLAPPED | flags,
                        PIPE_REJECT_REMOTE_CLIENTS,
                        PIPE_UNLIMITED_INSTANCES,
                        BUFFER_BYTES,
                        BUFFER_BYTES,
                        0,
                        Security.attributes(win, descriptor));
                if (pipe == Win32.INVALID_HANDLE_VALUE && win.error() == Win32.ERROR_ACCESS_DENIED) {
                    throw new IOException("another node answers on " + socket
                            + "; stop it first, or give this node another ark.node.admin-socket");
                }
                return new PipeChannel(Handle.of(pipe, win, "cannot create the pipe of " + socket));
            }
        }

        @Override
        public Connection accept() throws IOException {
            PipeChannel client = waiting();
            client.awaitClient();
            synchronized (this) {
                if (closed) {
                    throw new ClosedChannelException();
                }
                waiting = instance(0);
            }
            return client;
        }

        private synchronized PipeChannel waiting() {
            return waiting;
        }

        @Override
        public boolean isOpen() {
            return !closed;
        }

        @Override
        public String group() {
            return group;
        }

        @Override
        public synchronized void close() throws IOException {
            closed = true;
            waiting.close();
        }
    }
}

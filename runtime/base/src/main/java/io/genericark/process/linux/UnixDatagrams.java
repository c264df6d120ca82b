package io.genericark.process.linux;

import io.genericark.process.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/** Sends datagrams to Unix sockets, which the JDK cannot. Thread-safe; does not block. Source: unix(7). */
public final class UnixDatagrams {
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int MSG_NOSIGNAL = 0x4000;

    /** {@code sun_path} in {@code struct sockaddr_un}, after the family. */
    private static final int PATH_AT = 2;

    private static final int PATH_BYTES = 108;

    private UnixDatagrams() {}

    /**
     * Sends one datagram.
     *
     * @param address the path of the socket, or {@code @} and the name of an abstract one
     * @throws IOException when the socket does not take it now, or is not there
     */
    public static void send(String address, String text) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Libc.CALL_STATE);
            MemorySegment to = address(arena, address);
            MemorySegment datagram = arena.allocateFrom(text);
            int socket = (int) Calls.SOCKET.invokeExact(state, (int) AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
            if (socket < 0) {
                throw failed(address, state);
            }
            try {
                long sent = (long) Calls.SENDTO.invokeExact(
                        state,
                        socket,
                        datagram,
                        datagram.byteSize() - 1, // without the 0 at its end
                        MSG_DONTWAIT | MSG_NOSIGNAL,
                        to,
                        (int) to.byteSize());
                if (sent < 0) {
                    throw failed(address, state);
                }
            } finally {
                var _ = (int) Calls.CLOSE.invokeExact(state, socket);
            }
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("sendto", e);
        }
    }

    private static IOException failed(String address, MemorySegment state) {
        return new IOException("the socket " + address + " takes no datagram: errno " + Libc.errno(state));
    }

    /** A {@code struct sockaddr_un} that is as long as the name: an abstract one has no 0 at its end. */
    private static MemorySegment address(Arena arena, String name) throws IOException {
        byte[] path = name.getBytes(StandardCharsets.UTF_8);
        if (path.length == 0 || path.length >= PATH_BYTES || (path[0] != '/' && path[0] != '@')) {
            throw new IOException("'" + name + "' is not the address of a Unix socket");
        }
        if (path[0] == '@') {
            path[0] = 0;
        }
        MemorySegment address = arena.allocate(PATH_AT + (long) path.length, ValueLayout.JAVA_SHORT.byteAlignment());
        address.set(ValueLayout.JAVA_SHORT, 0, AF_UNIX);
        MemorySegment.copy(path, 0, address, ValueLayout.JAVA_BYTE, PATH_AT, path.length);
        return address;
    }

    /** Initialised only when needed, because it delays the start. */
    private static final class Calls {
        /** {@code int socket(int, int, int)}. */
        static final MethodHandle SOCKET = Libc.function(
                "socket",
                FunctionDescriptor.of(
                        ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

        /** {@code ssize_t sendto(int, const void *, size_t, int, const struct sockaddr *, socklen_t)}. */
        static final MethodHandle SENDTO = Libc.function(
                "sendto",
                FunctionDescriptor.of(
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_INT,
                        ValueLayout.ADDRESS,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_INT,
                        ValueLayout.ADDRESS,
                        ValueLayout.JAVA_INT));

        /** {@code int close(int)}. */
        static final MethodHandle CLOSE =
                Libc.function("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

        private Calls() {}
    }
}

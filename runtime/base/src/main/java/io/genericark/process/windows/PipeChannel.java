package io.genericark.process.windows;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.genericark.process.LocalSockets;
import io.genericark.process.SocketPeer;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * One end of a named pipe. It uses overlapped I/O, because a read of a synchronous handle would hold up a write, and could not be
 * interrupted. Thread-safe; blocks.
 */
final class PipeChannel extends AbstractInterruptibleChannel implements ByteChannel, LocalSockets.Connection {
    private static final int OVERLAPPED_BYTES = 32;
    private static final long OVERLAPPED_EVENT = 24;
    private static final int ERROR_NO_DATA = 232;
    private static final int ERROR_PIPE_NOT_CONNECTED = 233;
    private static final int ERROR_PIPE_CONNECTED = 535;
    private static final int ERROR_IO_PENDING = 997;

    /** A virtual thread that waited in native code would keep its carrier, and a node has few. */
    private static final Executor WAITERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("pipe").daemon().factory());

    private final Handle pipe;
    private volatile Optional<String> elevatedUser = Optional.empty();
    /** Keeps a close from coming between the check that this is open and the start of an operation, which it would not cancel. */
    private final Object starting = new Object();

    /** @param error 0 for success */
    private record Result(int error, int bytes) {}

    /** Starts an operation, and returns what its function does. */
    private interface Start {
        int with(MemorySegment overlapped);
    }

    PipeChannel(Handle pipe) {
        this.pipe = pipe;
    }

    /** Waits for a client. It also returns for one that has left again; the first read says so. */
    void awaitClient() throws IOException {
        int error = blocking(
                        (win, handle) -> await(win, overlapped -> win.call("ConnectNamedPipe", handle, overlapped)))
                .error();
        if (error != 0 && error != ERROR_PIPE_CONNECTED && error != ERROR_NO_DATA) {
            throw new IOException(Win32.describe(error));
        }
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        return blocking((win, handle) -> {
            var buffer = win.allocate(into.remaining());
            Result read =
                    await(win, overlapped -> win.call("ReadFile", handle, buffer, buffer.byteSize(), 0, overlapped));
            if (read.error() == Win32.ERROR_BROKEN_PIPE || read.error() == ERROR_PIPE_NOT_CONNECTED) {
                return -1;
            }
            into.put(buffer.asSlice(0, bytes(read)).toArray(JAVA_BYTE));
            return read.bytes();
        });
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return blocking((win, handle) -> {
            var buffer = win.allocate(from.remaining()).copyFrom(MemorySegment.ofBuffer(from));
            int written = bytes(
                    await(win, overlapped -> win.call("WriteFile", handle, buffer, buffer.byteSize(), 0, overlapped)));
            from.position(from.position() + written);
            return written;
        });
    }

    private static int bytes(Result result) throws IOException {
        if (result.error() != 0) {
            throw new IOException(Win32.describe(result.error()));
        }
        return result.bytes();
    }

    /** Returns only when the system has done with the operation's memory. */
    private Result await(Win32 win, Start start) throws IOException {
        try (var event = Handle.of(win.callForHandle("CreateEventW", 0, 1, 0, 0), win, "CreateEventW")) {
            var overlapped = win.allocate(OVERLAPPED_BYTES);
            overlapped.set(JAVA_LONG, OVERLAPPED_EVENT, event.value());
            synchronized (starting) {
                if (!isOpen()) {
                    throw new ClosedChannelException();
                }
                if (start.with(overlapped) == 0 && win.error() != ERROR_IO_PENDING) {
                    return new Result(win.error(), 0);
                }
            }
            var bytes = win.dword(0);
            boolean isDone = win.call("GetOverlappedResult", pipe.value(), overlapped, bytes, 1) != 0;
            return new Result(isDone ? 0 : win.error(), bytes.get(JAVA_INT, 0));
        }
    }

    private <T> T blocking(Handle.Use<T> operation) throws IOException {
        boolean completed = false;
        try {
            begin();
            T result = Thread.currentThread().isVirtual() ? onPlatformThread(operation) : pipe.use(operation);
            completed = isOpen();
            return result;
        } finally {
            end(completed);
        }
    }

    private <T> T onPlatformThread(Handle.Use<T> operation) throws IOException {
        var result = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return pipe.use(operation);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                WAITERS);
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e;
        }
    }

    /** Closes the pipe without {@code DisconnectNamedPipe}, which would discard what the other end has not read yet. */
    @Override
    protected void implCloseChannel() throws IOException {
        synchronized (starting) {
            var _ = pipe.use((win, handle) -> win.call("CancelIoEx", handle, 0)); // fails if nothing is pending
            pipe.close();
        }
    }

    @Override
    public ByteChannel channel() {
        return this;
    }

    @Override
    public String user() throws IOException {
        return blocking((win, handle) -> {
            Security.Client client = Security.client(win, handle);
            String name = Security.nameOf(client.sid());
            elevatedUser = Optional.of(name).filter(_ -> client.isAdministrator());
            return client.isAdministrator() ? Security.nameOf(Security.ADMINISTRATORS) : name;
        });
    }

    @Override
    public Optional<String> elevatedUser() {
        return elevatedUser;
    }

    @Override
    public Optional<SocketPeer> peer() {
        return Optional.empty();
    }
}

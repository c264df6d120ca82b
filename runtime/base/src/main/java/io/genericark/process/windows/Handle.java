package io.genericark.process.windows;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.nio.channels.ClosedChannelException;

/**
 * Owns a handle of the kernel. Windows gives a closed handle's number to the next object, so it is closed only after the last call that
 * uses it has returned. One that is never closed is closed by the garbage collector. Thread-safe.
 */
final class Handle implements AutoCloseable {
    private static final Cleaner CLEANER = Cleaner.create();

    private final long value;
    private final Cleaner.Cleanable closing;
    private int users;
    private boolean closed;

    /** A call with the handle's number. */
    interface Use<T> {
        T with(Win32 win, long handle) throws IOException;
    }

    Handle(long value) {
        this.value = value;
        closing = CLEANER.register(this, () -> close(value));
    }

    /** The result of the last call of {@code win}, which has failed if that is {@code NULL} or {@code INVALID_HANDLE_VALUE}. */
    static Handle of(long value, Win32 win, String what) throws IOException {
        if (value == 0 || value == Win32.INVALID_HANDLE_VALUE) {
            throw win.failure(what);
        }
        return new Handle(value);
    }

    /** The raw handle. Only an owner that keeps this object open meanwhile may use it. */
    long value() {
        return value;
    }

    <T> T use(Use<T> use) throws IOException {
        acquire();
        try (var win = new Win32()) {
            return use.with(win, value);
        } finally {
            release();
        }
    }

    private synchronized void acquire() throws ClosedChannelException {
        if (closed) {
            throw new ClosedChannelException();
        }
        users++;
    }

    private synchronized void release() {
        if (--users == 0 && closed) {
            closing.clean();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (users == 0) {
            closing.clean();
        }
    }

    static void close(long value) {
        try (var win = new Win32()) {
            var _ = win.call("CloseHandle", value); // fails only for a number that is no handle
        }
    }
}

package io.genericark.process.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.genericark.process.Libc;
import io.genericark.process.ProcessExits;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Watches for the exit of processes by pidfd_open(2) and poll(2). {@link ProcessHandle#onExit} would ask at intervals of up
 * to five seconds. Needs Linux 5.3.
 */
final class PidDescriptors<K> implements ProcessExits<K> {
    private static final long SYS_PIDFD_OPEN = 434;
    private static final int EFD_CLOEXEC = 0x80000;
    private static final int ESRCH = 3;
    private static final int EINTR = 4;
    private static final short POLLIN = 1;

    // struct pollfd { int fd; short events; short revents; }
    private static final long POLLFD_BYTES = 8;
    private static final long EVENTS = 4;
    private static final long REVENTS = 6;

    private static final MethodHandle SYSCALL = Libc.function(
            "syscall",
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    private static final MethodHandle POLL =
            Libc.function("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle EVENTFD =
            Libc.function("eventfd", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle EVENTFD_READ =
            Libc.function("eventfd_read", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS));
    private static final MethodHandle EVENTFD_WRITE =
            Libc.function("eventfd_write", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG));
    private static final MethodHandle CLOSE = Libc.function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private final Map<Integer, K> byDescriptor = new HashMap<>();
    private final int wakeUp;
    private boolean closed;

    private interface Call {
        long with(MemorySegment callState) throws Throwable;
    }

    PidDescriptors() throws IOException {
        wakeUp = require("eventfd", call(state -> (int) EVENTFD.invokeExact(state, 0, EFD_CLOEXEC)));
    }

    @Override
    public boolean watch(long pid, K key) throws IOException {
        int descriptor = call(state -> (long) SYSCALL.invokeExact(state, SYS_PIDFD_OPEN, pid, 0L));
        if (descriptor == -ESRCH) {
            return false;
        }
        byDescriptor.put(require("pidfd_open", descriptor), key);
        return true;
    }

    @Override
    public void forget(K key) {
        byDescriptor.keySet().stream()
                .filter(descriptor -> key.equals(byDescriptor.get(descriptor)))
                .toList()
                .forEach(this::close);
    }

    @Override
    public Set<K> await() throws IOException {
        Set<K> exited = new HashSet<>();
        try (Arena arena = Arena.ofConfined()) {
            for (int descriptor : poll(arena)) {
                K key = byDescriptor.get(descriptor);
                if (key == null) {
                    MemorySegment count = arena.allocate(JAVA_LONG);
                    require("eventfd_read", call(state -> (int) EVENTFD_READ.invokeExact(state, wakeUp, count)));
                } else {
                    exited.add(key);
                    close(descriptor);
                }
            }
        }
        return exited;
    }

    private List<Integer> poll(Arena arena) throws IOException {
        List<Integer> all = new ArrayList<>(byDescriptor.keySet());
        all.add(wakeUp);
        MemorySegment array = arena.allocate(POLLFD_BYTES * all.size(), JAVA_INT.byteAlignment());
        for (int i = 0; i < all.size(); i++) {
            array.set(JAVA_INT, i * POLLFD_BYTES, all.get(i));
            array.set(JAVA_SHORT, i * POLLFD_BYTES + EVENTS, POLLIN);
        }
        int result;
        do {
            result = call(state -> (int) POLL.invokeExact(state, array, (long) all.size(), -1));
        } while (result == -EINTR);
        List<Integer> ready = new ArrayList<>(require("poll", result));
        for (int i = 0; i < all.size(); i++) {
            if (array.get(JAVA_SHORT, i * POLLFD_BYTES + REVENTS) != 0) {
                ready.add(all.get(i));
            }
        }
        return ready;
    }

    @Override
    public synchronized void wake() {
        if (!closed) {
            call(state -> (int) EVENTFD_WRITE.invokeExact(state, wakeUp, 1L)); // cannot fail on an open eventfd
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            List.copyOf(byDescriptor.keySet()).forEach(this::close);
            close(wakeUp);
        }
    }

    private void close(int descriptor) {
        byDescriptor.remove(descriptor);
        call(state -> (int) CLOSE.invokeExact(state, descriptor)); // Linux releases it whatever it answers
    }

    /** The result, or the negated errno. */
    private static int call(Call call) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Libc.CALL_STATE);
            long result = call.with(state);
            return result < 0 ? -Libc.errno(state) : (int) result;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call the C library", e);
        }
    }

    private static int require(String function, int result) throws IOException {
        if (result < 0) {
            throw new IOException(function + " failed with errno " + -result);
        }
        return result;
    }
}

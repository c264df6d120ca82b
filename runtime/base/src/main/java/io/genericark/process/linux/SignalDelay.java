package io.genericark.process.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.genericark.process.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes processes slow to react to the signals that ask them to stop, and sees which of them SIGKILL ends. Unlike SIGSTOP, this lets them
 * work until such a signal comes, and SIGCONT does not undo it. Source: ptrace(2), "Signal-delivery-stop".
 *
 * <p>All calls must come from one platform thread, whose end sets the processes free. Each signal to them waits for the next {@link #poll}.
 */
public final class SignalDelay {
    private static final int PTRACE_CONT = 7;
    private static final int PTRACE_SEIZE = 0x4206;
    private static final int WNOHANG = 1;
    private static final int SIGKILL = 9;

    /** HUP, INT, QUIT, USR1, USR2, TERM and WINCH. */
    private static final Set<Integer> REQUESTS = Set.of(1, 2, 3, 10, 12, 15, 28);

    private static final MethodHandle PTRACE = Libc.function(
            "ptrace",
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    private static final MethodHandle WAITPID =
            Libc.function("waitpid", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));

    private final Set<Long> watched = new HashSet<>();
    private final Map<Long, Integer> held = new HashMap<>();
    private final Set<Long> asked = new HashSet<>();
    private final Set<Long> killed = new HashSet<>();
    private boolean isReleased;

    /** Returns false if the process has ended, or this user may not trace it. */
    public boolean tryWatching(long pid) {
        return ptrace(PTRACE_SEIZE, pid, 0) && watched.add(pid);
    }

    /** Notes what has happened since the last call, and passes other signals on. Does not block. */
    public void poll() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment callState = arena.allocate(Libc.CALL_STATE);
            MemorySegment status = arena.allocate(JAVA_INT);
            for (long pid : List.copyOf(watched)) {
                if ((int) WAITPID.invokeExact(callState, (int) pid, status, WNOHANG) > 0) {
                    note(pid, status.get(JAVA_INT, 0));
                }
            }
        } catch (RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("waitpid", e);
        }
    }

    /** @param status as in wait(2); above its two lowest bytes is an event of ptrace, which is no signal */
    private void note(long pid, int status) {
        int signal = status >> 16 == 0 ? status >> 8 : 0;
        if ((status & 0xff) != 0x7f) {
            watched.remove(pid);
            held.remove(pid);
            if ((status & 0x7f) == SIGKILL && !isReleased) {
                killed.add(pid);
            }
        } else if (REQUESTS.contains(signal) && !isReleased) {
            asked.add(pid);
            held.put(pid, signal);
        } else {
            var _ = ptrace(PTRACE_CONT, pid, signal); // fails only for a process that has just been killed
        }
    }

    /** Delivers the delayed signals, and delays no further ones. */
    public void release() {
        isReleased = true;
        held.forEach((pid, signal) -> ptrace(PTRACE_CONT, pid, signal));
        held.clear();
    }

    /** The processes whose signal was delayed. */
    public Set<Long> asked() {
        return Set.copyOf(asked);
    }

    /** The processes that SIGKILL has ended before the release. */
    public Set<Long> killed() {
        return Set.copyOf(killed);
    }

    private static boolean ptrace(int request, long pid, long data) {
        try (Arena arena = Arena.ofConfined()) {
            return (long) PTRACE.invokeExact(arena.allocate(Libc.CALL_STATE), request, (int) pid, 0L, data) == 0;
        } catch (RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("ptrace", e);
        }
    }
}

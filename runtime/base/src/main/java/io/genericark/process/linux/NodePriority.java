package io.genericark.process.linux;

import io.genericark.process.Libc;
import io.genericark.process.ProcessStat;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Puts the node process ahead of its kits and services for CPU time. As their equal it loses its lease when dozens of actions run at once,
 * as after a takeover. All threads are raised, because any of them can hold up a garbage collection. Thread-safe. Source: sched(7).
 */
public final class NodePriority {
    /** About 28 times the weight of an ordinary thread. Not real-time: a busy node must not stop the machine. */
    static final int NICE = -15;

    private static final int PRIO_PROCESS = 0;
    private static final Path SELF = Path.of("/proc/self");

    private static int raisedBy; // both under the class
    private static boolean isSessionRaised;

    private NodePriority() {}

    /** Returns false where that is not permitted, as for users other than root. */
    public static synchronized boolean raise() throws IOException {
        ProcessStat self = ProcessStat.of(SELF);
        long pid = ProcessHandle.current().pid();
        if (self.nice() <= NICE) {
            return true;
        }
        if (!renice((int) pid)) {
            return false;
        }
        raisedBy = self.nice() - NICE;
        Set<String> raised = new HashSet<>();
        for (List<String> threads = threads(); !raised.containsAll(threads); threads = threads()) {
            threads.stream().filter(raised::add).map(Integer::parseInt).forEach(NodePriority::renice);
        }
        // With autogroups, sessions compete as wholes, and each action has its own. A shared one, such as a terminal's,
        // is left alone.
        Path autogroup = SELF.resolve("autogroup");
        if (self.session() == pid && Files.exists(autogroup)) {
            Files.writeString(autogroup, Integer.toString(NICE));
            isSessionRaised = true;
        }
        return true;
    }

    /** Starts a child with the priority that this process began with, so that no kit or service inherits the node's. */
    public static Process startOrdinary(ProcessBuilder builder) throws IOException {
        lower(builder);
        return builder.start(); // without the lock: a start that hangs must not hold up the next one
    }

    private static synchronized void lower(ProcessBuilder builder) {
        if (raisedBy > 0) {
            List<String> command = new ArrayList<>(List.of("nice", "-n", Integer.toString(raisedBy)));
            if (isSessionRaised) {
                command.add("setsid"); // the child is no group leader, so it does not fork
            }
            command.addAll(builder.command());
            builder.command(command);
        }
    }

    private static List<String> threads() {
        return List.of(
                Objects.requireNonNull(SELF.resolve("task").toFile().list(), "/proc/self/task cannot be listed"));
    }

    /** Sets a thread's priority. Returns false if that fails, also because the thread has ended. */
    private static boolean renice(int thread) {
        try (Arena arena = Arena.ofConfined()) {
            return (int) Calls.SETPRIORITY.invokeExact(arena.allocate(Libc.CALL_STATE), PRIO_PROCESS, thread, NICE)
                    == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("setpriority", e);
        }
    }

    /** Initialised only when needed, because it delays the start. */
    private static final class Calls {
        /** {@code int setpriority(int, id_t, int)}. */
        static final MethodHandle SETPRIORITY = Libc.function(
                "setpriority",
                FunctionDescriptor.of(
                        ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

        private Calls() {}
    }
}

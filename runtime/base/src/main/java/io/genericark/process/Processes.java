package io.genericark.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Starts, lists and ends the processes of this machine. Thread-safe. Each start blocks, and may change the builder's command. */
public interface Processes {
    /** The implementation for this machine's operating system. */
    Processes CURRENT = Platform.CURRENT.processes();

    /** The command that runs a guard's JVM, for {@link #startGuard} and {@link #startOutside}. */
    List<String> guardCommand(List<String> java);

    /** Starts a guard: ahead of other processes, and out of reach of what is sent to the node's terminal. */
    Process startGuard(ProcessBuilder builder) throws IOException;

    /** Starts a guard from a kit-host: outside the groups that the guard is going to kill. */
    Process startOutside(ProcessBuilder builder) throws IOException;

    /** Starts a kit-host with ordinary priority, in the groups of these marks, the outermost first. */
    Process startHost(ProcessBuilder builder, List<ProcessMarker> marks) throws IOException;

    /**
     * Starts a program as the leader of a group that {@link Signals#group} reaches, in the groups of these marks.
     *
     * @param marks the outermost first; empty to stay in the groups of this process
     */
    Process startLeader(ProcessBuilder builder, List<ProcessMarker> marks) throws IOException;

    /** A command with which a plain start does what {@link #startLeader} does, as far as a command can: on Windows it is the given one. */
    List<String> leaderCommand(List<String> command, List<ProcessMarker> marks);

    /** Whether a program with these variables can be started in the groups of its marks. */
    boolean canGroup(Set<String> variables);

    /** Whether a process of {@link #startLeader} is in its groups yet. */
    boolean hasEnteredGroups(Process process);

    /** What the guard starts for a release. */
    enum Releaser {
        /** A command, which may have only half a second. */
        STEP,
        /** A JVM that computes for seconds on all cores. */
        KIT_HOST
    }

    /** Starts a leader that is urgent, but cannot keep the guard from resetting the machine on time. */
    Process startReleaser(ProcessBuilder builder, Releaser kind) throws IOException;

    /** Starts a helper with low priority. */
    Process startInBackground(ProcessBuilder builder) throws IOException;

    /** Puts this process ahead of kits and services. Returns false where that is not permitted. */
    boolean raisePriority() throws IOException;

    /** Whether this process has real-time priority. */
    boolean isRealtime();

    /** A command that does nothing, and succeeds. */
    List<String> idleCommand();

    /** Whether a start would find a program, with this working directory and this {@code PATH}. */
    boolean isInstalled(String program, Path directory, String path);

    /** Fails as a start would if these arguments and variables cannot be passed to the program, as with a batch file. Starts nothing. */
    void requirePassable(List<String> argv, Map<String, String> variables) throws IOException;

    /** @throws IllegalArgumentException if this system has no such signal */
    Signals.Delivery signal(int pid, Signals.Signal signal);

    /** Sends a signal to all processes of the group that a process leads. */
    Signals.Delivery signalGroup(int leader, Signals.Signal signal);

    /** See {@link ProcessTable#all}. */
    List<ProcessTable.Entry> all();

    /** See {@link ProcessTable#read}. */
    Optional<ProcessTable.Entry> read(long pid);

    /** For each thread of a process, the nanoseconds that it has waited for a CPU; empty where the system does not tell. See {@link CpuWaits}. */
    Map<String, Long> cpuWaits(long pid);

    <K> ProcessExits<K> exits() throws IOException;

    /** Paths to the files of a directory to which processes with this mark may still write their output. */
    List<Path> openOutputs(Path directory, ProcessMarker mark);
}

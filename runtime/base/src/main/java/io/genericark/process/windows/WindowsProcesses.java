package io.genericark.process.windows;

import io.genericark.process.JavaOptions;
import io.genericark.process.ProcessExits;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessTable;
import io.genericark.process.Processes;
import io.genericark.process.Signals;
import java.io.File;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Processes in jobs. Windows has no signals: TERM and KILL both end a process at once, and the others do not exist. */
final class WindowsProcesses implements Processes {
    private static final int NORMAL_PRIORITY_CLASS = 0x20;
    private static final int HIGH_PRIORITY_CLASS = 0x80;
    private static final int BELOW_NORMAL_PRIORITY_CLASS = 0x4000;
    private static final int PROCESS_TERMINATE = 1;
    /** The flags that give a process a console of its own, which Ctrl-C and a closed window do not reach. */
    private static final int DETACHED = ProcessStart.CREATE_NO_WINDOW | ProcessStart.CREATE_NEW_PROCESS_GROUP;

    /** The job that stands for a process group, as long as its leader runs. */
    private static final Map<Long, Job> GROUPS = new ConcurrentHashMap<>();

    @Override
    public List<String> guardCommand(List<String> java) {
        return java;
    }

    @Override
    public Process startGuard(ProcessBuilder builder) throws IOException {
        return ProcessStart.start(builder, DETACHED | HIGH_PRIORITY_CLASS, List.of());
    }

    @Override
    public Process startOutside(ProcessBuilder builder) throws IOException {
        return ProcessStart.start(
                builder, DETACHED | HIGH_PRIORITY_CLASS | ProcessStart.CREATE_BREAKAWAY_FROM_JOB, List.of());
    }

    /** Starts a kit-host in the node's job itself: the jobs of resources are inside that one, whichever kit-host has made them. */
    @Override
    public Process startHost(ProcessBuilder builder, List<ProcessMarker> marks) throws IOException {
        return ProcessStart.start(
                builder, DETACHED | NORMAL_PRIORITY_CLASS, Jobs.OF_THIS_PROCESS.make(marks.subList(0, 1)));
    }

    /**
     * Starts the leader of a group. It shares this process's console, so that no {@code conhost.exe} counts as a process of
     * its resource.
     */
    @Override
    public Process startLeader(ProcessBuilder builder, List<ProcessMarker> marks) throws IOException {
        JavaOptions.show(builder.environment());
        List<Job> jobs = new ArrayList<>(Jobs.OF_THIS_PROCESS.make(marks));
        if (!jobs.isEmpty()) {
            jobs.removeFirst(); // it inherits the node's job
        }
        Job group = Job.unnamed();
        jobs.add(group);
        try {
            Process leader = ProcessStart.start(builder, ProcessStart.CREATE_NEW_PROCESS_GROUP, jobs);
            GROUPS.put(leader.pid(), group);
            var _ = leader.onExit().thenRun(() -> {
                GROUPS.remove(leader.pid(), group);
                group.close();
            });
            return leader;
        } catch (IOException e) {
            group.close();
            throw e;
        }
    }

    @Override
    public Process startReleaser(ProcessBuilder builder, Releaser kind) throws IOException {
        return startLeader(builder, List.of());
    }

    @Override
    public List<String> leaderCommand(List<String> command, List<ProcessMarker> marks) {
        return new ArrayList<>(command);
    }

    @Override
    public boolean canGroup(Set<String> variables) {
        return true;
    }

    @Override
    public boolean hasEnteredGroups(Process process) {
        return true;
    }

    @Override
    public Process startInBackground(ProcessBuilder builder) throws IOException {
        return ProcessStart.start(builder, DETACHED | BELOW_NORMAL_PRIORITY_CLASS, List.of());
    }

    /** Puts this process into the high priority class, which its children do not inherit. */
    @Override
    public boolean raisePriority() throws IOException {
        try (var win = new Win32()) {
            win.require("SetPriorityClass", Win32.CURRENT_PROCESS, HIGH_PRIORITY_CLASS);
            return true;
        }
    }

    @Override
    public boolean isRealtime() {
        return false;
    }

    @Override
    public List<String> idleCommand() {
        return List.of(Windows.systemDirectory().resolve("cmd.exe").toString(), "/d", "/c", "exit");
    }

    @Override
    public boolean isInstalled(String program, Path directory, String path) {
        return ProcessStart.find(program, directory, path).isPresent();
    }

    @Override
    public Signals.Delivery signal(int pid, Signals.Signal signal) {
        requireDeadly(signal);
        try (var win = new Win32()) {
            long process = win.callForHandle("OpenProcess", PROCESS_TERMINATE, 0, pid);
            if (process == 0) {
                return win.error() == Win32.ERROR_ACCESS_DENIED
                        ? Signals.Delivery.NOT_PERMITTED
                        : Signals.Delivery.NOBODY;
            }
            boolean isSent = win.call("TerminateProcess", process, WindowsProcess.KILLED) != 0;
            Handle.close(process);
            return isSent
                    ? Signals.Delivery.SENT
                    : Signals.Delivery.NOBODY; // with this handle, it fails only after the end
        }
    }

    @Override
    public Signals.Delivery signalGroup(int leader, Signals.Signal signal) {
        requireDeadly(signal);
        Job group = GROUPS.get((long) leader);
        try {
            if (group == null) {
                return Signals.Delivery.NOBODY;
            }
            group.terminate();
            return Signals.Delivery.SENT;
        } catch (ClosedChannelException ended) {
            return Signals.Delivery.NOBODY;
        } catch (IOException e) {
            return Signals.Delivery.NOT_PERMITTED;
        }
    }

    private static void requireDeadly(Signals.Signal signal) {
        if (signal != Signals.Signal.TERM && signal != Signals.Signal.KILL) {
            throw new IllegalArgumentException(
                    "Windows has no signal " + signal + "; TERM and KILL end a process at once");
        }
    }

    @Override
    public List<ProcessTable.Entry> all() {
        return ProcessHandle.allProcesses().map(WindowsProcesses::entry).toList();
    }

    @Override
    public Optional<ProcessTable.Entry> read(long pid) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).map(WindowsProcesses::entry);
    }

    /** Windows tells neither a number for the user nor the arguments. */
    private static ProcessTable.Entry entry(ProcessHandle process) {
        String program = process.info().command().orElse("");
        return new ProcessTable.Entry(process.pid(), program.substring(program.lastIndexOf('\\') + 1), -1, program);
    }

    @Override
    public <K> ProcessExits<K> exits() {
        return new WaitedExits<>();
    }

    @Override
    public Map<String, Long> cpuWaits(long pid) {
        return Map.of();
    }

    /** Returns all files of the directory, because Windows does not tell which are open. */
    @Override
    public List<Path> openOutputs(Path directory, ProcessMarker mark) {
        File[] files = directory.toFile().listFiles();
        return files == null
                ? List.of()
                : Arrays.stream(files).map(File::toPath).toList();
    }

    @Override
    public void requirePassable(List<String> argv, Map<String, String> variables) throws IOException {
        var _ = CommandLines.of(argv, variables);
    }
}

package io.genericark.process.linux;

import io.genericark.process.Account;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessExits;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessTable;
import io.genericark.process.Processes;
import io.genericark.process.Signals;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sessions, control groups and signals. */
final class LinuxProcesses implements Processes {
    /** Protects from the kernel's OOM killer and gives real-time priority, where that is permitted. */
    private static final String GUARD_WRAPPER = """
            trap '' TERM INT HUP
            { echo -1000 >/proc/self/oom_score_adj; } 2>/dev/null
            if chrt -f 10 true 2>/dev/null; then exec chrt -f 10 "$@"; fi
            exec "$@"
            """;

    /** Leaves real-time priority for the node's own, so that the node keeps its vote meanwhile. */
    private static final String NODE_PRIORITY_WRAPPER = """
            { echo "$0" >/proc/self/autogroup; } 2>/dev/null
            exec nice -n "$0" chrt --other 0 "$@"
            """;

    // of /proc/PID/stat, counted after the program's name
    private static final int SESSION_FIELD = 3;
    private static final int SCHEDULING_POLICY_FIELD = 38;

    /** Wraps the guard's command in a session of its own, so that signals to the node's process group do not reach it. */
    @Override
    public List<String> guardCommand(List<String> java) {
        return joined(List.of("setsid", "sh", "-c", GUARD_WRAPPER, "ark-guard"), java);
    }

    private static List<String> joined(List<String> prefix, List<String> command) {
        List<String> all = new ArrayList<>(prefix);
        all.addAll(command);
        return all;
    }

    @Override
    public Process startGuard(ProcessBuilder builder) throws IOException {
        return builder.start();
    }

    @Override
    public Process startOutside(ProcessBuilder builder) throws IOException {
        return builder.command(ControlGroups.outside(builder.command())).start();
    }

    @Override
    public Process startHost(ProcessBuilder builder, List<ProcessMarker> marks) throws IOException {
        return NodePriority.startOrdinary(builder.command(entering(marks, builder.command())));
    }

    /** The child is no group leader, so {@code setsid} does not fork: one id for process, group and session. */
    @Override
    public Process startLeader(ProcessBuilder builder, List<ProcessMarker> marks) throws IOException {
        Account.addOwnLoginVariables(builder.environment());
        return builder.command(leaderCommand(builder.command(), marks)).start();
    }

    /** A real-time thread is never preempted by one of the same priority, so a step in a busy loop would stop the guard. */
    @Override
    public Process startReleaser(ProcessBuilder builder, Releaser kind) throws IOException {
        if (isRealtime()) {
            List<String> below = switch (kind) {
                case STEP -> List.of("chrt", "--rr", "9");
                case KIT_HOST -> List.of("sh", "-c", NODE_PRIORITY_WRAPPER, Integer.toString(NodePriority.NICE));
            };
            builder.command(joined(below, builder.command()));
        }
        return startLeader(builder, List.of());
    }

    @Override
    public List<String> leaderCommand(List<String> command, List<ProcessMarker> marks) {
        return entering(marks, joined(List.of("setsid"), command));
    }

    private static List<String> entering(List<ProcessMarker> marks, List<String> command) {
        Optional<Path> group = marks.isEmpty() ? Optional.empty() : ControlGroups.make(marks);
        return group.isPresent() ? ControlGroups.entering(group.get(), command) : command;
    }

    /** The shell that enters a group would drop other names, such as {@code http.port}. */
    @Override
    public boolean canGroup(Set<String> variables) {
        return variables.stream().allMatch(name -> Shell.NAME.matcher(name).matches());
    }

    /** Whether the process leads a session, which it starts only after it has entered its control group. */
    @Override
    public boolean hasEnteredGroups(Process process) {
        String pid = Long.toString(process.pid());
        try {
            return statField(pid, SESSION_FIELD).equals(pid);
        } catch (IOException ended) {
            return false;
        }
    }

    private static String statField(String process, int field) throws IOException {
        String stat = Files.readString(Path.of("/proc", process, "stat"), StandardCharsets.ISO_8859_1);
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[field];
    }

    @Override
    public Process startInBackground(ProcessBuilder builder) throws IOException {
        return NodePriority.startOrdinary(builder.command(joined(List.of("nice", "-n", "10"), builder.command())));
    }

    @Override
    public boolean raisePriority() throws IOException {
        return NodePriority.raise();
    }

    @Override
    public boolean isRealtime() {
        try {
            return !statField("self", SCHEDULING_POLICY_FIELD).equals("0");
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public List<String> idleCommand() {
        return List.of("true");
    }

    @Override
    public boolean isInstalled(String program, Path directory, String path) {
        return (program.contains("/") ? Stream.of("") : Arrays.stream(path.split(":", -1)))
                .map(entry -> directory.resolve(entry).resolve(program))
                .anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }

    @Override
    public Signals.Delivery signal(int pid, Signals.Signal signal) {
        return Signals.kill(pid, signal);
    }

    @Override
    public Signals.Delivery signalGroup(int leader, Signals.Signal signal) {
        return Signals.kill(-leader, signal);
    }

    @Override
    public List<ProcessTable.Entry> all() {
        return ProcessTable.allInProc();
    }

    @Override
    public Optional<ProcessTable.Entry> read(long pid) {
        return ProcessTable.readFromProc(pid);
    }

    @Override
    public <K> ProcessExits<K> exits() throws IOException {
        return new PidDescriptors<>();
    }

    /** The second field of {@code schedstat}. Source: Documentation/scheduler/sched-stats.rst of the kernel. */
    @Override
    public Map<String, Long> cpuWaits(long pid) {
        Path tasks = Path.of("/proc", Long.toString(pid), "task");
        Map<String, Long> waits = new HashMap<>();
        for (String thread : Objects.requireNonNullElse(tasks.toFile().list(), new String[0])) {
            try {
                waits.put(
                        thread,
                        Long.valueOf(Files.readString(tasks.resolve(thread, "schedstat"))
                                .split(" ", -1)[1]));
            } catch (IOException _) {
                // the thread has ended, or the kernel keeps no such statistics
            }
        }
        return waits;
    }

    /** A link in {@code /proc} leads to the file even when it was renamed or deleted. */
    @Override
    public List<Path> openOutputs(Path directory, ProcessMarker mark) {
        return MarkedProcesses.carrying(Set.of(mark)).stream()
                .flatMap(pid -> Stream.of("1", "2").map(number -> Path.of("/proc", Long.toString(pid), "fd", number)))
                .filter(link -> leadsInto(link, directory))
                .toList();
    }

    private static boolean leadsInto(Path link, Path directory) {
        try {
            return Files.readSymbolicLink(link).startsWith(directory);
        } catch (IOException endedOrOfAnotherUser) {
            return false;
        }
    }

    /** Initialised only when needed, because it delays the guard's start. */
    private static final class Shell {
        static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

        private Shell() {}
    }

    @Override
    public void requirePassable(List<String> argv, Map<String, String> variables) {}
}

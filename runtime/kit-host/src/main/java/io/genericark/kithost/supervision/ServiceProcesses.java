package io.genericark.kithost.supervision;

import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessStat;
import io.genericark.process.ProcessTable;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The processes of one resource on this node. Reads the process table. */
public record ServiceProcesses(Set<ProcessMarker> marks) {

    /** These pass SIGTERM on to their command, and su and runuser kill it two seconds later. Source: util-linux, su-common.c. */
    private static final Set<String> LOGIN_PROGRAMS = Set.of("su", "runuser", "sudo");

    private static final Pattern SHELL =
            Pattern.compile(".*/(sh|ash|bash|dash|ksh|ksh93|mksh|zsh|busybox)( \\(deleted\\))?");

    public static ServiceProcesses of(String tag) {
        return new ServiceProcesses(MarkedContext.onThisNode(new ProcessMarker("ARK_TAG", tag)));
    }

    /** Cheap while the control group has a process. */
    boolean exist() {
        return !MarkedProcesses.members(marks).isEmpty();
    }

    public List<Long> all() {
        return MarkedProcesses.carrying(marks);
    }

    /** Those whose parent is not among them. */
    public List<Long> main() {
        return MarkedProcesses.roots(marks);
    }

    /** The parent of each. Cheap while the control group has a process. */
    Map<Long, Long> parents() {
        Map<Long, Long> parents = new HashMap<>();
        MarkedProcesses.members(marks)
                .forEach(pid -> ProcessStat.read(pid).ifPresent(stat -> parents.put(pid, stat.parent())));
        return parents;
    }

    /** Whether a shell is its program, as for a script. */
    static boolean isShell(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().command())
                .filter(SHELL.asMatchPredicate())
                .isPresent();
    }

    /** Those of these processes that still run, and what they have started. */
    static Set<ProcessHandle> withDescendants(Collection<ProcessHandle> known) {
        return known.stream()
                .filter(ProcessHandle::isAlive)
                .flatMap(process -> process.parent().filter(known::contains).isPresent()
                        ? Stream.of(process)
                        : Stream.concat(Stream.of(process), process.descendants()))
                .collect(Collectors.toSet());
    }

    static List<SignalOrder.Member> describe(List<Long> pids) {
        var readers = ProcessTable.pipeReaders(pids);
        return pids.stream()
                .map(pid -> new SignalOrder.Member(
                        pid,
                        parent(pid).orElse(0L),
                        ProcessTable.catchesSigterm(pid),
                        isLogin(pid),
                        readers.contains(pid) && !isFedByItsDescendants(pid, pids)))
                .toList();
    }

    private static boolean isFedByItsDescendants(long pid, List<Long> all) {
        var others = all.stream()
                .filter(other -> ancestors(other).noneMatch(ancestor -> ancestor == pid))
                .toList();
        return !ProcessTable.pipeReaders(others).contains(pid);
    }

    private static Stream<Long> ancestors(long pid) {
        return Stream.iterate(parent(pid), Optional::isPresent, known -> known.flatMap(ServiceProcesses::parent))
                .map(Optional::orElseThrow);
    }

    private static Optional<Long> parent(long pid) {
        return ProcessHandle.of(pid).flatMap(ProcessHandle::parent).map(ProcessHandle::pid);
    }

    /** Whether it is a program that runs a command as another user, and stays its parent. */
    public static boolean isLogin(long pid) {
        return ProcessTable.read(pid)
                .filter(entry -> LOGIN_PROGRAMS.contains(entry.name()))
                .isPresent();
    }

    /** For messages, as in {@code nginx (4711)}. */
    public static List<String> names(List<Long> pids) {
        return pids.stream().map(ServiceProcesses::name).toList();
    }

    public static String name(long pid) {
        return ProcessTable.read(pid).map(ProcessTable.Entry::name).orElse("process") + " (" + pid + ")";
    }
}

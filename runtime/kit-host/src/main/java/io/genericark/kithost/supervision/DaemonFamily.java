package io.genericark.kithost.supervision;

import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kithost.supervision.Succession.Exit;
import io.genericark.kithost.supervision.Succession.Root;
import io.genericark.kithost.supervision.Succession.Stage;
import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.Platform;
import io.genericark.process.ProcessActivity;
import io.genericark.process.ProcessStat;
import io.genericark.process.ProcessTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the main processes of a daemon from its start to its stop, by the {@link Succession}. Windows shows too little for that. For one action
 * at a time; reads the process table.
 */
final class DaemonFamily {
    private final ServiceProcesses processes;
    private @Nullable Succession succession;
    private long startedNanos;

    DaemonFamily(ServiceProcesses processes) {
        this.processes = processes;
    }

    void forget() {
        succession = null;
    }

    /** The kit's own recover has returned. */
    void afterRepair() {
        if (succession != null) {
            Map<Long, Long> parents = processes.parents();
            succession = succession.afterRepair(roots(parents), parents);
            startedNanos = Boottime.nanos();
        }
    }

    /**
     * Reads the processes. The first reading takes the roots for the main processes.
     *
     * @param longestStart for this long after that reading, a launcher may exit
     */
    void update(Duration longestStart) {
        if (Platform.isWindows()) {
            return;
        }
        Map<Long, Long> parents = processes.parents();
        List<Root> roots = roots(parents);
        if (succession == null || (succession.main().isEmpty() && !succession.hasCrashed())) {
            succession = Succession.of(roots, parents);
            startedNanos = Boottime.nanos();
        } else {
            boolean isStarting = ProcessStop.millisSince(startedNanos) < longestStart.toMillis();
            succession = succession.next(roots, parents, isStarting ? Stage.STARTING : Stage.RUNNING);
        }
    }

    /** The main processes at the last reading, and the last one that had exited. */
    List<Long> lastMain() {
        return succession == null
                ? List.of()
                : Stream.concat(succession.main().stream(), exit().map(Exit::process).stream())
                        .map(Root::pid)
                        .toList();
    }

    boolean hasCrashed() {
        return succession != null && succession.hasCrashed();
    }

    /** The last exit of a main process that was no clear handover. */
    Optional<Exit> exit() {
        return succession == null ? Optional.empty() : succession.exit();
    }

    /** Without the readers of a pipe, such as a logger. */
    private static List<Root> roots(Map<Long, Long> parents) {
        List<Long> roots = parents.keySet().stream()
                .filter(pid -> !parents.containsKey(parents.get(pid)))
                .filter(pid -> MarkedProcesses.valueOf(pid, "ARK_ACTION")
                        .filter(KitAction.READING_WORDS::contains)
                        .isEmpty())
                .sorted()
                .toList();
        Set<Long> readers = roots.size() > 1 ? ProcessTable.pipeReaders(roots) : Set.of();
        return roots.stream()
                .filter(pid -> !readers.contains(pid))
                .flatMap(pid -> ProcessTable.read(pid).stream())
                .map(entry -> new Root(
                        entry.pid(),
                        ProcessStat.read(entry.pid()).map(ProcessStat::session).orElse(0L),
                        entry.name(),
                        entry.command(),
                        ServiceProcesses.isShell(entry.pid()) || ServiceProcesses.isLogin(entry.pid()),
                        isMaster(entry, parents),
                        ProcessActivity.isListening(entry.pid())))
                .toList();
    }

    private static boolean isMaster(ProcessTable.Entry root, Map<Long, Long> parents) {
        return parents.entrySet().stream()
                .filter(each -> each.getValue() == root.pid())
                .flatMap(each -> ProcessTable.read(each.getKey()).stream())
                .anyMatch(child -> child.name().equals(root.name()));
    }
}

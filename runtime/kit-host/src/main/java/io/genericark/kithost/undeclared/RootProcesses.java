package io.genericark.kithost.undeclared;

import io.genericark.process.MarkedProcesses;
import io.genericark.process.Platform;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The main processes of a resource: those that a start has left, without their children. A child that outlives them, such as the job of a
 * scheduler, is an orphan and does not stand for the service. Not thread-safe; blocks on the process table.
 */
final class RootProcesses {
    private static final int MOST_PROCESSES = 16;

    private final Set<ProcessMarker> marks;
    private List<ProcessHandle> known = List.of();
    private Set<String> programs = Set.of();
    private Instant lastSeen = Instant.MIN;
    private List<ProcessHandle> orphans = List.of();

    RootProcesses(Set<ProcessMarker> marks) {
        this.marks = marks;
    }

    /** Those of the last search. */
    List<ProcessHandle> known() {
        return known;
    }

    /** Takes the processes that it finds now for the main ones, and returns whether there are any. */
    boolean search() {
        known = handles(MarkedProcesses.roots(marks))
                .filter(process -> !orphans.contains(process))
                .limit(MOST_PROCESSES)
                .toList();
        programs = known.stream()
                .flatMap(process -> process.info().command().stream())
                .collect(Collectors.toSet());
        lastSeen = Instant.now();
        return !known.isEmpty();
    }

    /** Looks for the main processes of a service that has been healthy, and returns whether there are any. Searches only when they have ended. */
    boolean follow() {
        if (known.stream().anyMatch(RootProcesses::isAlive)) {
            lastSeen = Instant.now();
            return true;
        }
        if (!known.isEmpty() && !Platform.isWindows()) {
            List<ProcessHandle> left = handles(MarkedProcesses.members(marks)).toList();
            if (left.stream().noneMatch(this::carriesOn)) {
                orphans = left;
            }
        }
        return search();
    }

    /** A server whose launcher has ended still listens, and one that has replaced itself is a newer process of the same program. */
    private boolean carriesOn(ProcessHandle process) {
        ProcessHandle.Info info = process.info();
        Optional<Instant> started = info.startInstant().map(at -> at.plusSeconds(1)); // the boot time is rounded down
        return (info.command().filter(programs::contains).isPresent()
                        && started.filter(lastSeen::isBefore).isPresent())
                || ProcessTable.isListening(process.pid());
    }

    boolean hasOrphans() {
        return orphans.stream().anyMatch(RootProcesses::isAlive);
    }

    private static Stream<ProcessHandle> handles(List<Long> pids) {
        return pids.stream().flatMap(pid -> ProcessHandle.of(pid).stream());
    }

    /** The handle notices a process id that was used again, and the table a zombie. */
    static boolean isAlive(ProcessHandle process) {
        return process.isAlive() && ProcessTable.read(process.pid()).isPresent();
    }
}

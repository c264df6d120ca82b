package io.genericark.process.linux;

import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses.Killed;
import io.genericark.process.NewProcesses;
import io.genericark.process.ProcessGroups;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Marked processes, by their control groups and their environments. */
final class LinuxGroups implements ProcessGroups {
    private static final long BETWEEN_SCANS_NANOS = 2_000_000;
    private static final long UNDECIDED_AT_MOST_NANOS = 1_000_000_000;

    @Override
    public List<Long> find(ProcessMarker mark) {
        MarkScan.Result scan = decided(Set.of(mark));
        return Stream.concat(scan.found().stream(), scan.undecided().stream()).toList();
    }

    @Override
    public List<Long> carrying(Set<ProcessMarker> marks) {
        return List.copyOf(decided(marks).found());
    }

    @Override
    public List<Long> members(Set<ProcessMarker> marks) {
        List<Long> grouped = ControlGroups.processes(marks);
        return grouped.isEmpty() ? carrying(marks) : grouped;
    }

    @Override
    public Optional<String> valueOf(long pid, String name) {
        try {
            return ProcessMarker.in(Files.readAllBytes(Path.of("/proc", Long.toString(pid), "environ")), name)
                    .map(ProcessMarker::value);
        } catch (IOException endedOrOfAnotherUser) {
            return Optional.empty();
        }
    }

    @Override
    public void hold(ProcessMarker node) {}

    @Override
    public void actionEnded(ProcessMarker run) {}

    @Override
    public Set<String> values(String name) {
        boolean allAreInGroups = ControlGroups.areUsable();
        return ProcessHandle.allProcesses()
                .flatMap(process -> mark(Path.of("/proc", Long.toString(process.pid())), name, allAreInGroups).stream())
                .map(ProcessMarker::value)
                .collect(Collectors.toSet());
    }

    private static Optional<ProcessMarker> mark(Path process, String name, boolean allAreInGroups) {
        try {
            String group = ControlGroupMount.group(Files.readString(process.resolve("cgroup")))
                    .orElse("");
            Optional<ProcessMarker> mark = ProcessMarker.ofGroup(group, name);
            return mark.isPresent() || (allAreInGroups && !group.contains("/" + name + "="))
                    ? mark
                    : ProcessMarker.in(Files.readAllBytes(process.resolve("environ")), name);
        } catch (IOException endedOrOfAnotherUser) {
            return Optional.empty();
        }
    }

    private static MarkScan.Result decided(Set<ProcessMarker> marks) {
        long end = Boottime.nanos() + UNDECIDED_AT_MOST_NANOS;
        MarkScan.Result scan = MarkScan.of(marks);
        while (!scan.undecided().isEmpty() && Boottime.nanos() < end) {
            pause();
            scan = MarkScan.of(marks);
        }
        return scan;
    }

    @Override
    public Killed killAll(Set<ProcessMarker> marks, NewProcesses candidates, Duration within) {
        long deadline = Boottime.nanos() + within.toNanos();
        Set<Long> signalled = new HashSet<>();
        // before their parents die, which is all that shows whose they are
        List<Long> logins = candidates.equals(NewProcesses.ALL) ? LoginScopes.waitingChildren(marks) : List.of();
        while (true) {
            signalled.addAll(ControlGroups.kill(marks));
            MarkScan.Result scan = MarkScan.of(marks, candidates);
            List<Long> found = LoginScopes.withTheirSessions(
                    Stream.concat(logins.stream(), scan.found().stream()).toList());
            found.forEach(pid -> {
                Signals.process(pid, Signals.Signal.KILL);
                ExitPriority.raise(pid);
            });
            signalled.addAll(found);
            logins = LoginScopes.inSessions(found);
            List<Long> left = new ArrayList<>(found);
            left.addAll(scan.undecided());
            if (left.isEmpty() || Boottime.nanos() >= deadline) {
                ControlGroups.removeEmpty(marks);
                left.forEach(signalled::remove);
                return new Killed(signalled.size(), left);
            }
            pause();
        }
    }

    /** Pauses between two scans, also on an interrupted thread, which stays interrupted. */
    private static void pause() {
        boolean interrupted = Thread.interrupted();
        LockSupport.parkNanos(BETWEEN_SCANS_NANOS);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.genericark.kithost.supervision;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Looks for processes with the command line of a daemon. Without one, a check that passes after a crash is only stale, as that of a pid
 * file is. Reads the process table.
 *
 * @param commands those of the daemon's main processes; empty if ark has not seen them
 */
record Lookalikes(Set<String> commands) {
    static final Lookalikes UNKNOWN = new Lookalikes(Set.of());

    static Lookalikes of(List<Long> pids) {
        return new Lookalikes(pids.stream()
                .flatMap(pid -> ProcessHandle.of(pid).flatMap(Lookalikes::command).stream())
                .collect(Collectors.toSet()));
    }

    /** Whether a process on this machine may be a copy. */
    boolean mayExist() {
        return commands.isEmpty()
                || ProcessHandle.allProcesses()
                        .anyMatch(process ->
                                command(process).filter(commands::contains).isPresent());
    }

    /** Without directories, because an operator may start it from another one. */
    private static Optional<String> command(ProcessHandle process) {
        return process.info().commandLine().map(line -> line.replaceAll("(?<!\\S)\\S*/", ""));
    }
}

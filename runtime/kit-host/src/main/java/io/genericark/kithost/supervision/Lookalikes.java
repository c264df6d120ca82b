package io.genericark.kithost.supervision;

import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Looks for processes that may be a copy of a daemon: those with its command line, and those with its name that something else than ark has
 * started since the daemon last served. Without one, a check that passes after a crash is only stale, as that of a pid file is. Reads the
 * process table.
 *
 * @param commands those of the daemon's main processes; empty if ark has not seen them
 * @param names the kernel's names for them
 */
record Lookalikes(Set<String> commands, Set<String> names, Instant servedAt) {
    static final Lookalikes UNKNOWN = new Lookalikes(Set.of(), Set.of(), Instant.EPOCH);

    static Lookalikes of(List<Long> pids) {
        return new Lookalikes(
                pids.stream()
                        .flatMap(pid -> ProcessHandle.of(pid).flatMap(Lookalikes::command).stream())
                        .collect(Collectors.toSet()),
                pids.stream().flatMap(pid -> name(pid).stream()).collect(Collectors.toSet()),
                Instant.now());
    }

    Lookalikes servingNow() {
        return new Lookalikes(commands, names, Instant.now());
    }

    /** Whether a process on this machine may be a copy. */
    boolean mayExist() {
        return commands.isEmpty()
                || ProcessHandle.allProcesses()
                        .anyMatch(process ->
                                command(process).filter(commands::contains).isPresent() || isNewNamesake(process));
    }

    private boolean isNewNamesake(ProcessHandle process) {
        Instant since = servedAt.minusSeconds(1); // the boot time is rounded down
        return process.info().startInstant().filter(since::isBefore).isPresent()
                && name(process.pid()).filter(names::contains).isPresent()
                && MarkedProcesses.valueOf(process.pid(), "ARK_GUARD").isEmpty();
    }

    private static Optional<String> name(long pid) {
        return ProcessTable.read(pid).map(ProcessTable.Entry::name);
    }

    /** Without directories, because an operator may start it from another one. */
    private static Optional<String> command(ProcessHandle process) {
        return process.info().commandLine().map(line -> line.replaceAll("(?<!\\S)\\S*/", ""));
    }
}

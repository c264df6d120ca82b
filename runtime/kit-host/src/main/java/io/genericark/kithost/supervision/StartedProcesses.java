package io.genericark.kithost.supervision;

import io.genericark.kitclient.protocol.Observation.Processes;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.secrets.Masking;
import io.genericark.process.ProcessTable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether the processes that a kit without a type has started are its service. They are if one of its main processes ran at the last check
 * that passed. Lives from one restore to the next. Thread-safe; reads the process table.
 */
final class StartedProcesses {
    /** The check of a heartbeat file passes for a while after a crash. */
    private static final Duration LONGEST_LAG = Duration.ofMinutes(5);

    private final ServiceProcesses processes;
    private final ServiceOutput output = new ServiceOutput();

    /** Null until this kit-host has seen something itself. */
    private volatile @Nullable Processes seen;

    /** The main processes at the last check that passed; null if none has passed since the last start. */
    private volatile @Nullable List<ProcessHandle> serving;

    private volatile Instant servedAt = Instant.MIN;
    private volatile boolean mayLag;
    private volatile boolean haveEnded;
    private volatile Masking secrets = new Masking();

    StartedProcesses(ServiceProcesses processes) {
        this.processes = processes;
    }

    /** @param ranByProcesses what the cluster's log says */
    Processes seen(boolean ranByProcesses) {
        return Objects.requireNonNullElse(seen, ranByProcesses ? Processes.SEEN : Processes.NONE);
    }

    /** A start has left a process, which may have ended since. */
    void add(List<Path> outputFiles) {
        outputFiles.forEach(output::add);
        seen = Processes.SEEN;
    }

    /** @param used the secrets that the processes may print */
    void afterStart(Masking used) {
        secrets = used;
        serving = null;
        haveEnded = false;
        for (long pid : processes.main()) {
            output.addOf(pid);
            seen = Processes.SEEN;
        }
    }

    /** Looks before the check, so that a service which dies during it is not taken for one that runs without processes. */
    Reply during(Supplier<Reply> check) {
        Instant now = Instant.now();
        List<ProcessHandle> running = running();
        Reply reply = check.get();
        if (reply.outcome().isInService()) {
            List<ProcessHandle> before = serving;
            haveEnded |= running.isEmpty() && before != null && !before.isEmpty();
            serving = running;
            servedAt = running.isEmpty() ? servedAt : now;
            mayLag = servedAt.isAfter(now.minus(LONGEST_LAG));
            seen = running.isEmpty() ? Processes.NONE : Processes.SEEN;
        } else if (reply.outcome() == Outcome.FAILED
                && serving == null
                && seen != null
                && seen != Processes.NONE
                && running.isEmpty()) {
            seen = Processes.ENDED_EARLY;
            return withLastOutput(reply);
        }
        return reply;
    }

    /** Whether the check has passed with processes since the last start, and then without them. */
    boolean haveEnded() {
        return haveEnded;
    }

    /** A server that has replaced itself is newer than the last check. An older process is only an orphan, such as the job of a scheduler. */
    private List<ProcessHandle> running() {
        List<ProcessHandle> known = serving;
        if (known == null) {
            return main(_ -> true);
        } else if (known.isEmpty() || known.stream().anyMatch(StartedProcesses::isAlive)) {
            return known;
        }
        Instant since = servedAt.minusSeconds(1); // the boot time is rounded down
        return main(
                process -> process.info().startInstant().filter(since::isBefore).isPresent());
    }

    private List<ProcessHandle> main(Predicate<ProcessHandle> which) {
        return processes.main().stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .filter(which)
                .toList();
    }

    /** The handle notices a process id that was used again, and the table a zombie. */
    private static boolean isAlive(ProcessHandle process) {
        return process.isAlive() && ProcessTable.read(process.pid()).isPresent();
    }

    /** Many kits fail to stop what has crashed. That must not block a service whose check has noticed the crash late. */
    void afterFailedRemove() {
        if (mayLag) {
            seen = Processes.SEEN;
        }
    }

    private Reply withLastOutput(Reply failed) {
        String printed = secrets.apply(output.lastLines());
        return failed.with(
                Outcome.FAILED,
                failed.reason() + "; all of its processes have ended"
                        + (printed.isEmpty() ? "" : ", and printed last: " + printed));
    }
}

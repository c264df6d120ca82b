package io.genericark.kithost.supervision;

import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.Boottime;
import io.genericark.process.ProcessWork;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether a service hangs, and what its processes have done since it stopped answering. Only the core knows when a silence is a hang, because
 * it has the policy and the stalls of the node. For one action at a time.
 */
final class Silence {
    private record Beginning(long nanos, Set<ProcessHandle> processes, ProcessWork work) {}

    private final Supplier<Set<ProcessHandle>> processes;
    private @Nullable Beginning beginning;
    private boolean isHang;

    Silence(Supplier<Set<ProcessHandle>> processes) {
        this.processes = processes;
    }

    /** Notes a regular check. A hung process that a recover has left may fail the check in another way. */
    void checked(Outcome outcome) {
        if (outcome == Outcome.UNANSWERED && !lasts()) {
            Set<ProcessHandle> silent = processes.get();
            beginning = new Beginning(Boottime.nanos(), silent, ProcessWork.of(silent));
            isHang = false;
        } else if (outcome.isInService() || (outcome == Outcome.FAILED && !isHang)) {
            end();
        }
    }

    /** The core acts on a failure. */
    void hasFailed() {
        isHang = lasts();
    }

    void end() {
        beginning = null;
        isHang = false;
    }

    private boolean lasts() {
        return beginning != null && beginning.processes().stream().anyMatch(ProcessHandle::isAlive);
    }

    /** What the processes have done during the silence; empty unless it is a hang. */
    Optional<Stillness.Interval> ofHang() {
        return Optional.ofNullable(beginning)
                .filter(_ -> isHang && lasts())
                .map(begun -> new Stillness.Interval(
                        ProcessStop.millisSince(begun.nanos()),
                        ProcessWork.of(processes.get()).since(begun.work())));
    }
}

package io.genericark.release;

import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessTable;
import io.genericark.process.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Kills processes on threads of their own: reading {@code /proc} hangs if a process waits for a dead disk, and must not block anything
 * else. Thread-safe.
 */
final class ProcessKiller {
    /** How many scans may hang before no further one is started. */
    private static final int HANGING_AT_MOST = 8;

    private static final long PATIENCE_MILLIS = 1_000;
    private static final List<FailedRelease> UNKNOWN = List.of(
            new FailedRelease(
                    FailedRelease.OF_THE_NODE,
                    "it is not known which processes are left: /proc does not answer, as when one of them waits for a dead disk"));

    /**
     * The result of killing.
     *
     * @param ended how many processes were killed
     * @param atNanos when it was done, by {@link Boottime}
     */
    record Killed(int ended, List<FailedRelease> left, long atNanos) {}

    private final Semaphore threads = new Semaphore(HANGING_AT_MOST);

    /**
     * Starts to kill everything that carries all of these marks, within this time. Without marks there is nothing to
     * kill.
     */
    CompletableFuture<Killed> begin(Set<ProcessMarker> marks, Duration within) {
        CompletableFuture<Killed> left = new CompletableFuture<>();
        if (marks.isEmpty()) {
            left.complete(new Killed(0, List.of(), Boottime.nanos()));
            return left;
        }
        if (!threads.tryAcquire()) {
            left.complete(new Killed(0, UNKNOWN, Boottime.nanos()));
            return left;
        }
        Threads.start("kill", () -> {
            try {
                var killed = MarkedProcesses.killAll(marks, within);
                long now = Boottime.nanos();
                left.complete(new Killed(
                        killed.ended(),
                        killed.left().stream().map(ProcessKiller::leftover).toList(),
                        now));
            } catch (RuntimeException | Error e) {
                left.complete(new Killed(
                        0, List.of(new FailedRelease(FailedRelease.OF_THE_NODE, e.toString())), Boottime.nanos()));
            } finally {
                threads.release();
            }
        });
        return left;
    }

    /** Kills the marked processes, and returns what is left. */
    Killed end(Set<ProcessMarker> marks, Duration within) {
        return await(begin(marks, within), within.plusMillis(PATIENCE_MILLIS));
    }

    /** What is left when it is done, or when this time is over. */
    static Killed await(CompletableFuture<Killed> killing, Duration atMost) {
        try {
            return killing.get(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return new Killed(0, UNKNOWN, Boottime.nanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Killed(0, UNKNOWN, Boottime.nanos());
        }
    }

    private static FailedRelease leftover(long pid) {
        String command = ProcessTable.read(pid)
                .map(entry -> " (" + entry.command() + ")")
                .orElse("");
        return new FailedRelease(
                MarkedProcesses.valueOf(pid, Release.TAG).orElse(FailedRelease.OF_THE_NODE),
                "process " + pid + command + " does not end");
    }
}

package io.genericark.process;

import java.util.Map;

/**
 * How long a process has waited for a CPU since this object was made. Between two readings, the thread that waited longest counts. A process that
 * is stopped or blocked does not wait, and on Windows none does. Thread-safe.
 */
public final class CpuWaits {
    /** A reading opens a file for each thread. */
    private static final long BETWEEN_READINGS_NANOS = 100_000_000;

    private final long pid;
    private Map<String, Long> threads;
    private long readNanos = Boottime.nanos();
    private long totalNanos;

    public CpuWaits(long pid) {
        this.pid = pid;
        threads = Processes.CURRENT.cpuWaits(pid);
    }

    public synchronized long totalNanos() {
        if (Boottime.nanos() - readNanos >= BETWEEN_READINGS_NANOS) {
            var before = threads;
            threads = Processes.CURRENT.cpuWaits(pid);
            readNanos = Boottime.nanos();
            totalNanos += threads.entrySet().stream()
                    .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                    .reduce(0, Math::max);
        }
        return totalNanos;
    }
}

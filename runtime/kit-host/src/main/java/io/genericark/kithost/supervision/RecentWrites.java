package io.genericark.kithost.supervision;

import io.genericark.process.Boottime;
import io.genericark.process.ProcessActivity;
import java.time.Duration;
import java.util.List;

/** Whether processes have written to a disk lately. For one thread, which must ask often. */
final class RecentWrites {
    private final Duration lately;
    private long bytes = -1;
    private long untilNanos = Long.MIN_VALUE;

    RecentWrites(Duration lately) {
        this.lately = lately;
    }

    boolean exist(List<Long> pids) {
        long now = pids.stream().mapToLong(ProcessActivity::bytesWritten).sum();
        if (bytes >= 0 && now > bytes) {
            untilNanos = Boottime.nanos() + lately.toNanos();
        }
        bytes = now;
        return Boottime.nanos() < untilNanos;
    }
}

package io.genericark.node.execution;

import io.genericark.process.CpuWaits;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long the kit-host waits for a CPU. The node cannot tell that from itself, because it has a higher priority. Reads nothing while
 * the kit-host is idle. For one thread.
 */
final class StarvationMonitor {
    static final Duration TICK = Duration.ofMillis(500);

    private final KitHosts kitHosts;
    private OptionalLong pid = OptionalLong.empty();
    private @Nullable CpuWaits waits;
    private long reportedNanos;

    StarvationMonitor(KitHosts kitHosts) {
        this.kitHosts = kitHosts;
    }

    void tick() {
        var busy = kitHosts.busyProcess();
        if (!busy.equals(pid)) {
            pid = busy;
            waits = busy.isPresent() ? new CpuWaits(busy.getAsLong()) : null;
            reportedNanos = 0;
        } else if (waits != null && waits.totalNanos() > reportedNanos) {
            var total = waits.totalNanos();
            kitHosts.starved(total - reportedNanos);
            reportedNanos = total;
        }
    }
}

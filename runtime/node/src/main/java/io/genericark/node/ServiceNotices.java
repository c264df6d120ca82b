package io.genericark.node;

import io.genericark.admin.NodeReport;
import io.genericark.core.node.NodeView;
import io.genericark.systemd.ServiceManager;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the service manager how this node is: when it has started, changes of its status, and that its loop is alive. {@link #tick} is for
 * one thread.
 *
 * <p>The start is complete when the node holds a lease. A node whose peers are not running cannot get one, and does not wait for them: a
 * cluster's first node has started, too.
 */
final class ServiceNotices {
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** How long the start of a node that has no log yet waits for a majority, before it counts as complete without one. */
    private static final Duration NEW = Duration.ofSeconds(3);

    /** How long the start of a node that has a log waits for a majority, before it counts as complete without one. */
    private static final Duration ALONE = Duration.ofSeconds(10);

    private static final Duration LONGEST_START = Duration.ofSeconds(30);

    /** How many signs of life are sent within the service manager's watchdog timeout. */
    private static final int SIGNS = 4;

    private final ServiceManager manager;
    private final Supplier<ArkNode.Snapshot> node;
    private final Supplier<Optional<String>> waitsFor;
    private final LongSupplier bootNanos;
    private final long startedNanos;
    private boolean ready;
    private String said = "";
    private long aliveNanos;
    private @Nullable NodeView lastView;

    /** @param waitsFor why the machine does not reboot yet */
    ServiceNotices(
            ServiceManager manager,
            Supplier<ArkNode.Snapshot> node,
            Supplier<Optional<String>> waitsFor,
            LongSupplier bootNanos) {
        this.manager = manager;
        this.node = node;
        this.waitsFor = waitsFor;
        this.bootNanos = bootNanos;
        startedNanos = bootNanos.getAsLong();
        aliveNanos = startedNanos;
    }

    void tick() {
        var seen = node.get();
        var waiting = waitsFor.get();
        var line = waiting.isPresent()
                ? "waiting before the reboot: " + waiting.get()
                : StatusLine.of(seen.state(), seen.report());
        if (!ready && hasStarted(seen)) {
            ready = manager.ready(line);
            said = ready ? line : said;
        } else if (!line.equals(said) && manager.status(line)) {
            said = line;
        }
        manager.watchdog().ifPresent(limit -> showLife(seen.view(), limit.dividedBy(SIGNS)));
    }

    private boolean hasStarted(ArkNode.Snapshot seen) {
        var waited = Duration.ofNanos(bootNanos.getAsLong() - startedNanos);
        var report = seen.report();
        return (seen.state().isCurrent(report.node(), report.incarnation()) && report.quorum() == NodeReport.Quorum.YES)
                || waited.compareTo(LONGEST_START) >= 0
                || (waited.compareTo(report.consensus().applied() < 0 ? NEW : ALONE) >= 0 && !reachesMajority(seen));
    }

    private static boolean reachesMajority(ArkNode.Snapshot seen) {
        return seen.state().isFormed()
                && StatusLine.reached(seen.state(), seen.report())
                        >= seen.state().majority();
    }

    /** Sends a sign of life if one is due and the loop has made a new view, which it does at least with each heartbeat. */
    @SuppressWarnings("ReferenceEquality")
    private void showLife(NodeView view, Duration every) {
        var now = bootNanos.getAsLong();
        if (now - aliveNanos >= every.toNanos() && view != lastView && manager.alive()) {
            aliveNanos = now;
            lastView = view;
        }
    }
}

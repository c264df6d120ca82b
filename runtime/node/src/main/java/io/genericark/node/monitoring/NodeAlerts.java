package io.genericark.node.monitoring;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.node.NodeView;
import io.genericark.heartbeat.HeartbeatPaths;
import io.genericark.node.alert.AlertMonitor;
import io.genericark.node.alert.AlertMonitor.Standing;
import io.genericark.node.alert.SenderProcess;
import io.genericark.node.common.NodeProblems;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.common.Ports;
import io.genericark.node.common.ReplicatedState;
import io.genericark.process.Threads;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives {@link AlertMonitor} the commands of the log and the time, on a thread for which nothing else waits. */
final class NodeAlerts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAlerts.class);
    private static final long EVERY_MILLIS = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Commands keep the state of the cluster in memory; those that are left out are made up for by the state after them. */
    private static final int MOST_WAITING = 200;

    private final NodeId self;
    private final ReplicatedState replicatedState;
    private final Ports.Clocks clocks;
    private final Supplier<NodeView> view;
    private final Supplier<Message> reboot;
    private final Supplier<Map<Tag, Long>> unprotectedSince;
    private final AlertMonitor monitor;
    private final AtomicInteger waiting = new AtomicInteger();
    private final ScheduledExecutorService timer = Threads.timer("alerts");
    private String lastFailure = "";

    NodeAlerts(
            NodeSettings settings,
            ReplicatedState replicatedState,
            NodeProblems problems,
            HeartbeatPaths paths,
            Ports.Clocks clocks,
            Supplier<NodeView> view,
            Supplier<Message> reboot,
            Supplier<Map<Tag, Long>> unprotectedSince) {
        this.unprotectedSince = unprotectedSince;
        this.reboot = reboot;
        this.self = settings.self();
        this.replicatedState = replicatedState;
        this.clocks = clocks;
        this.view = view;
        var directory = settings.stateDir().resolve("alerts").toAbsolutePath();
        monitor = new AlertMonitor(
                new AlertMonitor.Self(
                        settings.cluster(), self, settings.alertsFile(), settings.secretsDir(), directory),
                paths.news(),
                new SenderProcess(directory, settings.secretsDir().toAbsolutePath()));
        problems.ask(monitor::problems);
        replicatedState.onCommand(this::applied);
        var _ = timer.scheduleWithFixedDelay(this::tick, EVERY_MILLIS, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void applied(AppliedCommand applied) {
        if (monitor.isWanted() && waiting.get() < MOST_WAITING) {
            waiting.incrementAndGet();
            timer.execute(() -> {
                waiting.decrementAndGet();
                guarded(() -> monitor.apply(applied, now()));
            });
        }
    }

    private void tick() {
        guarded(() -> monitor.tick(new AlertMonitor.Moment(
                replicatedState.state(),
                standing(),
                obstacle(),
                reboot.get(),
                unprotectedSince.get(),
                clocks.wallMillis(),
                now())));
    }

    /** See {@link AlertMonitor#isRebootAlertDelivered}. */
    boolean isRebootAlertDelivered(Message rebootReason) {
        return monitor.isRebootAlertDelivered(rebootReason);
    }

    private long now() {
        return clocks.bootNanos() / NANOS_PER_MILLI;
    }

    private Standing standing() {
        var seen = view.get();
        if (!seen.isCurrent()) {
            return Standing.JOINING;
        }
        return seen.lease().runs(clocks.bootNanos()) ? Standing.WITH_QUORUM : Standing.JOINED;
    }

    /** Why this node has no quorum. One that has not joined again yet has none if too few others answer. */
    private Message obstacle() {
        var seen = view.get();
        var cluster = seen.cluster();
        var now = clocks.bootNanos();
        if (!cluster.nodes().containsKey(self)
                || seen.wish() == NodeView.Wish.STOP
                || seen.lease().runs(now)) {
            return Message.EMPTY;
        }
        var silent = cluster.nodes().keySet().stream()
                .filter(node -> !node.equals(self))
                .filter(node -> {
                    var peer = seen.peers().get(node);
                    return peer == null || !peer.answeredWithin(cluster.timing().promiseNanos(), now);
                })
                .map(NodeId::value)
                .toList();
        var answering = cluster.nodes().size() - silent.size();
        if (!seen.isCurrent() && answering >= cluster.majority()) {
            return Message.EMPTY;
        }
        return silent.isEmpty()
                ? Message.of("too few nodes confirm its lease")
                : Message.of("no answer from {}", Message.words(silent));
    }

    private interface Step {
        void run() throws IOException;
    }

    /** A failure is tried again by the next tick; the log has each one once. */
    private void guarded(Step step) {
        try {
            step.run();
            lastFailure = "";
        } catch (IOException | RuntimeException e) {
            if (!e.toString().equals(lastFailure)) {
                lastFailure = e.toString();
                LOG.warn("alerts are delayed: {}", lastFailure, e);
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}

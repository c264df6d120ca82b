package io.genericark.node.monitoring;

import io.genericark.admin.NodeReport;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.protection.Protections;
import io.genericark.core.state.ClusterState;
import io.genericark.heartbeat.PathStatistics;
import io.genericark.metrics.MetricsFile;
import io.genericark.metrics.MetricsOutlet;
import io.genericark.metrics.MetricsServer;
import io.genericark.metrics.Observation;
import io.genericark.metrics.OperationTotals;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.common.Ports;
import io.genericark.process.Threads;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the metrics of this node available where the configuration says; without such a place it does nothing. Thread-safe. What fails is
 * tried again, and never affects the node.
 */
final class NodeMetrics implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMetrics.class);

    /** How often the metrics are renewed: Prometheus usually scrapes node_exporter this often. */
    private static final long EVERY_SECONDS = 15;

    private final String cluster;
    private final Supplier<ClusterState> state;
    private final Function<ClusterState, Protections> verdicts;
    private final Supplier<NodeReport> report;
    private final Supplier<List<PathStatistics>> paths;
    private final Ports.Clocks clocks;
    private final OperationTotals operations;
    private final List<MetricsOutlet> outlets = new ArrayList<>();
    private final Map<MetricsOutlet, Diagnostic> problems = new ConcurrentHashMap<>();
    private final Optional<ScheduledExecutorService> timer;

    NodeMetrics(
            NodeSettings settings,
            Supplier<ClusterState> state,
            Function<ClusterState, Protections> verdicts,
            Supplier<NodeReport> report,
            Supplier<List<PathStatistics>> paths,
            Ports.Clocks clocks) {
        this.cluster = settings.cluster();
        this.state = state;
        this.verdicts = verdicts;
        this.report = report;
        this.paths = paths;
        this.clocks = clocks;
        this.operations = new OperationTotals(clocks.wallMillis());
        settings.metrics().listen().ifPresent(at -> outlets.add(new MetricsServer(at, this::now, clocks::bootNanos)));
        settings.metrics().file().ifPresent(file -> outlets.add(new MetricsFile(file, this::now)));
        timer = outlets.isEmpty() ? Optional.empty() : Optional.of(Threads.timer("metrics"));
        var _ = timer.map(it -> it.scheduleWithFixedDelay(this::renew, 0, EVERY_SECONDS, TimeUnit.SECONDS));
    }

    private MetricSnapshots now() {
        var present = state.get();
        return new Observation(
                        cluster,
                        present,
                        verdicts.apply(present),
                        report.get(),
                        paths.get(),
                        operations,
                        clocks.wallMillis(),
                        clocks.bootNanos())
                .metrics();
    }

    /** Counts the operations of a command that was applied on this node, if metrics are enabled. */
    void applied(AppliedCommand applied) {
        if (!outlets.isEmpty()) {
            operations.applied(applied);
        }
    }

    void renew() {
        for (var outlet : outlets) {
            try {
                outlet.renew();
                problems.remove(outlet);
            } catch (IOException e) {
                report(outlet, outlet.problem(e));
            } catch (RuntimeException bug) {
                report(
                        outlet,
                        Diagnostic.warning(
                                Message.of(MessageId.METRICS_FAILED),
                                Message.literal(bug.toString()),
                                Message.of("report this bug of ark")));
            }
        }
    }

    private void report(MetricsOutlet outlet, Diagnostic problem) {
        if (!problem.equals(problems.put(outlet, problem))) {
            LOG.warn("{}", problem.sentence());
        }
    }

    /** What keeps the metrics from being read. */
    List<Diagnostic> problems() {
        return outlets.stream()
                .flatMap(outlet -> Optional.ofNullable(problems.get(outlet)).stream())
                .toList();
    }

    @Override
    public void close() {
        timer.ifPresent(ScheduledExecutorService::shutdown);
        outlets.forEach(MetricsOutlet::close);
    }
}

package io.genericark.metrics;

import io.genericark.admin.NodeReport;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.state.Hierarchies;
import java.util.List;

/** What a node says about itself. */
final class NodeSeries {
    private static final double MILLIS = 1_000;

    private final Observation seen;
    private final NodeReport report;
    private final NodeId self;
    private final Series series;

    NodeSeries(Observation seen, Series series) {
        this.seen = seen;
        this.report = seen.report();
        this.self = report.node();
        this.series = series;
    }

    void add() {
        series.add(Metric.BUILD, 1, self, report.version());
        series.addFlag(Metric.QUORUM, report.quorum() == NodeReport.Quorum.YES, self);
        addProblems(series, Metric.NODE_PROBLEMS, report.problems(), self);
        series.addFlag(Metric.UPGRADE, !report.upgrade().isEmpty(), self);
        lease();
        consensus();
        checks();
        operations();
        if (seen.state().isFormed()) {
            voters();
        }
    }

    /** One value for each severity that calls for action. */
    static void addProblems(Series series, Metric metric, List<Diagnostic> problems, Object... labels) {
        for (var severity : List.of(Severity.ERROR, Severity.WARNING)) {
            var count = problems.stream().filter(p -> p.severity() == severity).count();
            series.add(metric, count, Series.and(labels, severity == Severity.ERROR ? "error" : "warning"));
        }
    }

    private void lease() {
        var renewals = report.renewals();
        series.add(Metric.LEASE_REMAINING, Math.max(0, report.leaseLeftMillis()) / MILLIS, self);
        series.add(Metric.LEASE_RENEWALS, renewals.count(), self);
        series.add(Metric.LEASE_GAP, renewals.longestGapMillis() / MILLIS, self);
        series.add(Metric.LEASE_EXPIRATIONS, renewals.lapses(), self);
    }

    private void consensus() {
        var consensus = report.consensus();
        series.addFlag(Metric.LEADER, consensus.role().equals("leader"), self);
        series.add(Metric.TERM, consensus.term(), self);
        series.add(Metric.COMMITTED, consensus.committed(), self);
        series.add(Metric.APPLIED, consensus.applied(), self);
    }

    /** Adds the time of the last check, and the number of failed checks, for each resource that this node runs. */
    private void checks() {
        report.resources().forEach((tag, local) -> {
            if (local.sinceMillisAgo() >= 0 && local.checkedMillisAgo() >= 0) {
                series.add(Metric.LAST_CHECK, (seen.wallMillis() - local.checkedMillisAgo()) / MILLIS, self, tag);
                series.add(Metric.CHECK_FAILURES, local.failures(), self, tag);
            }
        });
    }

    /**
     * Adds the totals of each kind of operation for each service. Zero totals are included, because Prometheus sees only
     * growth, not a first value.
     */
    private void operations() {
        for (var hierarchy : Hierarchies.all(seen.state())) {
            for (var kind : OperationTotals.KINDS) {
                var total = seen.operations().of(hierarchy.name(), kind);
                series.addSum(
                        Metric.OPERATIONS,
                        total.count(),
                        total.millis() / MILLIS,
                        self,
                        hierarchy.name(),
                        OperationTotals.word(kind));
            }
        }
    }

    private void voters() {
        var state = seen.state();
        var store = report.store().votes();
        var reached = report.peers().stream()
                .filter(peer -> peer.pathsUp() > 0 && state.nodes().containsKey(peer.node()))
                .count();
        series.add(Metric.VOTERS, state.nodes().size() + (state.store() == null ? 0 : 1), self);
        series.add(Metric.VOTERS_REACHED, 1 + store + reached, self);
        series.add(Metric.VOTERS_NEEDED, state.majority(), self);
        if (state.store() != null) {
            series.add(Metric.STORE_VOTE, store, self);
        }
        series.add(Metric.LEASE_DURATION, state.timing().leaseMillis() / MILLIS, self);
    }
}

package io.genericark.metrics;

import io.genericark.core.NodeId;
import io.genericark.heartbeat.PathStatistics;

/** The communication paths of a node, each with each peer. */
final class PathSeries {
    private static final double NANOS = 1e9;

    private final Observation seen;
    private final NodeId self;
    private final Series series;

    PathSeries(Observation seen, Series series) {
        this.seen = seen;
        this.self = seen.report().node();
        this.series = series;
    }

    void add() {
        series.add(Metric.HEARTBEAT_INTERVAL, seen.state().timing().heartbeatNanos() / NANOS, self);
        for (var path : seen.paths()) {
            series.add(Metric.SEND_FAILURES, path.sendFailures(), self, path.path());
            var rejected = path.dropped().values().stream().mapToLong(Long::longValue);
            series.add(Metric.REJECTED, rejected.sum(), self, path.path());
            path.peers().forEach((peer, there) -> add(path, peer, there));
        }
    }

    private void add(PathStatistics path, String peer, PathStatistics.PeerOnPath there) {
        var isUp = path.isHeard(peer, seen.bootNanos(), seen.state().timing().leaseNanos());
        series.addFlag(Metric.PATH_UP, isUp, self, peer, path.path());
        series.add(Metric.RECEIVED, there.heard(), self, peer, path.path());
        if (isUp && there.roundTripNanos().isPresent()) {
            series.add(Metric.ROUND_TRIP, there.roundTripNanos().getAsLong() / NANOS, self, peer, path.path());
        }
    }
}

package io.genericark.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Collects the values of one request. Users' text in labels needs no care: the library escapes it. For one thread. */
final class Series {
    private final String cluster;
    private final Map<Metric, List<Point>> points = new EnumMap<>(Metric.class);

    /** @param count only for a summary, whose {@code value} is the sum */
    private record Point(Labels labels, double value, long count) {}

    Series(String cluster) {
        this.cluster = cluster;
    }

    /** @param labels their values, in the order of {@link Metric#labels} */
    void add(Metric metric, double value, Object... labels) {
        addPoint(metric, value, 0, labels);
    }

    void add(Metric metric, long value, Object... labels) {
        addPoint(metric, (double) value, 0, labels);
    }

    /** Adds a sample whose value is 1 for true and 0 for false. */
    void addFlag(Metric metric, boolean value, Object... labels) {
        add(metric, value ? 1 : 0, labels);
    }

    /** Adds a value for each possible last label: 1 for the one that applies, 0 for all others. */
    void addChoice(Metric metric, Object chosen, Collection<?> all, Object... firstLabels) {
        for (var each : all) {
            addFlag(metric, each.equals(chosen), and(firstLabels, each));
        }
    }

    /** Returns the labels with one more appended. */
    static Object[] and(Object[] labels, Object last) {
        var all = new Object[labels.length + 1];
        System.arraycopy(labels, 0, all, 0, labels.length);
        all[labels.length] = last;
        return all;
    }

    void addSum(Metric metric, long count, double sum, Object... labels) {
        addPoint(metric, sum, count, labels);
    }

    private void addPoint(Metric metric, double value, long count, Object... labels) {
        if (labels.length != metric.labels().size()) {
            throw new IllegalArgumentException(metric + " has the labels " + metric.labels());
        }
        var named = Labels.builder().label("cluster", cluster);
        for (var i = 0; i < labels.length; i++) {
            named.label(metric.labels().get(i), labels[i].toString());
        }
        points.computeIfAbsent(metric, _ -> new ArrayList<>()).add(new Point(named.build(), value, count));
    }

    MetricSnapshots snapshots() {
        return new MetricSnapshots(points.entrySet().stream()
                .map(each -> snapshot(each.getKey(), each.getValue()))
                .toList());
    }

    private static MetricSnapshot snapshot(Metric metric, List<Point> points) {
        return switch (metric.kind()) {
            case GAUGE ->
                new GaugeSnapshot(
                        metadata(metric, ""),
                        points.stream()
                                .map(p -> GaugeDataPointSnapshot.builder()
                                        .value(p.value)
                                        .labels(p.labels)
                                        .build())
                                .toList());
            case COUNTER ->
                new CounterSnapshot(
                        metadata(metric, "_total"),
                        points.stream()
                                .map(p -> CounterDataPointSnapshot.builder()
                                        .value(p.value)
                                        .labels(p.labels)
                                        .build())
                                .toList());
            case SUMMARY ->
                new SummarySnapshot(
                        metadata(metric, ""),
                        points.stream()
                                .map(p -> SummaryDataPointSnapshot.builder()
                                        .count(p.count)
                                        .sum(p.value)
                                        .labels(p.labels)
                                        .build())
                                .toList());
            case INFO ->
                new InfoSnapshot(
                        metadata(metric, "_info"),
                        points.stream()
                                .map(p -> new InfoDataPointSnapshot(p.labels))
                                .toList());
        };
    }

    /** The metric's metadata, with the suffix removed from its name because the library appends that itself. */
    private static MetricMetadata metadata(Metric metric, String suffix) {
        var title = metric.title();
        return new MetricMetadata(title.substring(0, title.length() - suffix.length()), metric.help());
    }
}

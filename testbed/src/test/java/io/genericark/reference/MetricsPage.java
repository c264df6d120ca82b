package io.genericark.reference;

import io.genericark.metrics.Metric;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Generates {@code metrics.md} from {@link Metric}. */
final class MetricsPage {
    private static final String PAGE = """
            # Metrics

            Each node exports these metrics to Prometheus. [Monitoring](../operate/monitoring.md) shows how to enable them.
            Every series also has the label `cluster`.

            ## Node metrics

            The label `node` is the node that reports. Counters start at 0 when the node starts.

            NODE-TABLE
            The label `kind` of `ark_operation_duration_seconds` has these values:

            | kind | meaning |
            |---|---|
            | `failover` | a move to another node after a failure |
            | `recovery` | a repair on the same node |
            | `switchover` | a move on request |
            | `switchback` | a move to a better node that has returned |

            Prometheus stores the number of operations as `ark_operation_duration_seconds_count` and their total time as
            `ark_operation_duration_seconds_sum`. Every running node counts the same operation, so take the `max` over the nodes,
            not the sum.

            This query gives the share of lost heartbeats:

            ```
            1 - rate(ark_heartbeat_received_total[5m]) * on (cluster, node) group_left () ark_heartbeat_interval_seconds / 2
            ```

            ## Cluster metrics

            These metrics come from the replicated state, so they are the same on every node. A node without quorum omits them,
            because its state may be outdated. Combine the nodes' series like this:

            ```
            max by (cluster, hierarchy) (ark_hierarchy_serving)
            ```

            CLUSTER-TABLE
            The label `state` has the values that `ark status` shows. The label `hierarchy` has the [name of the service](../operate/parts.md#name-the-service).
            """;

    private MetricsPage() {}

    static ReferencePage generate() {
        var all = List.of(Metric.values());
        var firstOfCluster = all.indexOf(Metric.NODE_STATE);
        var page = PAGE.replace("NODE-TABLE", table(all.subList(0, firstOfCluster)))
                .replace("CLUSTER-TABLE", table(all.subList(firstOfCluster, all.size())));
        return new ReferencePage("metrics.md", "Metric.java", page);
    }

    private static String table(List<Metric> metrics) {
        return metrics.stream()
                .map(metric -> ReferencePage.row(
                        "`" + metric.title() + "`",
                        metric.kind().name().toLowerCase(Locale.ROOT),
                        metric.labels().stream().map(label -> "`" + label + "`").collect(Collectors.joining(" ")),
                        metric.help()))
                .collect(Collectors.joining("", ReferencePage.header("metric", "type", "labels", "meaning"), ""));
    }
}

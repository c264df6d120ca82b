/**
 * Measurements of a node and its cluster for Prometheus. Each is made from the state of the node at the moment of a request: nothing runs
 * while nobody asks.
 *
 * <p>May depend on the core, the admin API's {@link io.genericark.admin.NodeReport}, heartbeat statistics and the Prometheus library. Read
 * first: {@link Metric}, then {@link Observation}.
 *
 * <table>
 * <caption>The classes of this package</caption>
 * <tr><th>Class                   <th>Purpose
 *
 * <tr><th colspan="2">What is exported
 * <tr><td>{@link Metric}          <td>Each metric with its labels and meaning.
 * <tr><td>{@link Observation}     <td>What a node knows at one moment, and the metrics that follow from it.
 * <tr><td>{@link NodeSeries}      <td>What a node says about itself.
 * <tr><td>{@link PathSeries}      <td>Its communication paths.
 * <tr><td>{@link ClusterSeries}   <td>What the cluster has agreed on.
 * <tr><td>{@link OperationTotals} <td>Counts failovers and other moves, with their duration.
 * <tr><td>{@link Series}          <td>Collects the values of one request.
 *
 * <tr><th colspan="2">Where it can be read
 * <tr><td>{@link MetricsOutlet}   <td>What the two have in common.
 * <tr><td>{@link MetricsServer}   <td>An address for Prometheus.
 * <tr><td>{@link MetricsFile}     <td>A file for node_exporter.
 * <tr><td>{@link TextFormat}      <td>The formats that they write.
 * </table>
 */
@org.jspecify.annotations.NullMarked
package io.genericark.metrics;

/**
 * Measurements of a node and its cluster for Prometheus. Each is made from the state of the node at the moment of a request: nothing runs
 * while nobody asks.
 *
 * <p>May depend on the core, the admin API's {@link io.genericark.admin.NodeReport}, heartbeat statistics and the Prometheus library. Read
 * first: {@link Metric}, then {@link Observation}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.metrics;

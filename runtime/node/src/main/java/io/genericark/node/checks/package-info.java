/**
 * The periodic checks of what a failover will need: preflights, standbys, requirements, copies of data, fencing, rehearsals. Each is a
 * {@code PeriodicCheck}, and {@code CheckScheduler} decides when it runs; read that first. {@code HealthMonitor} runs
 * those of the machine itself, and {@code MoveGate} makes automatic moves wait for their fresh results.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.checks;

/**
 * The periodic checks of what a failover will need: preflights, standbys, copies of data, fencing, rehearsals. {@code HealthMonitor} runs
 * those of the machine itself, and {@code MoveGate} makes automatic moves wait for their fresh results.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.checks;

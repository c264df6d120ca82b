/**
 * What happened in the cluster, by operation: a failover, a switchover or a change by an operator is one entry, with its steps, from its
 * cause to its end. Pure functions and values, like the rest of the core.
 *
 * <p>May depend on {@link io.genericark.core} only. Read first: {@link HistoryMachine}, then {@link Operation} and
 * {@link ServiceOperations}. {@link Failures} reads the cause of an outage from its steps.
 *
 * <p>Three classes find out when an outage began, because the log often learns of it late:
 *
 * <ul>
 *   <li>{@link OutageTimes} dates it from commands that say how long ago it began. Nothing is logged while there is no quorum.
 *   <li>{@link NetworkOutages} dates it back to the time at which a network check of the owner failed.
 *   <li>{@link UnconfirmedOutages} narrows its bounds when the owner returns.
 * </ul>
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.history;

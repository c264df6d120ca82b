/**
 * What happened in the cluster, by operation: a failover, a switchover or a change by an operator is one entry, with its steps, from its
 * cause to its end. Pure functions and values, like the rest of the core.
 *
 * <p>May depend on {@link io.genericark.core} only. Read first: {@link HistoryMachine}, then {@link Operation} and
 * {@link ServiceOperations}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.history;

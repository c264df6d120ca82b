/**
 * Applies one committed command, in the same way on every replica: the handler of the command runs, then the scheduler.
 * Read first: {@link ClusterMachine}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.machine;

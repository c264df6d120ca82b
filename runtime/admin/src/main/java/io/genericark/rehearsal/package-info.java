/**
 * The results of {@code ark doctor --deep} on one node, and what got worse since the rehearsals before. {@code io.genericark.node.checks.RehearsalMonitor}
 * runs them.
 *
 * <p>Read {@link io.genericark.rehearsal.RehearsalLog} first. Only {@link io.genericark.rehearsal.RehearsalFile} is not pure.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.rehearsal;

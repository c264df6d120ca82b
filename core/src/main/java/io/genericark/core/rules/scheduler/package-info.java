/**
 * Which node owns each hierarchy, and when it moves. Uses {@code releases}, {@code candidates}, {@code data} and
 * {@code fencing}. Read first: {@link PlacementScheduler}, then {@link PlannedMoves}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.rules.scheduler;

/**
 * Where a hierarchy runs and where it may run. Values only: {@code rules.scheduler.PlacementScheduler} decides. Read first:
 * {@link Placement}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.placement;

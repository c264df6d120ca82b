/**
 * Takes resources out of service when their node loses its lease.
 *
 * <ul>
 *   <li>{@link io.genericark.release.ReleaseFiles}: the kit-host writes a resource's release steps before the change that they undo. They
 *       do not pass through the node, so none is lost if the node is stopped or killed at the wrong moment.
 *   <li>{@link io.genericark.release.HeldFiles}: the same in the memory of the releasing process; a missing file is written again.
 *   <li>{@link io.genericark.release.Release}: kills processes, runs the steps, checks again. Read this first.
 *   <li>{@link io.genericark.release.ReleaseLock}: one process at a time releases for a node.
 * </ul>
 *
 * <p>The guard does this when a lease ends; the kit-host does it when guard and node have died together. Depends on
 * {@code process} only.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.release;

/**
 * Small records that must survive a crash: a node's identity and its incarnation.
 *
 * <ul>
 *   <li>{@link io.genericark.durable.StateDirectory}: the directory, held by one node at a time. Read this first.
 *   <li>{@link io.genericark.durable.DurableFile}: one record in one file, replaced as a whole, checked when read.
 *   <li>{@link io.genericark.durable.AtomicFile}: replaces a text file for its readers, without forcing it to the disk.
 *   <li>{@link io.genericark.durable.ReadResult}: what a read finds, present or absent. A damaged file is neither: it is a
 *       {@link io.genericark.durable.DamagedRecordException}, and nothing here ever resets one.
 *   <li>{@link io.genericark.durable.NodeIdentity} and {@link io.genericark.durable.IdentityFile}: the record of the
 *       node itself, and its incarnation, persisted before it is used.
 *   <li>{@link io.genericark.durable.LogOwnership} and {@link io.genericark.durable.FormationFile}: whose consensus log the
 *       directory holds, and whether it has lost one.
 *   <li>{@link io.genericark.durable.MachineFile}: the machine that the directory belongs to.
 * </ul>
 *
 * <p>Everything here does blocking file I/O and belongs in the start of a node, not in its loop. The consensus log is
 * not here. May depend on the JDK, Jackson and slf4j only.
 */
@NullMarked
package io.genericark.durable;

import org.jspecify.annotations.NullMarked;

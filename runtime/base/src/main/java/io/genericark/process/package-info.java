/**
 * What the JDK does not offer of the operating system: its clock, processes, permissions and local sockets. Read
 * {@link io.genericark.process.Platform} and {@link io.genericark.process.MarkedProcesses} first.
 *
 * <ul>
 *   <li>{@link io.genericark.process.Platform}: what differs between Linux and Windows, whose classes are in {@code linux} and {@code windows}.
 *   <li>{@link io.genericark.process.Boottime}: the clock of leases.
 *   <li>{@link io.genericark.process.Signals}: signals to processes and process groups.
 *   <li>{@link io.genericark.process.MarkedProcesses}: finds and kills what was started under a mark.
 *   <li>{@link io.genericark.process.ProcessExits}: waits for processes that are not our children.
 *   <li>{@link io.genericark.process.ResidentMemory}: keeps node and guard from being paged out.
 *   <li>{@link io.genericark.process.ProcessTable}: all running processes, for kits that look for one.
 *   <li>{@link io.genericark.process.ProcessWork}: how much processes have written and computed.
 *   <li>{@link io.genericark.process.OwnEnvironment}: variables that programs we start must not get.
 *   <li>{@link io.genericark.process.ClassArchives}: class-data archives that let our JVMs start faster.
 *   <li>{@link io.genericark.process.ClassPath}: the jars that a node passes on to its children.
 *   <li>{@link io.genericark.process.TimeService}: whether the clock is synchronised.
 *   <li>{@link io.genericark.process.SystemErrors}: keeps the errors of the operating system in English, whatever the locale.
 * </ul>
 *
 * <p>Depends on the JDK only; the guard, the node and the kit-host use it.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.process;

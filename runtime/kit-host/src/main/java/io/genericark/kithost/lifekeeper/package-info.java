/**
 * What scripts of LifeKeeper's Generic ARK find on a machine with LifeKeeper.
 *
 * <ul>
 *   <li>{@link io.genericark.kithost.lifekeeper.LifeKeeperCommands}: commands, Perl library and variables. The commands are
 *       implemented in the resource file {@code commands}, the library in {@code perl}.
 *   <li>{@link io.genericark.kithost.lifekeeper.LifeKeeperPaths}: scripts that did not start because a path is missing.
 * </ul>
 *
 * <p>Uses the packages {@code child} and {@code calls}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.lifekeeper;

/**
 * The implementation of the kit-host process: runs the actions of kits, each with a timeout, and isolates them. Read
 * {@link io.genericark.kithost.host.Host} first.
 *
 * <ul>
 *   <li>{@link io.genericark.kithost.host.Host}: one queue of actions per resource, timeouts, cancellation.
 *   <li>{@link io.genericark.kithost.host.ActionRun}: one action. {@link io.genericark.kithost.host.ActionContext} is what its kit sees of it.
 *   <li>{@link io.genericark.kithost.host.Rights}: lease and epochs, which every gate checks.
 *   <li>{@link io.genericark.kithost.host.Catalogue}: the available kits.
 *   <li>{@code WarmUps}: prepares the kits that resources use in the background, so that the first action is as fast as later ones.
 *   <li>{@code ActionWarmUp}: runs the code of an action beforehand, so that the first outage does not wait for the JVM to load it.
 * </ul>
 *
 * <p>Uses the packages {@code child} (processes), {@code supervision} (what surrounds a start, stop or check),
 * {@code script}, {@code jar} and {@code adapter} (kinds of kits). The node does not use
 * this package: it exchanges messages with the process.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.host;

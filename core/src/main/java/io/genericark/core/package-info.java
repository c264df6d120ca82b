/**
 * What the cluster decides, as values and pure functions: no clock, I/O, threads, logging or randomness. This package
 * has the small values that all others use.
 *
 * <p>From the bottom up: {@code resource}, {@code placement} and {@code kit} are parts of the replicated {@code state}.
 * A {@code command} changes the state by the {@code rules}, and {@code machine} applies it. {@code node} decides what
 * one node does about the state, {@code history} derives what happened, and {@code health} what is wrong. Both machines
 * are level-triggered: they act on the current state, so a lost, doubled or late event does no harm.
 *
 * <p>Depends on no other package of this project. Read first: {@code state.ClusterState}, then {@code
 * rules.scheduler.PlacementScheduler}.
 *
 * <p>The texts that users read are values, too:
 *
 * <ul>
 *   <li>A {@link Message} is a constant template with values. Its {@link MessageId} is stored with it, and gives it a number and a
 *       translation. Code recognizes a message by that id, never by its words.
 *   <li>{@code Message.unstructured} and {@code Message.dynamic} carry a text that has no template: that of the kit-host, of the guard or
 *       of an exception. It has no id. {@code messages.MessageParser} reads such English back, but only to translate it.
 *   <li>{@code ArchitectureTest} lists the classes that call these two methods. It does not list those that pass an exception, or
 *       those that give a string to the shell's methods for printing and failing.
 * </ul>
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core;

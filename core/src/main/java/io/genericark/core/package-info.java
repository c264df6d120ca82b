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
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core;

/**
 * Which timing a cluster can afford: what each node measures, and the advice that follows from it.
 *
 * <ul>
 *   <li>{@link io.genericark.timing.Delays}: the worst delays of a node in some period. Read this first.
 *   <li>{@link io.genericark.timing.DelayMeter} measures them by the heartbeat rounds.
 *   <li>{@link io.genericark.timing.DelayHistory} keeps them for four weeks.
 *   <li>{@link io.genericark.timing.TimingAdvice} proposes a timing. Pure.
 * </ul>
 *
 * <p>Nothing here changes what a node does. May depend on {@code core} and {@code durable}.
 */
@NullMarked
package io.genericark.timing;

import org.jspecify.annotations.NullMarked;

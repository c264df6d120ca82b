package io.genericark.core.node;

import io.genericark.core.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The right to act, as a node knows it by its own clock.
 *
 * <p>A round that a majority has acknowledged extends the lease, counted from when the round was sent. A voter's promise counts from when
 * it answers, which is later, so the lease ends first. Counted from the arrival of the answers, a delayed one could extend the lease beyond
 * the promises.
 *
 * @param lastRound the number of the last heartbeat round sent
 * @param open rounds that may still be acknowledged by a majority and would extend the lease, oldest first
 * @param untilNanos the end of the lease; {@link #NONE} before the first one
 * @param frozenUntilNanos after a jump of the clock has ended the lease: how long the frozen services wait for another; otherwise
 *     {@link #NONE}
 */
@RecordBuilder
public record Lease(long lastRound, List<Round> open, long untilNanos, long nextHeartbeatNanos, long frozenUntilNanos)
        implements LeaseBuilder.With {
    /** Earlier than any time of the clock. */
    public static final long NONE = Long.MIN_VALUE;

    /** Later than any time of the clock, with room for arithmetic. */
    public static final long ENDLESS = Long.MAX_VALUE / 2;

    public Lease {
        open = List.copyOf(open);
    }

    public static Lease none(long now) {
        return new Lease(0, List.of(), NONE, now, NONE);
    }

    public boolean isFrozen() {
        return frozenUntilNanos != NONE;
    }

    /** Returns this lease after a pause that the clock did not count: everything was sent that much earlier. */
    public Lease agedBy(long nanos) {
        var older = open.stream()
                .map(r -> new Round(r.number(), r.sentNanos() - nanos, r.acks()))
                .toList();
        return withOpen(older).withUntilNanos(untilNanos == NONE ? NONE : untilNanos - nanos);
    }

    public boolean runs(long now) {
        return untilNanos != NONE && now < untilNanos;
    }

    /** One heartbeat round: when it was sent, and which voters acknowledged it. */
    public record Round(long number, long sentNanos, SortedSet<NodeId> acks) {
        public Round {
            acks = Collections.unmodifiableSortedSet(new TreeSet<>(acks));
        }

        public Round with(NodeId voter) {
            var more = new TreeSet<>(acks);
            more.add(voter);
            return new Round(number, sentNanos, more);
        }
    }
}

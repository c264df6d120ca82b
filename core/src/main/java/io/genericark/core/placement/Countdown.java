package io.genericark.core.placement;

import io.genericark.core.NodeId;
import java.util.Comparator;

/**
 * A decision about a hierarchy that waits until a time is over. The state machine has no clock: nodes measure the time, and one of them
 * reports its end.
 *
 * @param node the node that the decision is about
 * @param number the incarnation or epoch for which it counts
 * @param millis how long it waits
 * @param since the log index at which it began, by which nodes name it
 * @param sinceMillis when that was; for people only
 */
public record Countdown(NodeId node, long number, long millis, long since, long sinceMillis)
        implements Comparable<Countdown> {
    private static final Comparator<Countdown> ORDER = Comparator.comparingLong(Countdown::since)
            .thenComparingLong(Countdown::millis)
            .thenComparing(Countdown::node)
            .thenComparingLong(Countdown::number)
            .thenComparingLong(Countdown::sinceMillis);

    /** True for a decision that waits for the same reason. */
    public boolean isFor(NodeId otherNode, long otherNumber, long otherMillis) {
        return node.equals(otherNode) && number == otherNumber && millis == otherMillis;
    }

    @Override
    public int compareTo(Countdown other) {
        return ORDER.compare(this, other);
    }
}

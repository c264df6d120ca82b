package io.genericark.core.state;

import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A change of the cluster's timing that is not finished.
 *
 * @param from the timing before it
 * @param to the timing that an operator asked for
 * @param agreed the nodes that can work with it
 */
public record TimingChange(Stage stage, Timing from, Timing to, SortedSet<NodeId> agreed) {
    /** How far the change has come. */
    public enum Stage {
        /** All running nodes check whether they can work with the new timing; the old one applies. */
        PROPOSED,
        /** The new timing applies, but a lease that was granted by the old one may still run. */
        UNCONFIRMED
    }

    public TimingChange {
        agreed = Collections.unmodifiableSortedSet(new TreeSet<>(agreed));
    }

    public static TimingChange proposed(Timing from, Timing to) {
        return new TimingChange(Stage.PROPOSED, from, to, new TreeSet<>());
    }

    public TimingChange agreedBy(NodeId node) {
        var more = new TreeSet<>(agreed);
        more.add(node);
        return new TimingChange(stage, from, to, more);
    }

    public TimingChange applied() {
        return new TimingChange(Stage.UNCONFIRMED, from, to, new TreeSet<>());
    }

    /** True while nodes are asked whether they can work with this timing. */
    public boolean proposes(Timing timing) {
        return stage == Stage.PROPOSED && to.equals(timing);
    }
}

package io.genericark.core.replication;

import io.genericark.core.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The standbys that a primary waits for: a write is acknowledged when {@code count} of these nodes have it on their disks. With fewer nodes
 * than that, no write is acknowledged.
 */
public record Acknowledgers(SortedSet<NodeId> nodes, int count) {
    /** The primary acknowledges writes alone. */
    public static final Acknowledgers NONE = new Acknowledgers(new TreeSet<>(), 0);

    public Acknowledgers {
        nodes = Collections.unmodifiableSortedSet(count == 0 ? new TreeSet<>() : new TreeSet<>(nodes));
    }

    /** The strongest promise that holds for writes under either. */
    public Acknowledgers or(Acknowledgers other) {
        var both = new TreeSet<>(nodes);
        both.addAll(other.nodes);
        return new Acknowledgers(both, Math.min(count, other.count));
    }

    /** Among any this many of the nodes, one has every acknowledged write. */
    public int quorum() {
        return Math.max(0, nodes.size() - count + 1);
    }

    /** Whether no write can be acknowledged. */
    public boolean areTooFew() {
        return nodes.size() < count;
    }

    /** Whether this promise would still hold if the node acknowledged writes. */
    public boolean allows(NodeId node) {
        return count == 0 || nodes.contains(node);
    }
}

package io.genericark.core.history;

import io.genericark.core.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of an operation: where a hierarchy came from, where it went, and where it was asked to go.
 *
 * @param from the node that had the hierarchy before; null when none had it
 * @param to the node that has it, or gets it next; null when none does
 * @param asked the node that an operator asked for; null when the cluster chose one
 * @param nodes all nodes that took part
 */
public record Route(
        @Nullable NodeId from,
        @Nullable NodeId to,
        @Nullable NodeId asked,
        SortedSet<NodeId> nodes) {
    static final Route NONE = new Route(null, null, null, new TreeSet<>());

    public Route {
        nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
    }

    static Route on(NodeId node) {
        return NONE.via(node);
    }

    static Route from(@Nullable NodeId from, @Nullable NodeId asked) {
        return new Route(from, null, asked, new TreeSet<>()).via(from).via(asked);
    }

    /** Whether another node than the requested one has got the hierarchy. */
    public boolean missed() {
        return asked != null && !asked.equals(to);
    }

    Route asking(@Nullable NodeId target) {
        return new Route(from, to, target, nodes).via(target);
    }

    Route to(@Nullable NodeId next) {
        return new Route(from, next, asked, nodes).via(next);
    }

    private Route via(@Nullable NodeId node) {
        if (node == null) {
            return this;
        }
        var more = new TreeSet<>(nodes);
        more.add(node);
        return new Route(from, to, asked, more);
    }
}

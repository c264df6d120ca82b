package io.genericark.core.state;

import io.genericark.core.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A store that an operator has chosen, and that does not vote yet.
 *
 * @param id the name in the object, which no other object has
 * @param address where it is, as {@code ark.store} would say
 * @param foundBy the nodes that have found it there
 */
public record StoreChange(String id, String address, SortedSet<NodeId> foundBy) {
    public StoreChange {
        foundBy = Collections.unmodifiableSortedSet(new TreeSet<>(foundBy));
    }

    /** True when every node of the cluster has found it. */
    public boolean isFound(ClusterState state) {
        return foundBy.containsAll(state.nodes().keySet());
    }

    public StoreChange with(NodeId finder) {
        var more = new TreeSet<>(foundBy);
        more.add(finder);
        return new StoreChange(id, address, more);
    }
}

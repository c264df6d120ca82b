package io.genericark.core.history;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The open operations that no hierarchy and no node of a new state has continued yet. Indexed, since a takeover opens one for each hierarchy. */
final class UnclaimedOperations {
    private final List<Operation> all;
    private final Map<Tag, List<Integer>> ofResources = new TreeMap<>();
    private final Map<NodeId, List<Integer>> ofNodes = new TreeMap<>();
    private final BitSet unclaimed = new BitSet();

    UnclaimedOperations(List<Operation> all) {
        this.all = all;
        unclaimed.set(0, all.size());
        for (var position = 0; position < all.size(); position++) {
            var operation = all.get(position);
            if (operation.kind().isOfNode()) {
                index(ofNodes, operation.route().nodes(), position);
            } else {
                index(ofResources, operation.tags(), position);
            }
        }
    }

    private static <K> void index(Map<K, List<Integer>> positions, Iterable<K> keys, int position) {
        for (var key : keys) {
            positions.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(position);
        }
    }

    /** Removes and returns the first one about any of its members; null when there is none. */
    @Nullable
    Operation claim(Hierarchy hierarchy) {
        return claim(ofResources, hierarchy.members());
    }

    @Nullable
    Operation claim(NodeId node) {
        return claim(ofNodes, List.of(node));
    }

    private <K> @Nullable Operation claim(Map<K, List<Integer>> positions, Iterable<K> keys) {
        var first = all.size();
        for (var key : keys) {
            for (int position : positions.getOrDefault(key, List.of())) {
                first = unclaimed.get(position) ? Math.min(first, position) : first;
            }
        }
        unclaimed.clear(first);
        return first < all.size() ? all.get(first) : null;
    }

    List<Operation> rest() {
        return unclaimed.stream().mapToObj(all::get).toList();
    }
}

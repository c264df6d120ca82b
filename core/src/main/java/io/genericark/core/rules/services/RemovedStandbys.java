package io.genericark.core.rules.services;

import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import java.util.TreeMap;

/**
 * Remembers the hierarchies whose last standby was removed from the cluster. Their priorities look like those of a hierarchy that was made
 * for one node, and only they are a problem. That ends when an operator extends the hierarchy, even to the node that it has already.
 *
 * <p>The record decides no placement. Without it, the status would call a service ok that has just lost its ability to fail over.
 */
public final class RemovedStandbys {

    private RemovedStandbys() {}

    /** Updates the record of removed standbys, after a command that may have removed a node. */
    public static void settle(ClusterTransaction tx) {
        if (!tx.has(Feature.REMOVED_STANDBYS)) {
            return;
        }
        for (var node : tx.before.nodes().keySet()) {
            if (!tx.nodes.containsKey(node)) {
                Hierarchies.all(tx.before).stream()
                        .filter(hierarchy -> wasLast(tx, hierarchy, node))
                        .forEach(hierarchy -> remember(tx, hierarchy, node));
            }
        }
    }

    private static boolean wasLast(ClusterTransaction tx, Hierarchy hierarchy, NodeId removed) {
        return hierarchy.isExtendedTo(removed, tx.before.resources())
                && tx.nodes.keySet().stream()
                                .filter(node -> hierarchy.isExtendedTo(node, tx.resources))
                                .count()
                        == 1;
    }

    private static void remember(ClusterTransaction tx, Hierarchy hierarchy, NodeId removed) {
        var all = new TreeMap<>(tx.reconfiguration.removedStandbys());
        hierarchy.members().forEach(tag -> all.put(tag, removed));
        tx.reconfiguration = tx.reconfiguration.withRemovedStandbys(all);
    }

    /** Drops the record of a resource that an operator has extended or deleted. */
    static void forget(ClusterTransaction tx, Tag tag) {
        tx.reconfiguration =
                tx.reconfiguration.withRemovedStandbys(SortedMaps.without(tx.reconfiguration.removedStandbys(), tag));
    }
}

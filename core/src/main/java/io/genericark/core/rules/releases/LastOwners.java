package io.genericark.core.rules.releases;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Tracking;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.Feature;

/**
 * Remembers where each resource was last in service, and what that node has observed. Only a maintenance that begins during a failover places by it.
 *
 * <p>The record outlasts the placement, and only the first end of an ownership is noted. So after a failed start elsewhere it still names
 * the node that really had the resource. Without it, a maintenance would not know which node to wait for, and the next owner would not
 * learn that the check of the resource is misleading.
 */
public final class LastOwners {

    private LastOwners() {}

    public static void inService(ClusterTransaction tx, Tag tag, NodeId node, Tracking reported) {
        var tracking = reported.isKnown() ? reported : tx.state().trackingOf(tag);
        var now = new LastOwner(node, LastOwner.Ending.NOT_YET, 0, tracking);
        if (tx.has(Feature.LAST_OWNERS) && !now.equals(tx.lastOwners.get(tag))) {
            tx.lastOwners = tx.lastOwners.with(tag, now);
        }
    }

    public static void released(ClusterTransaction tx, Hierarchy hierarchy, NodeId node) {
        var failed = tx.placement(hierarchy).failedOn().containsKey(node);
        ended(tx, hierarchy, node, failed ? LastOwner.Ending.FAILED : LastOwner.Ending.MOVED);
    }

    public static void ended(ClusterTransaction tx, Hierarchy hierarchy, NodeId node, LastOwner.Ending ending) {
        for (var tag : hierarchy.members()) {
            var last = tx.lastOwners.get(tag);
            if (last != null && last.ending() == LastOwner.Ending.NOT_YET) {
                var isStillWanted = Preconditions.knownResource(tx, tag).wanted()
                        && last.node().equals(node);
                var how = isStillWanted ? ending : LastOwner.Ending.STOPPED;
                tx.lastOwners = tx.lastOwners.with(tag, new LastOwner(last.node(), how, tx.atMillis, last.tracking()));
            }
        }
    }
}

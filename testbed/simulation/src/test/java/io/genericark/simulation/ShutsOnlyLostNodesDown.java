package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.state.ClusterState;
import java.util.HashSet;
import java.util.Set;

/**
 * A node that has joined again is not shut down for the loss of its earlier incarnation. Excepted are nodes that did not wait for an
 * attempt, because others missed the node that made it, and attempts of a node that was paused in a way that it cannot notice.
 */
final class ShutsOnlyLostNodesDown implements Invariant {
    private final Set<NodeId> didNotWait = new HashSet<>();

    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        for (var node : after.nodes().values()) {
            var was = before.nodes().get(node.id());
            if (was != null && was.incarnation() != node.incarnation()) {
                didNotWait.remove(node.id());
                var fence = before.fencing() == null
                        ? null
                        : before.fencing().fences().get(node.id());
                if (fence != null && fence.attempt() != null && !Fences.isBeingShutDown(before, node.id())) {
                    didNotWait.add(node.id());
                }
            }
        }
    }

    @Override
    public void shutDown(World world, Machine by, Machine target) {
        var state = world.log.newest();
        var node = state.nodes().get(target.id);
        if (node != null && node.presence().mayAct() && !didNotWait.contains(target.id) && by.unseenNanos() == 0) {
            throw new Violation(this, world, by + " shuts " + target + " down, which has joined again");
        }
    }
}

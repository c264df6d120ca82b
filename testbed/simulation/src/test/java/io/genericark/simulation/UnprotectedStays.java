package io.genericark.simulation;

import io.genericark.core.placement.Phase;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;

/** What a node has left running is given to no other node while any of it runs there. */
final class UnprotectedStays implements Invariant {
    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        for (var hierarchy : Hierarchies.all(before)) {
            var was = before.placementOf(hierarchy.key());
            var owner = was.owner();
            if (owner == null || was.phase() != Phase.UNPROTECTED) {
                continue;
            }
            for (var tag : hierarchy.members()) {
                var stays = after.resources().containsKey(tag)
                        && owner.equals(after.placementOf(tag).owner());
                if (!stays && world.machine(owner).acting.has(tag)) {
                    throw new Violation(this, world, tag + " was left running on " + owner + " and still runs there");
                }
            }
        }
    }
}

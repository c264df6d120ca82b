package io.genericark.simulation;

import io.genericark.core.Tag;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;

/** In a cluster that has settled, nothing runs beside what it never runs with, nor without what it runs only with. */
final class RunsBesideWhatItMay implements Invariant {
    @Override
    public void settled(World world) {
        var state = world.log.newest();
        state.policies().rules().colocations().forEach((tag, colocation) -> {
            var owner = state.placementOf(tag).owner();
            if (owner == null) {
                return;
            }
            for (var other : state.resources().keySet()) {
                var together = owner.equals(state.placementOf(other).owner());
                var isForbidden = together
                        ? colocation.neverWith().contains(other)
                        : colocation.onlyWith().contains(other);
                if (isForbidden && !Hierarchies.of(state, tag).members().contains(other)) {
                    throw new Violation(
                            this,
                            world,
                            tag + " is on " + owner + ", and " + other + " on "
                                    + state.placementOf(other).owner() + ": " + colocation);
                }
            }
        });
    }

    /** True when the hierarchy of this resource may move because of others. */
    static boolean binds(ClusterState state, Tag tag) {
        var constrained = state.policies().rules().colocations().keySet();
        return Hierarchies.of(state, tag).members().stream().anyMatch(constrained::contains);
    }
}

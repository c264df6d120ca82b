package io.genericark.simulation;

import io.genericark.core.state.ClusterState;

/** A new epoch is assigned only while a majority of the log's voters runs and is connected. */
final class PlacedWithQuorum implements Invariant {
    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        if (after.epoch() == before.epoch() || world.agenda.now() == 0) {
            return;
        }
        var up = before.voters().stream().filter(v -> world.machine(v).isUp()).count();
        var store = before.voters().stream().anyMatch(v -> world.store.votesFor(v, before) > 0) ? 1 : 0;
        if (up + store < world.disks.majority(before)) {
            throw new Violation(this, world, "a hierarchy was placed while " + up + " of " + before.voters() + " ran");
        }
    }
}

package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** After a stop of the cluster, a service starts on the node that it had, if that node can take it and no operator has decided otherwise. */
final class StartsWhereItRan implements Invariant {
    private final Map<Tag, NodeId> homes = new HashMap<>();

    @Override
    public void decided(World world, Command command, ClusterState before, ClusterState after) {
        switch (command) {
            case Command.StopCluster _
            when before.has(Feature.START_ON_LAST_OWNER) ->
                Hierarchies.withPlacement(before, placement -> placement.phase() == Phase.PLACED)
                        .forEach(hierarchy -> homes.put(
                                hierarchy.key(),
                                Objects.requireNonNull(
                                        before.placementOf(hierarchy.key()).owner())));
            case Command.Restore _,
                    Command.Remove _,
                    Command.Switchover _,
                    Command.SwitchoverDue _,
                    Command.Depend _,
                    Command.Undepend _,
                    Command.DeleteResource _ -> homes.clear();
            default -> {}
        }
        for (var tag : List.copyOf(homes.keySet())) {
            var placement = after.placementOf(tag);
            var home = placement.phase() == Phase.PLACED ? homes.remove(tag) : null;
            if (home != null
                    && !home.equals(placement.owner())
                    && world.database == null
                    && !RunsBesideWhatItMay.binds(after, tag)
                    && !placement.failedOn().containsKey(home)
                    && Candidates.obstacleOnRequest(after, Hierarchies.of(after, tag), home) == null) {
                throw new Violation(
                        this,
                        world,
                        tag + " ran on " + home + " before the cluster was stopped, and is now " + placement);
            }
        }
    }
}

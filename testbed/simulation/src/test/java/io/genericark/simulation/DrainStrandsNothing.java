package io.genericark.simulation;

import io.genericark.core.Pass;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.WithoutSafeguards;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.data.Elections;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.QuorumEnd;
import java.util.Objects;

/** When a drain that is not forced stops a service, all releases are finished on a copy of the state. No service may be left without a node. */
final class DrainStrandsNothing implements Invariant {
    @Override
    public void decided(World world, Command command, ClusterState before, ClusterState after) {
        var running = Hierarchies.withPlacement(before, placement -> placement.phase() == Phase.PLACED).stream()
                .filter(before::anyWanted)
                .toList();
        var stopped = running.stream()
                .filter(hierarchy -> after.placementOf(hierarchy.key()).phase() != Phase.PLACED)
                .toList();
        var isQuiet = running.size()
                        == Hierarchies.all(before).stream()
                                .filter(before::anyWanted)
                                .count()
                && Hierarchies.withPlacement(before, placement -> placement.phase() == Phase.RELEASING)
                        .isEmpty();
        if (!isQuiet
                || stopped.isEmpty()
                || running.stream().anyMatch(hierarchy -> breaksItsColocation(before, hierarchy))
                || !before.has(Feature.SAFE_DRAINS)
                || !stopped.stream()
                        .allMatch(hierarchy ->
                                !isSwitchedOver(before, hierarchy) && isDrained(command, after, hierarchy))) {
            return;
        }
        var end = finished(world, after);
        for (var hierarchy : running) {
            if (end.placementOf(hierarchy.key()).phase() == Phase.OUT && !Elections.isInProgress(end, hierarchy)) {
                throw new Violation(
                        this, world, "after " + command + ", a drain leaves " + hierarchy.name() + " without a node");
            }
        }
    }

    /** A drain ends a node's maintenance. What that maintenance has kept against a policy is then stopped by the policy. */
    private static boolean breaksItsColocation(ClusterState state, Hierarchy hierarchy) {
        var owner = Objects.requireNonNull(state.placementOf(hierarchy.key()).owner());
        return state.node(owner).mode() == NodeMode.MAINTENANCE
                && ColocationConstraints.obstacle(state, hierarchy, owner) != null;
    }

    private static boolean isSwitchedOver(ClusterState state, Hierarchy hierarchy) {
        var move = state.placementOf(hierarchy.key()).move();
        return move != null && move.kind().isRequest() && move.isPreparing();
    }

    private static boolean isDrained(Command command, ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var id = placement.owner();
        if (id == null
                || placement.phase() != Phase.RELEASING
                || placement.failedOn().containsKey(id)) {
            return false;
        }
        var owner = state.node(id);
        return owner.mode() == NodeMode.STANDBY
                && owner.drain() == Drain.SAFE
                && owner.presence() == MembershipState.JOINED
                && (command instanceof Command.SetMode
                        || command instanceof Command.EndMode
                        || !(command instanceof Command.OperatorCommand))
                && !state.isStopped()
                && QuorumEnd.announcedBy(state).isEmpty();
    }

    private static ClusterState finished(World world, ClusterState start) {
        var state = start;
        for (var round = 0; round <= start.placements().size(); round++) {
            for (var hierarchy : Hierarchies.withPlacement(state, placement -> placement.phase() == Phase.RELEASING)) {
                var placement = state.placementOf(hierarchy.key());
                var released = new Command.Released(
                        Objects.requireNonNull(placement.owner()),
                        placement.incarnation(),
                        placement.epoch(),
                        hierarchy.key());
                state = WithoutSafeguards.apply(
                                state,
                                state.index() + 1,
                                new Submission(released, "simulation", 0),
                                world.rules(),
                                Pass.NARROWED)
                        .state();
            }
        }
        return state;
    }
}

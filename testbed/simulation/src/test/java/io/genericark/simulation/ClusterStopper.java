package io.genericark.simulation;

import io.genericark.core.Safeguard;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;

/** Under some seeds, stops the cluster at a bad moment and starts it again. No hierarchy is in service or placed meanwhile. */
final class ClusterStopper implements Invariant {
    /** Separates its random stream from all others, so that each seed without a stop keeps its meaning. */
    private static final long STREAM = 0x73746F70;

    private static final double SEEDS = 0.1;

    static boolean isIn(World world) {
        return new Chance(world.plan.seed() ^ STREAM).happens(SEEDS) && world.safeguards.containsAll(Safeguard.ALL);
    }

    static void schedule(World world, Operator operator) {
        if (!isIn(world)) {
            return;
        }
        var chance = new Chance(~world.plan.seed() ^ STREAM);
        world.invariants.add(new ClusterStopper());
        world.agenda.in(chance.millis(0, world.plan.faultsMillis()), () -> {
            if (!world.isCalm() && world.log.newest().has(Feature.EXPLICIT_MODES)) {
                operator.ask(new Command.StopCluster());
                world.agenda.in(chance.millis(100, 8_000), () -> operator.ask(new Command.StartCluster()));
            }
        });
    }

    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        if (after.isStopped()) {
            for (var hierarchy : Hierarchies.withPlacement(after, placement -> placement.phase() == Phase.PLACED)) {
                throw new Violation(this, world, hierarchy.name() + " has a node, although the cluster is stopped");
            }
        }
    }
}

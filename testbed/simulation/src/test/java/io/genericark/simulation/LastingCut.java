package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Phase;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Fence;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * After the cluster has settled, the heartbeats of one node are blocked permanently, in one direction or both, to one peer
 * or to all, while the log's connections work. What is in service on another node stays there without an interruption; what
 * the node itself owned moves once, or not at all.
 */
final class LastingCut implements Invariant {
    /** Which heartbeats are blocked. */
    private enum Kind {
        NONE,
        TO_AND_FROM_ALL,
        TO_ALL,
        FROM_ALL,
        WITH_ONE
    }

    /**
     * The time allowed for a takeover, which may have to wait for a leader of the log, then for the lost node to be off,
     * then for an answer.
     */
    private static final int TAKEOVER_SECONDS = 8;

    /** A machine that starts again at once is heard before it is confirmed off, and is shut down once more after a pause. */
    private static final int FENCING_SECONDS = 120;

    private final SortedMap<Tag, Long> elsewhere = new TreeMap<>();
    private long epochAfterwards = -1;
    private boolean began;

    /** Runs this part of the simulation to its end. */
    static void play(World world) {
        var chance = new Chance(world.plan.seed() ^ Plan.CUTS);
        var kind = chance.pick(List.of(Kind.values()));
        var voters = List.copyOf(world.log.newest().voters());
        if (kind == Kind.NONE || voters.size() < 3 || world.silent.exists()) {
            return; // with two voters, neither would have a majority; what is silent moves once more when its node is
            // lost
        }
        var cut = new LastingCut();
        world.invariants.add(cut);
        var victim = chance.pick(voters);
        world.trace.add(world.agenda.now(), "*", () -> "heartbeats are blocked " + kind + " " + victim);
        cut.begin(world, kind == Kind.WITH_ONE ? null : victim);
        block(world, kind, victim, chance.pick(voters));
        var patience = 3 * world.log.newest().timing().promiseNanos() + 2 * World.SECOND;
        world.until(world.agenda.now() + patience);
        for (var i = 0; i < (isFencing(world) ? FENCING_SECONDS : TAKEOVER_SECONDS) && isOneOut(world); i++) {
            world.until(world.agenda.now() + World.SECOND);
        }
        cut.epochAfterwards = world.log.newest().epoch();
        world.until(world.agenda.now() + patience);
    }

    private static boolean isFencing(World world) {
        var fencing = world.log.newest().fencing();
        return fencing != null
                && fencing.fences().values().stream().anyMatch(fence -> fence.state() == Fence.State.NEEDED);
    }

    private static boolean isOneOut(World world) {
        return world.log.newest().placements().values().stream().anyMatch(placement -> placement.phase() == Phase.OUT);
    }

    private static void block(World world, Kind kind, NodeId victim, NodeId one) {
        for (var other : world.log.newest().voters()) {
            if (kind != Kind.FROM_ALL && (kind != Kind.WITH_ONE || other.equals(one))) {
                world.network.filter(victim, other, Long.MAX_VALUE / 2);
            }
            if (kind != Kind.TO_ALL && (kind != Kind.WITH_ONE || other.equals(one))) {
                world.network.filter(other, victim, Long.MAX_VALUE / 2);
            }
        }
    }

    /** Records the resources that the cut must not affect. */
    private void begin(World world, @Nullable NodeId victim) {
        var state = world.log.newest();
        for (var tag : state.resources().keySet()) {
            var placement = state.placementOf(tag);
            var owner = placement.owner();
            if (owner != null
                    && !owner.equals(victim)
                    && !RunsBesideWhatItMay.binds(state, tag)
                    && world.machine(owner).acting.works(tag)) {
                elsewhere.put(tag, placement.epoch());
            }
        }
        began = true;
    }

    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        if (!began) {
            return;
        }
        elsewhere.forEach((tag, epoch) -> {
            var placement = after.placementOf(tag);
            if (placement.epoch() != epoch
                    || placement.phase() != before.placementOf(tag).phase()) {
                throw new Violation(
                        this,
                        world,
                        Hierarchies.of(after, tag).name() + " was in service on a healthy node, and moves: "
                                + placement);
            }
        });
        if (epochAfterwards >= 0 && after.epoch() != epochAfterwards) {
            throw new Violation(this, world, "hierarchies go on moving while heartbeats of one node are blocked");
        }
    }
}

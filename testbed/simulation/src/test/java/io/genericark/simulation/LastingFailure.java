package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * After a cluster of two nodes with a store has settled and the vote of the store rests, one of the three fails for good, or the nodes
 * are parted. A service goes on without an interruption unless its node has failed; then the other node takes it over.
 */
final class LastingFailure implements Invariant {
    private enum Kind {
        STORE_AWAY,
        NODE_DIES,
        NODES_PARTED
    }

    private static final long PATIENCE_SECONDS = 30;
    private final SortedMap<Tag, Machine> uninterrupted = new TreeMap<>();

    /** Runs this part of the simulation to its end. */
    static void play(World world) {
        if (world.log.newest().store() == null
                || !world.safeguards.containsAll(Safeguard.ALL) // without a safeguard, a run must show the harm itself
                || world.silent.exists()
                || world.log.newest().voters().size() < 2) {
            return;
        }
        var failure = new LastingFailure();
        // a late write of a dead process is noticed only at the next read, a minute later
        for (var i = 0; i < 4 * PATIENCE_SECONDS && world.store.vote().of() != null; i++) {
            world.until(world.agenda.now() + World.SECOND);
        }
        if (world.store.vote().of() != null) {
            throw new Violation(failure, world, "the vote of the store does not come to rest: " + world.store.vote());
        }
        var chance = new Chance(world.plan.seed() ^ Plan.CUTS);
        failure.begin(world, chance.pick(List.of(Kind.values())), chance.pick(List.copyOf(world.machines())));
        world.until(world.agenda.now() + PATIENCE_SECONDS * World.SECOND);
        failure.end(world);
    }

    private void begin(World world, Kind kind, Machine victim) {
        world.trace.add(world.agenda.now(), "*", () -> "for good: " + kind + " " + victim);
        var owners = world.machines().stream().filter(m -> !m.acting.isEmpty()).toList();
        for (var machine : owners) {
            // when both nodes have services and are parted, one of them must stop its own
            var stays = kind == Kind.NODES_PARTED ? owners.size() == 1 : kind == Kind.STORE_AWAY || machine != victim;
            machine.acting.all().keySet().stream()
                    .filter(tag -> stays && machine.acting.works(tag))
                    .filter(tag -> !RunsBesideWhatItMay.binds(world.log.newest(), tag))
                    .forEach(tag -> uninterrupted.put(tag, machine));
        }
        world.invariants.add(this);
        switch (kind) {
            case STORE_AWAY -> world.store.away(Long.MAX_VALUE / 2);
            case NODE_DIES -> victim.crash();
            case NODES_PARTED -> {
                for (var other : world.machines()) {
                    world.network.cut(victim.id, other.id, Long.MAX_VALUE / 2);
                    world.network.cut(other.id, victim.id, Long.MAX_VALUE / 2);
                }
            }
        }
    }

    @Override
    public void check(World world) {
        uninterrupted.forEach((tag, machine) -> {
            if (!machine.acting.has(tag)) {
                throw new Violation(this, world, tag + " is interrupted on " + machine);
            }
        });
    }

    private void end(World world) {
        var state = world.log.newest();
        for (var tag : state.resources().keySet()) {
            var works = world.machines().stream().anyMatch(m -> m.acting.works(tag));
            if (!works && isPossible(world, tag)) {
                throw new Violation(this, world, tag + " runs nowhere: " + state.placementOf(tag));
            }
        }
    }

    /** True when the node that has quorum can take the hierarchy. */
    private static boolean isPossible(World world, Tag tag) {
        var state = world.log.newest();
        var hierarchy = Hierarchies.of(state, tag);
        @Nullable NodeId survivor = world.store.vote().of();
        return survivor != null
                && state.placementOf(tag).failedOn().isEmpty()
                && Candidates.obstacle(state, hierarchy, survivor) == null;
    }
}

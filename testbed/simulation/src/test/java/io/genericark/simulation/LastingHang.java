package io.genericark.simulation;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.LogHealth;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * After the cluster has settled, state disks hang. A node whose disk hangs for long is lost if the others can decide without it and take
 * over one of its services. No other service is interrupted.
 */
final class LastingHang implements Invariant {
    private enum Kind {
        /** One disk, for less than counts as long. */
        SHORT,
        ONE,
        /** The disk of the node that has the vote of the store hangs. */
        HOLDER,
        /** The disk hangs on a node whose services are extended to no other. */
        IRREPLACEABLE,
        /** So many disks hang that the rest is no majority. */
        MAJORITY
    }

    private static final long LONG_NANOS = LogHealth.LONG_AFTER_NANOS / HungDisks.SPEED;
    private static final long FOR_GOOD = Long.MAX_VALUE / 2;
    private static final int PATIENCE_SECONDS = 60;

    /** Longer than a long hang and the longest lease. */
    private static final int WATCHED_SECONDS = 20;

    private final SortedMap<Tag, Machine> uninterrupted = new TreeMap<>();

    /** Runs this part of the simulation to its end. */
    static void play(World world) {
        if (world.silent.exists() || !await(world, () -> world.store.vote().of() == null)) {
            return;
        }
        var chance = world.hungDisks.chance;
        var members = world.log.newest().voters().stream().map(world::machine).toList();
        var owners = members.stream().filter(m -> !m.acting.isEmpty()).toList();
        var victim = chance.pick(owners.isEmpty() || chance.happens(0.3) ? members : owners);
        new LastingHang()
                .play(
                        world,
                        chance.pick(List.of(Kind.values())),
                        victim,
                        members.stream().filter(m -> m != victim).toList());
    }

    private void play(World world, Kind kind, Machine victim, List<Machine> others) {
        world.trace.add(world.agenda.now(), "*", () -> "for good: a hang of kind " + kind + " on " + victim);
        var hasStore = world.log.newest().store() != null;
        if (kind == Kind.HOLDER && hasStore && !leaveTheVoteWith(world, victim, others.getFirst())) {
            return;
        }
        if (kind == Kind.IRREPLACEABLE) {
            for (var tag : List.copyOf(victim.acting.all().keySet())) {
                others.forEach(other -> world.submit(new Command.Unextend(tag, other.id)));
            }
            world.disks.storedEverywhere(world.log.newest().index());
        }
        var state = world.log.newest();
        var hung = new ArrayList<>(List.of(victim));
        if (kind == Kind.MAJORITY) {
            hung.addAll(
                    others.subList(0, Math.min(others.size(), others.size() + (hasStore ? 2 : 1) - state.majority())));
        }
        var canDecide = state.nodes().size() - hung.size() + (hasStore ? 1 : 0) >= state.majority();
        var mayBeLost = canDecide && kind != Kind.SHORT && (kind != Kind.IRREPLACEABLE || victim.acting.isEmpty());
        var mustBeLost = mayBeLost && (victim.acting.isEmpty() || hasSuccessor(state, victim, others));
        (mayBeLost ? others : world.machines()).forEach(machine -> protect(state, machine));
        world.invariants.add(this);
        hung.forEach(machine -> world.hungDisks.hang(machine, kind == Kind.SHORT ? LONG_NANOS - 1 : FOR_GOOD));

        var isLost = world.await(
                (mustBeLost ? PATIENCE_SECONDS : WATCHED_SECONDS) * World.SECOND,
                () -> Objects.requireNonNull(world.log.newest().nodes().get(victim.id))
                                .presence()
                        == MembershipState.LOST);
        if (mustBeLost && !isLost) {
            throw new Violation(
                    this,
                    world,
                    "the disk of " + victim + " hangs, and it keeps "
                            + victim.acting.all().keySet());
        }
        if (canDecide && !isLost && !world.log.isLed()) {
            throw new Violation(this, world, "the disk of " + victim + " hangs, and nothing can be decided");
        }
    }

    /** The other node is restarted, and the disk hangs before the vote is given back. */
    private static boolean leaveTheVoteWith(World world, Machine holder, Machine other) {
        if (!other.acting.isEmpty()) {
            return false; // its services would move, and perhaps move back
        }
        var incarnation = other.lastIncarnation();
        other.crash();
        if (!await(world, () -> !world.log.newest().isCurrent(other.id, incarnation))) {
            return false;
        }
        other.boot();
        return await(world, () -> SettledCheck.is(world))
                && Objects.requireNonNull(world.log.newest().store()).isHeldBy(holder.id);
    }

    private static boolean hasSuccessor(ClusterState state, Machine owner, List<Machine> others) {
        return owner.acting.all().keySet().stream()
                .map(tag -> Hierarchies.of(state, tag))
                .anyMatch(hierarchy ->
                        others.stream().anyMatch(other -> Candidates.obstacle(state, hierarchy, other.id) == null));
    }

    private void protect(ClusterState state, Machine machine) {
        machine.acting.all().keySet().stream()
                .filter(tag -> machine.acting.works(tag) && !RunsBesideWhatItMay.binds(state, tag))
                .forEach(tag -> uninterrupted.put(tag, machine));
    }

    private static boolean await(World world, BooleanSupplier condition) {
        return world.await(PATIENCE_SECONDS * World.SECOND, condition);
    }

    @Override
    public void check(World world) {
        uninterrupted.forEach((tag, machine) -> {
            if (!machine.acting.has(tag)) {
                throw new Violation(this, world, tag + " is interrupted on " + machine);
            }
        });
    }
}

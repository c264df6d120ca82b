package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.rules.membership.Recovery;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * After the cluster has settled, all machines but one and the store are lost for good, and an operator recovers the cluster from the
 * survivor's disk. That may lack the last entries of the log. Every wanted service that is extended to the survivor then runs there, under
 * a new epoch, unless it has replicated data: that waits for the operator. Uses its own random stream.
 */
final class LastingLoss implements Invariant {
    private static final long STREAM = 0x7265636F;
    private static final long PATIENCE_NANOS = 60 * World.SECOND;

    private final World world;
    private final Chance chance;

    LastingLoss(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ STREAM);
    }

    /** Runs this part of the simulation to its end; false if the run has none. */
    boolean play() {
        var voters = List.copyOf(world.log.newest().voters());
        if (!chance.happens(0.1)
                || !world.safeguards.containsAll(Safeguard.ALL)
                || voters.size() < 2
                || world.silent.exists()) {
            return false;
        }
        var survivor = world.machine(chance.pick(voters));
        world.trace.add(world.agenda.now(), "*", () -> "for good: only " + survivor + " is left");
        var held = world.log.newest();
        if (chance.happens(0.5)) { // the others go on without it for a while, and move its services
            survivor.crash();
            world.until(world.agenda.now() + 3 * world.covering.promiseNanos());
        }
        world.machines().stream().filter(machine -> machine != survivor).forEach(Machine::destroy);
        world.store.away(StoreExcuses.FOR_GOOD);
        world.disturbances.store.fails(survivor.id, StoreExcuses.FOR_GOOD);
        world.until(world.agenda.now() + 2 * world.covering.promiseNanos());
        held = survivor.isOff() ? held : world.log.newest();
        recover(held, survivor);
        return true;
    }

    private void recover(ClusterState held, Machine survivor) {
        var epoch = world.log.newest().epoch();
        var replicated = held.resources().keySet().stream()
                .filter(tag ->
                        held.data().containsKey(tag) || held.replicationOf(tag).isOn())
                .collect(Collectors.toCollection(HashSet::new));
        survivor.endNode("it starts again with a new log");
        world.log.replace(Recovery.of(
                held,
                survivor.id,
                replicated,
                "operator",
                world.log.newest().index() + 1,
                world.agenda.now() / 1_000_000));
        world.invariants.add(new Invariant() {
            @Override
            public void accepted(Command command) {
                if (command instanceof Command.AcceptData accept) { // the operator answers for that copy
                    replicated.remove(accept.tag());
                }
            }
        });
        survivor.loseDisk(0); // nothing of the old log is replayed
        survivor.boot();
        var state = world.log.newest();
        var services = state.resources().keySet().stream()
                .filter(tag -> mustRun(state, tag, survivor.id, replicated))
                .toList();
        var isBack = world.await(PATIENCE_NANOS, () -> {
            survivor.startNode();
            return world.log.newest().isCurrent(survivor.id, survivor.lastIncarnation())
                    && services.stream().allMatch(survivor.acting::works);
        });
        world.until(world.agenda.now() + 5 * World.SECOND);
        if (!isBack) {
            throw new Violation(
                    this,
                    world,
                    "after the recovery, " + survivor + " runs " + survivor.acting.all() + " of " + services);
        }
        for (var tag : survivor.acting.all().keySet()) {
            var placement = world.log.newest().placementOf(tag);
            if (replicated.contains(tag) || placement.epoch() <= epoch) {
                throw new Violation(this, world, tag + " runs with data or an epoch of the lost cluster: " + placement);
            }
        }
    }

    private static boolean mustRun(ClusterState state, Tag tag, NodeId survivor, Set<Tag> replicated) {
        var hierarchy = Hierarchies.of(state, tag);
        return hierarchy.isExtendedTo(survivor, state.resources())
                && hierarchy.members().stream().noneMatch(replicated::contains)
                && !RunsBesideWhatItMay.binds(state, tag);
    }
}

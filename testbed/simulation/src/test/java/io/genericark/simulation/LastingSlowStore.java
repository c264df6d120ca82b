package io.genericark.simulation;

import io.genericark.core.node.lease.SlowStore;
import io.genericark.simulation.StoreSessions.Pace;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * After the cluster has settled, the store stays slow: for reads, writes or both, and for one node or both. Then a node dies, at a moment
 * when both test the store. Below the limit there is no problem, and the other node's services go on. Above it, the problem is shown within
 * the detection time, and does not flap. Uses its own random stream.
 */
final class LastingSlowStore implements Invariant {
    private static final long STREAM = 0x736C6F77;
    private static final long POLL_NANOS = World.SECOND / 4;

    /** Times of a request, as multiples of the limit. At 1, they are above it as often as below. */
    private static final List<Double> FACTORS = List.of(0.95, 0.95, 0.95, 1.0, 1.05, 2.0, 4.4);

    /** Whether this fault is played in this run. */
    boolean occurs;

    /** The time of a request, as a multiple of the limit. */
    double factor;

    private final World world;
    private final Chance chance;
    private final Set<Machine> showing = new HashSet<>();

    LastingSlowStore(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ STREAM);
        occurs = chance.happens(0.2);
        factor = chance.pick(FACTORS);
    }

    /** Runs this part of the simulation to its end; false if the run has none. */
    boolean play() {
        if (!occurs || !world.judgesOutages() || world.log.newest().store() == null || world.silent.exists()) {
            return false;
        }
        var nodes = world.log.newest().voters().stream().map(world::machine).toList();
        var sessions = world.store.useSessions(chance);
        var excuses = world.disturbances.store;
        if (!world.await(
                2 * StoreExcuses.DETECTION_NANOS,
                () -> rests(nodes) && nodes.stream().noneMatch(excuses::isShownBy))) {
            throw new Violation(this, world, "the store works, but is still a problem, or its vote does not rest");
        }
        var slowed = chance.happens(0.7) ? nodes : List.of(chance.pick(nodes));
        var pace = pace();
        world.trace.add(world.agenda.now(), "*", () -> "for good: the store is slow for " + slowed + ": " + pace);
        slowed.forEach(machine -> sessions.of(machine).pace = pace);
        if (factor > 1) {
            slowed.forEach(machine -> excuses.fails(machine.id, StoreExcuses.FOR_GOOD));
        }
        for (var end = world.agenda.now() + StoreExcuses.DETECTION_NANOS; world.agenda.now() <= end; ) {
            world.until(world.agenda.now() + POLL_NANOS);
            nodes.forEach(machine -> watch(machine, factor >= 1 && slowed.contains(machine)));
        }
        if (factor == 1) { // any request may be the first slow one
            slowed.forEach(machine -> excuses.fails(machine.id, StoreExcuses.FOR_GOOD));
        }
        var limit = SlowStore.limitNanos(world.log.newest().timing(), world.quorumLoss);
        nodes.forEach(machine -> world.agenda.in(chance.nanos(0, 3 * limit), sessions.of(machine)::probe));
        world.until(world.agenda.now() + chance.nanos(0, 3 * limit));
        OkSurvivesAnyLoss.lose(world, chance.pick(nodes));
        slowed.stream()
                .filter(machine -> excuses.isOverlooked(machine.id))
                .findFirst()
                .ifPresent(machine -> {
                    throw new Violation(
                            this, world, "the store is too slow for " + machine + ", which has not said so in time");
                });
        return true;
    }

    private boolean rests(List<Machine> nodes) {
        return world.store.vote().of() == null && nodes.stream().allMatch(world.store::knowsVote);
    }

    private Pace pace() {
        var slow = (long) (factor * SlowStore.limitNanos(world.log.newest().timing(), world.quorumLoss));
        var quick = Pace.QUICK.readNanos();
        var jitter = factor == 1 ? 0.2 : 0.02;
        return chance.pick(List.of(
                new Pace(slow, slow, jitter),
                new Pace(slow, slow, jitter),
                new Pace(quick, slow, jitter),
                new Pace(slow, quick, jitter)));
    }

    private void watch(Machine machine, boolean mayShow) {
        var shows = world.disturbances.store.isShownBy(machine);
        if (shows && !mayShow) {
            throw new Violation(this, world, "the store is quick enough for " + machine + ", and is a problem there");
        } else if (shows) {
            showing.add(machine);
        } else if (showing.contains(machine)) {
            throw new Violation(this, world, "the store is as slow as before, and no longer a problem on " + machine);
        }
    }
}

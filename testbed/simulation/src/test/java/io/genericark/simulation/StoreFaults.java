package io.genericark.simulation;

import java.util.List;

/** Cuts machines off from the store, from each other, or from both. Uses its own random stream. */
final class StoreFaults {
    private enum Kind {
        /** The store answers nobody. */
        AWAY,
        /** The store answers every node, but slowly. */
        SLOW,
        /** One machine does not reach the store. */
        NODE_CUT,
        /** One machine reaches neither the store nor the other machines. */
        NODE_ISOLATED,
        /** The machines do not reach each other. */
        NODES_PARTED
    }

    private final World world;
    private final Chance chance;

    StoreFaults(World world) {
        this.world = world;
        chance = new Chance(~world.plan.seed() ^ StorePlan.STORE);
    }

    void start() {
        if (world.store.plan().gapMillis() > 0) {
            next();
        }
    }

    private void next() {
        world.agenda.in(chance.millis(1, 2 * world.store.plan().gapMillis()), () -> {
            if (!world.isCalm()) {
                strike(chance.pick(List.of(Kind.values())), victim(), chance.mostlyShort(100, 30_000));
                next();
            }
        });
    }

    private Machine victim() {
        var owners = world.machines().stream().filter(m -> !m.acting.isEmpty()).toList();
        return chance.pick(owners.isEmpty() || chance.happens(0.3) ? List.copyOf(world.machines()) : owners);
    }

    private void strike(Kind kind, Machine victim, long forNanos) {
        world.trace.add(
                world.agenda.now(), "store", () -> kind + " " + victim + " for " + forNanos / 1_000_000 + " ms");
        world.strikes++;
        world.disturbances.known();
        switch (kind) {
            case AWAY -> world.store.away(forNanos);
            case SLOW -> world.store.slow(forNanos);
            case NODE_CUT -> world.store.cut(victim.id, forNanos);
            case NODE_ISOLATED -> {
                world.store.cut(victim.id, forNanos);
                part(victim, forNanos);
            }
            case NODES_PARTED -> part(victim, forNanos);
        }
    }

    private void part(Machine victim, long forNanos) {
        for (var other : world.machines()) {
            world.network.cut(victim.id, other.id, forNanos);
            world.network.cut(other.id, victim.id, forNanos);
        }
    }
}

package io.genericark.simulation;

import java.util.List;

/**
 * Pauses machines in ways that their clocks show barely or not at all. Uses its own random stream, so that each seed
 * without such pauses keeps its meaning.
 */
final class Hypervisor {
    private static final int LONGEST_LITTLE_JUMP_MILLIS = 240;

    private final World world;
    private final Chance chance;

    Hypervisor(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ Plan.PAUSES);
    }

    void start() {
        if (world.plan.pauseGapMillis() > 0) {
            next();
        }
    }

    private void next() {
        world.agenda.in(chance.millis(1, 2 * world.plan.pauseGapMillis()), () -> {
            if (!world.isCalm()) {
                stop(victim());
                next();
            }
        });
    }

    /** Mostly a node with resources in service. */
    private Machine victim() {
        var owners = world.machines().stream().filter(m -> !m.acting.isEmpty()).toList();
        return chance.pick(owners.isEmpty() || chance.happens(0.2) ? List.copyOf(world.machines()) : owners);
    }

    private void stop(Machine victim) {
        world.strikes++;
        world.disturbances.known();
        if (chance.happens(0.5)) {
            pause(victim);
        } else {
            stutter(victim, 3 + chance.below(8));
        }
    }

    /** A pause as for a backup or a migration. The log's connections take longer than datagrams to recover. */
    private void pause(Machine victim) {
        var duration = chance.mostlyShort(500, 15_000);
        victim.freeze(duration, Machine.Sign.NONE);
        victim.applySlowly(duration + chance.millis(0, 3_000));
    }

    /** Pauses a machine briefly several times in a row. */
    private void stutter(Machine victim, int times) {
        if (times > 0 && !world.isCalm()) {
            world.strikes++; // it may begin while the machine is paused already, and go on afterwards
            world.disturbances.known();
            var duration = chance.millis(50, LONGEST_LITTLE_JUMP_MILLIS);
            victim.freeze(duration, Machine.Sign.JUMP);
            world.agenda.in(duration + chance.millis(1, 100), () -> stutter(victim, times - 1));
        }
    }
}

package io.genericark.simulation;

import io.genericark.core.Timing;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.StoreTiming;
import java.util.EnumMap;
import java.util.List;

/**
 * Seeds in which the features meet: each has maintenance, policies, changes of nodes and a busy operator, and most have fencing and replicated
 * data. Every third has two nodes and a store. Faults are rarer than under other seeds, so that few interruptions have an excuse.
 */
final class CombinedPlan {
    static final long FIRST_SEED = 5_000_000;

    private static final long SEEDS = 1_000_000;
    private static final long STREAM = 0x636F6D62;

    private CombinedPlan() {}

    static boolean has(long seed) {
        return FIRST_SEED <= seed && seed < FIRST_SEED + SEEDS;
    }

    static boolean hasStore(long seed) {
        return seed % 3 == 0;
    }

    static Plan of(long seed) {
        var chance = new Chance(seed ^ STREAM);
        var weights = new EnumMap<Fault, Integer>(Fault.class);
        for (var fault : Fault.values()) {
            if (new Chance(seed * 31 + fault.name().hashCode()).happens(0.4)) {
                weights.put(fault, 1);
            }
        }
        var store = hasStore(seed);
        return new Plan(
                seed,
                store ? 2 : chance.pick(List.of(2, 3, 3, 3, 4)),
                1,
                2 + chance.below(2),
                store ? Timing.STORE : chance.pick(List.of(Timing.DEFAULT, Timing.DEFAULT, Timing.FAST)),
                seed < UnfinishedOperations.FIRST_SEED ? 60_000 : 30_000,
                chance.pick(List.of(4_000L, 10_000L, 20_000L)),
                weights,
                chance.pick(List.of(0, 0, 0, 10_000)),
                chance.pick(List.of(2, 20)),
                chance.pick(List.of(0, 0, 10_000)),
                Plan.Late.ANYTHING,
                chance.pick(List.of(0, 0, 50_000)),
                chance.pick(List.of(2_000L, 6_000L)),
                Operator.Habit.ANYTHING,
                Timing.DEFAULT.driftPpm(),
                chance.pick(List.of(0L, 0L, 10_000L)),
                chance.pick(List.of(0L, 0L, 20_000L)),
                chance.pick(List.of(0, 0, 300_000)),
                store ? 0 : chance.pick(List.of(0L, 0L, 20_000L)),
                chance.pick(List.of(5_000L, 12_000L)));
    }

    static StorePlan store(long seed) {
        var chance = new Chance(~seed ^ STREAM);
        return hasStore(seed)
                ? new StorePlan(StoreTiming.DEFAULT, 30, 0, 0, 0, 0, chance.pick(List.of(0L, 20_000L)), 30_000)
                : StorePlan.NONE;
    }

    /** Switches on what {@link World} draws for itself. */
    static void combine(World world) {
        var chance = new Chance(world.plan.seed() * 31 ^ STREAM);
        world.fencing = chance.happens(0.2) ? null : chance.pick(List.of(FencingMode.values()));
        world.replicated = chance.happens(0.6);
        world.silent.none();
    }
}

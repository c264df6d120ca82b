package io.genericark.simulation;

import io.genericark.core.Timing;
import io.genericark.core.state.StoreTiming;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The store of a cluster of two nodes, and what goes wrong with it.
 *
 * @param timing null in a cluster without a store
 * @param delayMillis longest time of a request to the store, and of its answer
 * @param slowMillionths share of requests and answers that take up to 15 seconds
 * @param lostMillionths share of requests and answers that are lost
 * @param doubledMillionths share of writes that arrive again later
 * @param lateVotesMillionths share of the commands about the vote that are committed very late
 * @param gapMillis mean time between two faults of the connections to the store; 0 for none
 * @param changeGapMillis mean time between two changes of the store; 0 for none
 */
record StorePlan(
        @Nullable StoreTiming timing,
        int delayMillis,
        int slowMillionths,
        int lostMillionths,
        int doubledMillionths,
        int lateVotesMillionths,
        long gapMillis,
        long changeGapMillis) {
    /** Creates a plan that keeps one store from the beginning to the end. */
    StorePlan(
            @Nullable StoreTiming timing,
            int delayMillis,
            int slowMillionths,
            int lostMillionths,
            int doubledMillionths,
            int lateVotesMillionths,
            long gapMillis) {
        this(timing, delayMillis, slowMillionths, lostMillionths, doubledMillionths, lateVotesMillionths, gapMillis, 0);
    }

    /** Seeds from here on are clusters of two nodes with a store. */
    static final long FIRST_SEED = 1_000_000;

    /** Separates the random stream of the store from all others. */
    static final long STORE = 0x73746F72;

    static final StorePlan NONE = new StorePlan(null, 0, 0, 0, 0, 0, 0);

    static boolean has(long seed) {
        return CombinedPlan.has(seed) ? CombinedPlan.hasStore(seed) : seed >= FIRST_SEED;
    }

    static Timing timing(long seed) {
        return new Chance(seed ^ STORE).pick(List.of(Timing.STORE, Timing.STORE, Timing.DEFAULT));
    }

    static StorePlan of(long seed) {
        if (CombinedPlan.has(seed)) {
            return CombinedPlan.store(seed);
        }
        if (!has(seed)) {
            return NONE;
        }
        var chance = new Chance(~(seed ^ STORE));
        return new StorePlan(
                chance.pick(List.of(StoreTiming.DEFAULT, StoreTiming.DEFAULT, new StoreTiming(500, 3_000))),
                chance.pick(List.of(30, 100, 800)),
                chance.pick(List.of(0, 10_000, 100_000)),
                chance.pick(List.of(0, 10_000, 100_000)),
                chance.pick(List.of(0, 50_000)),
                chance.pick(List.of(0, 0, 300_000)),
                chance.pick(List.of(0L, 3_000L, 8_000L)),
                chance.pick(List.of(0L, 0L, 15_000L)));
    }

    /** A copy in which nothing goes wrong with the store. */
    StorePlan calm() {
        return new StorePlan(timing, 30, 0, 0, 0, 0, 0);
    }
}

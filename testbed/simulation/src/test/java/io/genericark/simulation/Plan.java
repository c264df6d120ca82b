package io.genericark.simulation;

import io.genericark.core.Timing;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What one seed means: the size of the cluster and its faults.
 *
 * <p>Each seed uses a random subset of the faults with random weights ("swarm testing"): runs with every fault at once find
 * less than runs with two frequent faults.
 *
 * @param nodes voters at the start
 * @param spares machines that may be added to the voters later
 * @param faultsMillis how long faults occur; then everything heals
 * @param gapMillis mean time between two faults
 * @param lossMillionths share of datagrams that are lost
 * @param delayMillis longest delay of a datagram
 * @param lateMillionths share of proposals that are committed very late
 * @param late which proposals may be that late
 * @param kitTroubleMillionths share of kit actions that do not simply succeed
 * @param operatorGapMillis mean time between two commands of the operator; 0 for none
 * @param kitGapMillis mean time between two changes of kits on disks; 0 when no kit-host reports its kits
 * @param pauseGapMillis mean time between two pauses of a machine that its clocks barely show; 0 for none
 * @param slowReleaseMillionths share of resources that declare their own release time, which may be longer than the fence
 *     budget; 0: releases are neither slow nor fail permanently
 * @param diskGapMillis mean time between two replaced disks; 0 for none
 * @param maintenanceGapMillis mean time between two changes of parameters, restarts or maintenance modes; 0 for none
 * @param driftPpm the most by which a clock runs too fast or too slow
 */
record Plan(
        long seed,
        int nodes,
        int spares,
        int hierarchies,
        Timing timing,
        long faultsMillis,
        long gapMillis,
        Map<Fault, Integer> weights,
        int lossMillionths,
        int delayMillis,
        int lateMillionths,
        Late late,
        int kitTroubleMillionths,
        long operatorGapMillis,
        Operator.Habit habit,
        long driftPpm,
        long kitGapMillis,
        long pauseGapMillis,
        int slowReleaseMillionths,
        long diskGapMillis,
        long maintenanceGapMillis) {
    /** Separates the random stream for kits from all others. */
    static final long KITS = 0x6B697473;

    /** Selects the random stream for pauses of whole machines. */
    static final long PAUSES = 0x70617573;

    /** Selects the random stream for guards that outlive their node process. */
    static final long GUARDS = 0x67756172;

    /** Selects the random stream for heartbeats that are blocked permanently at the end. */
    static final long CUTS = 0x63757473;

    /** Selects the random stream for slow releases. */
    static final long RELEASES = 0x72656C;

    /** Selects the random stream for lost disks. */
    static final long DISKS = 0x6469736B;

    /** Selects the random stream for a resource that never answers. */
    static final long SILENCE = 0x73696C;
    /** Selects the random stream for changes of parameters, restarts and maintenance. */
    static final long MAINTENANCE = 0x6D61696E;

    /** Selects the random stream for last wills. */
    static final long WILLS = 0x77696C6C;

    /** Selects the random stream for nodes that fall behind. */
    static final long BACKLOGS = 0x6261636B;

    /** Selects the random stream for upgrades. */
    static final long UPGRADES = 0x7570;

    /** Selects the random stream for failures and restarts of single parts. */
    static final long PARTS = 0x70617274;

    static final long TRUE_STATES = 0x74727565;

    /** From this seed up to those with a store, clusters have nine nodes. */
    private static final long FIRST_SEED_OF_NINE = 900_000;

    /** Which proposals may be committed very late. */
    enum Late {
        ANYTHING,
        JOINS
    }

    Plan {
        weights = Map.copyOf(weights);
    }

    static Plan of(long seed) {
        if (CombinedPlan.has(seed)) {
            return CombinedPlan.of(seed);
        }
        if (MixedSystems.has(seed)) {
            return any(seed).kits(4_000).maintained(3_000);
        }
        return StorePlan.has(seed) ? any(seed).pair(StorePlan.timing(seed)) : any(seed);
    }

    private static Plan any(long seed) {
        var chance = new Chance(~seed);
        var weights = new EnumMap<Fault, Integer>(Fault.class);
        for (var fault : Fault.values()) {
            if (chance.happens(0.4)) {
                weights.put(fault, 1 + chance.below(8));
            }
        }
        var few = 2 + chance.below(4);
        return new Plan(
                seed,
                seed >= FIRST_SEED_OF_NINE && !StorePlan.has(seed) ? 9 : few,
                chance.below(2),
                1 + chance.below(3),
                chance.pick(List.of(Timing.DEFAULT, Timing.DEFAULT, Timing.DEFAULT, Timing.FAST, Timing.WAN)),
                40_000,
                chance.pick(List.of(800L, 2_000L, 5_000L)),
                weights,
                chance.pick(List.of(0, 0, 10_000, 100_000, 250_000)),
                chance.pick(List.of(2, 20, 200)),
                chance.pick(List.of(0, 10_000, 100_000)),
                Late.ANYTHING,
                chance.pick(List.of(0, 50_000, 300_000)),
                chance.pick(List.of(0L, 2_000L, 10_000L)),
                Operator.Habit.ANYTHING,
                chance.pick(List.of(0L, Timing.DEFAULT.driftPpm())),
                // separate random streams, so that each seed without these faults keeps its meaning
                new Chance(seed ^ KITS).pick(List.of(0L, 1_000L, 4_000L)),
                new Chance(seed ^ PAUSES).pick(List.of(0L, 0L, 4_000L, 15_000L)),
                new Chance(seed ^ RELEASES).pick(List.of(0, 0, 300_000)),
                new Chance(seed ^ DISKS).pick(List.of(0L, 0L, 8_000L)),
                new Chance(seed ^ MAINTENANCE).pick(List.of(0L, 0L, 3_000L)));
    }

    /** Two voters, which have a store as the third one. There is more time for faults, because the store's leases are long. */
    Plan pair(Timing itsTiming) {
        return changed(copy -> {
            copy.nodes = 2;
            copy.spares = 0;
            copy.timing = itsTiming;
            copy.faultsMillis = 60_000;
            copy.diskGapMillis = 0;
        });
    }

    /** A copy with these faults only. */
    Plan only(Map<Fault, Integer> faults, long meanGapMillis) {
        return changed(copy -> {
            copy.gapMillis = meanGapMillis;
            copy.weights = faults;
        });
    }

    /** A cluster with this many voters, one hierarchy, and clocks that differ as much as the timing allows. */
    Plan small(int voters, Timing itsTiming) {
        return changed(copy -> {
            copy.nodes = voters;
            copy.spares = 0;
            copy.hierarchies = 1;
            copy.timing = itsTiming;
            copy.driftPpm = itsTiming.driftPpm();
        });
    }

    /** An operator with one frequent kind of command, and a log in which many commands are late. */
    Plan busy(Operator.Habit itsHabit, long itsGapMillis, int itsLateMillionths) {
        return changed(copy -> {
            copy.lateMillionths = itsLateMillionths;
            copy.operatorGapMillis = itsGapMillis;
            copy.habit = itsHabit;
        });
    }

    /** Every join is committed late. */
    Plan lateJoins() {
        return changed(copy -> {
            copy.lateMillionths = 1_000_000;
            copy.late = Late.JOINS;
        });
    }

    /** Kits change at this interval; with 0 no kit-host reports its kits. */
    Plan kits(long itsKitGapMillis) {
        return changed(copy -> copy.kitGapMillis = itsKitGapMillis);
    }

    /** A copy in which this share of kit actions does not simply succeed. */
    Plan troubled(int millionths) {
        return changed(copy -> copy.kitTroubleMillionths = millionths);
    }

    /** Machines are paused at this interval; with 0 never. */
    Plan pauses(long itsPauseGapMillis) {
        return changed(copy -> copy.pauseGapMillis = itsPauseGapMillis);
    }

    /** Disks are replaced at this interval; with 0 never. */
    Plan disks(long itsDiskGapMillis) {
        return changed(copy -> copy.diskGapMillis = itsDiskGapMillis);
    }

    /** Parameters and maintenance modes change at this interval; with 0 never. */
    Plan maintained(long itsMaintenanceGapMillis) {
        return changed(copy -> copy.maintenanceGapMillis = itsMaintenanceGapMillis);
    }

    /** A copy in which this share of resources takes longer to release than the release time. */
    Plan slowReleases(int millionths) {
        return changed(copy -> copy.slowReleaseMillionths = millionths);
    }

    /** All faults, each as often as its weight says. */
    List<Fault> urn() {
        var urn = new ArrayList<Fault>();
        for (var fault : Fault.values()) {
            for (var i = 0; i < weights.getOrDefault(fault, 0); i++) {
                urn.add(fault);
            }
        }
        return urn;
    }

    private Plan changed(Consumer<Draft> change) {
        var copy = new Draft();
        change.accept(copy);
        return new Plan(
                copy.seed,
                copy.nodes,
                copy.spares,
                copy.hierarchies,
                copy.timing,
                copy.faultsMillis,
                copy.gapMillis,
                copy.weights,
                copy.lossMillionths,
                copy.delayMillis,
                copy.lateMillionths,
                copy.late,
                copy.kitTroubleMillionths,
                copy.operatorGapMillis,
                copy.habit,
                copy.driftPpm,
                copy.kitGapMillis,
                copy.pauseGapMillis,
                copy.slowReleaseMillionths,
                copy.diskGapMillis,
                copy.maintenanceGapMillis);
    }

    /** The components, to be changed by name. */
    private final class Draft {
        private long seed = seed();
        private int nodes = nodes();
        private int spares = spares();
        private int hierarchies = hierarchies();
        private Timing timing = timing();
        private long faultsMillis = faultsMillis();
        private long gapMillis = gapMillis();
        private Map<Fault, Integer> weights = weights();
        private int lossMillionths = lossMillionths();
        private int delayMillis = delayMillis();
        private int lateMillionths = lateMillionths();
        private Late late = late();
        private int kitTroubleMillionths = kitTroubleMillionths();
        private long operatorGapMillis = operatorGapMillis();
        private Operator.Habit habit = habit();
        private long driftPpm = driftPpm();
        private long kitGapMillis = kitGapMillis();
        private long pauseGapMillis = pauseGapMillis();
        private int slowReleaseMillionths = slowReleaseMillionths();
        private long diskGapMillis = diskGapMillis();
        private long maintenanceGapMillis = maintenanceGapMillis();
    }
}

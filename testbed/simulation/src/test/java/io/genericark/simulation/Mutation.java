package io.genericark.simulation;

import static io.genericark.simulation.Fault.CRASH;
import static io.genericark.simulation.Fault.CUT_ONE_WAY;
import static io.genericark.simulation.Fault.DEAFEN;
import static io.genericark.simulation.Fault.FILTER_DATAGRAMS;
import static io.genericark.simulation.Fault.ISOLATE;
import static io.genericark.simulation.Fault.KILL_GUARD;
import static io.genericark.simulation.Fault.KILL_KIT_HOST;
import static io.genericark.simulation.Fault.KILL_NODE;
import static io.genericark.simulation.Fault.MUTE;
import static io.genericark.simulation.Fault.PAUSE_NODE;
import static io.genericark.simulation.Fault.RESTART_DOUBTER;
import static io.genericark.simulation.Fault.SLOW_APPLY;

import io.genericark.core.Safeguard;
import io.genericark.core.Timing;
import io.genericark.core.state.FencingMode;
import java.util.Map;
import java.util.Set;

/**
 * The faults that reveal the absence of each safeguard. Most show under ordinary plans. Some need a coincidence that is too
 * rare there, and get a plan in which it is frequent. The complete core passes the same plans.
 */
final class Mutation {
    /** The most seeds that are searched for a violation. */
    static final int SEEDS = 2_000;

    private Mutation() {}

    /** A timing in which clocks may differ by a tenth, so that the drift extends the promise by as much as the release time. */
    private static final Timing COARSE_CLOCKS = new Timing(250, 1_500, 500, 100_000);

    static void run(Safeguard removed, long seed, Set<Safeguard> kept) {
        var copy = ForkWorld.SAFEGUARDS.get(removed);
        var cables = PulledCables.SAFEGUARDS.get(removed);
        if (SickServiceRun.SAFEGUARDS.contains(removed)) {
            new SickServiceRun(seed, kept, Trace.none()).run(2 * SickServiceRun.HOUR);
        } else if (PartsRun.SAFEGUARDS.contains(removed)) {
            new PartsRun(seed, kept, Trace.none()).run();
        } else if (cables != null) {
            new PulledCables(cables, seed, kept, Trace.none()).run();
        } else if (copy == null) {
            var world = world(removed, seed, kept, Trace.none());
            world.preparesMoves =
                    removed == Safeguard.PREPARE_BEFORE_MOVE || UnfinishedOperations.SAFEGUARDS.contains(removed);
            world.run();
        } else {
            new ForkWorld(copy, seed, kept, Trace.none()).run();
        }
    }

    private static final Set<Safeguard> OF_FENCING = Set.of(
            Safeguard.TAKEOVER_AFTER_FENCING, Safeguard.FENCE_ONLY_FOR_TAKEOVER, Safeguard.FENCE_ONLY_RIGHT_TARGET);

    /** One safeguard for each cell of the stop rule. */
    private static final Set<Safeguard> OF_STOPS = Set.of(
            Safeguard.REMAINING_PROCESSES_ARE_ENDED,
            Safeguard.HEALTHY_CHECK_BLOCKS,
            Safeguard.FAILED_REMOVE_IS_RELEASED,
            Safeguard.SICK_IS_NOT_STOPPED,
            Safeguard.FAILED_IS_NOT_STOPPED);

    static World world(Safeguard removed, long seed, Set<Safeguard> kept, Trace trace) {
        if (UnfinishedOperations.SAFEGUARDS.contains(removed)) {
            return new World(plan(removed, seed), kept, trace);
        }
        if (removed == Safeguard.FROZEN_IS_NOT_RELEASED) { // its seed was found among those of SimulationTest
            var world = new World(Plan.of(seed), kept, trace);
            world.health.occurs = false;
            world.driller.occur = false;
            world.overloads.only(removed);
            return world;
        }
        if (!StoreMutation.isAbout(removed)) {
            var world = new World(plan(removed, seed), kept, trace);
            world.fencing = OF_FENCING.contains(removed) ? FencingMode.BEFORE : null;
            world.overloads.only(removed);
            world.stepsAreScripts = removed == Safeguard.REPORTED_STEP_IS_AWAITED;
            world.kitsMislead = OF_STOPS.contains(removed) || world.stepsAreScripts;
            world.kitsDeclare = removed == Safeguard.FAILED_IS_NOT_STOPPED;
            world.stepsOverrun = removed == Safeguard.RESET_WHEN_STEP_IS_LATE;
            world.loadsKitsSlowly = removed == Safeguard.POSTPONED_REMOVE_IS_REPEATED;
            if (removed == Safeguard.FENCE_ONLY_RIGHT_TARGET) {
                WrongFencingTarget.addTo(world);
            }
            if (removed == Safeguard.LATE_REPORT_KEEPS_BLOCK) {
                world.invariants.add(new LateReport());
            }
            if (removed == Safeguard.BLOCK_OUTLASTS_RESTART) {
                world.invariants.add(new GuardDiesAtRestart());
            }
            if (removed == Safeguard.ADOPTED_BEFORE_STOP) {
                world.invariants.add(new LateAdoption());
            }
            world.wills = removed == Safeguard.WILL_AFTER_RELEASE || removed == Safeguard.WILL_NAMES_INCARNATION;
            world.driller.occur = removed == Safeguard.DRILL_FAULT_NAMES_INCARNATION
                    || removed == Safeguard.DRILL_RETURNS_DESPITE_OUTAGE;
            world.backlogs = false;
            world.clockSteps.none();
            if (removed == Safeguard.FROZEN_FOR_ONE_HEARTBEAT || removed == Safeguard.STALLED_NODE_DOES_NOT_THAW) {
                world.clockSteps.often();
            }
            world.hungDisks.occur = HungDisks.SAFEGUARDS.contains(removed);
            world.replicated = ReplicatedDisk.SAFEGUARDS.contains(removed);
            world.health.occurs = removed == Safeguard.HEALTH_RETURNS_SLOWLY;
            return world;
        }
        var world = new World(plan(removed, seed), StoreMutation.store(removed), kept, trace);
        world.fencing = null;
        world.driller.occur = false;
        world.wills = false;
        world.backlogs = false;
        world.hungDisks.occur = HungDisks.SAFEGUARDS.contains(removed);
        world.replicated = false;
        world.health.occurs = false;
        world.clockSteps.none();
        world.overloads.only(removed);
        world.silent.none(); // it may take longer to settle than a run lasts
        if (removed == Safeguard.SLOW_STORE_IS_A_PROBLEM) {
            world.slowStore.occurs = true;
            world.slowStore.factor = 4.4; // 2.5 s
        }
        if (removed == Safeguard.VOTE_RESTS_WITH_MEMBER) {
            StoreMutation.loseUnnoticed(world);
        }
        return world;
    }

    static long firstSeed(Safeguard removed) {
        if (UnfinishedOperations.SAFEGUARDS.contains(removed)) {
            return UnfinishedOperations.FIRST_SEED;
        }
        if (ReplicatedDatabase.SAFEGUARDS.contains(removed)) {
            return ReplicatedDatabase.FIRST_SEED;
        }
        return StoreMutation.isAbout(removed) ? StorePlan.FIRST_SEED : 0;
    }

    /** Except for the rule on kits, no kits change and no kit-host reports them, so that seeds found without kits stay valid. */
    static Plan plan(Safeguard removed, long seed) {
        var plan = Plan.of(seed).kits(0).pauses(0).slowReleases(0).disks(0).maintained(0);
        return switch (removed) {
            case DRILL_FAULT_NAMES_INCARNATION, DRILL_RETURNS_DESPITE_OUTAGE ->
                DrillSimulationTest.plan(plan.small(3, Timing.DEFAULT));
            case PROMISE_COVERS_DRIFT -> plan.small(3, COARSE_CLOCKS).only(Map.of(ISOLATE, 4, MUTE, 2), 1_500);
            case PROMISE_AFTER_RESTART ->
                plan.small(3, Timing.WAN).only(Map.of(KILL_NODE, 6, FILTER_DATAGRAMS, 6), 1_500);
            case JOIN_BEFORE_ACK ->
                plan.small(3, Timing.FAST)
                        .only(Map.of(RESTART_DOUBTER, 3, FILTER_DATAGRAMS, 1), 400)
                        .lateJoins();
            case NO_ACK_WHILE_SUSPECTING, ACK_AFTER_CLEAR_APPLIED ->
                plan.small(3, plan.timing())
                        .only(Map.of(CUT_ONE_WAY, 6, MUTE, 4, DEAFEN, 2, SLOW_APPLY, 4), 700)
                        .busy(Operator.Habit.SWITCHOVERS, 10_000, 300_000);
            case ACK_CURRENT_INCARNATION ->
                plan.small(3, plan.timing())
                        .only(Map.of(KILL_NODE, 4, MUTE, 4, FILTER_DATAGRAMS, 4, SLOW_APPLY, 6), 600);
            case SUSPICIONS_ARE_NUMBERED, SUSPICION_NAMES_AUTHOR, SUSPICION_NAMES_TARGET ->
                plan.small(3, plan.timing())
                        .only(Map.of(KILL_NODE, 3, FILTER_DATAGRAMS, 6, DEAFEN, 2), 700)
                        .busy(Operator.Habit.SWITCHOVERS, 10_000, 300_000);
            case WORD_NAMES_EPOCH ->
                plan.small(2, plan.timing())
                        .only(Map.of(SLOW_APPLY, 4), 2_000)
                        .busy(Operator.Habit.SWITCHOVERS, 400, 400_000);
            case VOTERS_CONFIRMED, CONFIRM_AFTER_PROMISES ->
                plan.small(5, Timing.DEFAULT)
                        .only(Map.of(FILTER_DATAGRAMS, 1), 3_000)
                        .busy(Operator.Habit.TRUSTING_VOTERS_GO, 200, 0);
            case ACK_NAMES_VOTERS ->
                plan.small(5, Timing.DEFAULT)
                        .only(Map.of(FILTER_DATAGRAMS, 6, SLOW_APPLY, 1), 3_000)
                        .busy(Operator.Habit.VOTER_CHANGES, 1_000, 0);
            case PROMISE_COVERS_BOTH_TIMINGS ->
                plan.small(3, Timing.WAN).only(Map.of(ISOLATE, 1), 3_000).busy(Operator.Habit.TIMING_CHANGES, 2_000, 0);
            case TIMING_HAS_A_VERSION ->
                plan.small(3, Timing.WAN)
                        .only(Map.of(ISOLATE, 2, SLOW_APPLY, 4), 1_500)
                        .busy(Operator.Habit.TIMING_CHANGES, 2_000, 0);
            case FENCE_WITHIN_BOTH_TIMINGS ->
                plan.small(3, Timing.DEFAULT)
                        .only(Map.of(FILTER_DATAGRAMS, 4, SLOW_APPLY, 6), 500)
                        .busy(Operator.Habit.TIMING_CHANGES, 1_000, 0);
            case CONFIRM_ONLY_UNHEARD ->
                plan.small(3, plan.timing())
                        .only(Map.of(KILL_KIT_HOST, 1), 5_000)
                        .busy(Operator.Habit.WRONG_NODE_CONFIRMED, 2_000, 0);
            case MAINTENANCE_COVERS_SERVICE,
                    DRAIN_STRANDS_NOTHING,
                    FAILURE_PREVENTS_SWITCHBACK,
                    STOP_REMEMBERS_OWNER,
                    SERVICES_STOP_BEFORE_QUORUM_ENDS,
                    BLOCKED_RELEASE_RETURNS -> plan.only(Map.of(), 5_000);
            case RETURN_HAS_NEW_EPOCH ->
                plan.small(2, Timing.DEFAULT)
                        .only(Map.of(), 5_000)
                        .busy(Operator.Habit.SWITCHOVERS, 300, 400_000)
                        .troubled(600_000)
                        .slowReleases(1);
            case KITS_BEFORE_PRIORITY -> Plan.of(seed).kits(1_000).maintained(0);
            case DUE_HIERARCHY_IS_VISITED, REPORT_SETTLES_DEPENDENTS -> plan.busy(Operator.Habit.ANYTHING, 1_000, 0);
            case RESTORE_AFTER_RELEASE, RESET_WHEN_STEP_IS_LATE -> plan.slowReleases(500_000);
            case REPORTED_STEP_IS_AWAITED -> plan.slowReleases(0);
            case LEFT_RUNS_NOWHERE_ELSE, LATE_REPORT_KEEPS_BLOCK ->
                plan.small(3, Timing.FAST)
                        .only(Map.of(ISOLATE, 1), 3_000)
                        .busy(Operator.Habit.SWITCHOVERS, 1_000, 0)
                        .troubled(900_000)
                        .slowReleases(1);
            case BLOCK_OUTLASTS_RESTART ->
                plan.small(3, Timing.FAST)
                        .only(Map.of(), 5_000)
                        .busy(Operator.Habit.SWITCHOVERS, 1_000, 0)
                        .troubled(900_000)
                        .slowReleases(1)
                        .maintained(1_000);
            case RELEASE_OVER_NAMES_EPOCH ->
                plan.small(3, Timing.FAST)
                        .only(Map.of(KILL_NODE, 4, ISOLATE, 4), 3_000)
                        .busy(Operator.Habit.SWITCHOVERS, 1_000, 600_000)
                        .slowReleases(1_000_000);
            case LOST_DISK_DOES_NOT_VOTE ->
                plan.small(3, plan.timing())
                        .only(Map.of(CRASH, 2, ISOLATE, 4), 1_500)
                        .disks(5_000);
            case STALLED_NODE_IS_REPLACED, REPLACED_BY_WORKING_MAJORITY, REPLACED_ONLY_WITH_SUCCESSOR ->
                plan.small(3, Timing.DEFAULT).only(Map.of(), 5_000);
            case RETRY_NAMES_PLACEMENT ->
                plan.small(2, Timing.DEFAULT)
                        .only(Map.of(SLOW_APPLY, 1), 5_000)
                        .busy(Operator.Habit.ANYTHING, 0, 500_000)
                        .troubled(900_000);
            case RELEASE_IS_NUMBERED ->
                plan.small(3, plan.timing()).only(Map.of(ISOLATE, 4, PAUSE_NODE, 4, KILL_GUARD, 2), 800);
            case RELEASE_WHEN_TOLD ->
                plan.small(3, Timing.DEFAULT).only(Map.of(), 1_000).pauses(4_000);
            case PREPARE_BEFORE_MOVE -> plan.small(3, Timing.DEFAULT).only(Map.of(), 5_000);
            case HEALTH_RETURNS_SLOWLY ->
                plan.small(2, Timing.DEFAULT).only(Map.of(), 5_000).troubled(0);
            case OPERATOR_BEFORE_SWITCHBACK -> plan.busy(Operator.Habit.SWITCHOVERS, 3_000, 0);
            case MAINTENANCE_MOVES_NOTHING, KEEPS_RESTORED_PARAMETERS, UNPROTECTED_RUNS_NOWHERE_ELSE ->
                plan.maintained(2_000);
            case LEFT_RUNNING_AFTER_COMMIT, ADOPTED_UNDER_LEASE ->
                plan.small(3, plan.timing())
                        .only(Map.of(ISOLATE, 4, FILTER_DATAGRAMS, 2, SLOW_APPLY, 4), 700)
                        .maintained(1_000);
            case ADOPTED_BEFORE_STOP ->
                plan.small(3, Timing.FAST)
                        .only(Map.of(KILL_NODE, 1), 5_000)
                        .busy(Operator.Habit.ANYTHING, 500, 500_000)
                        .maintained(1_000);
            case STANDSTILLS_AGE_LEASE ->
                plan.small(3, Timing.DEFAULT).only(Map.of(ISOLATE, 1), 2_000).pauses(1_000);
            case FREEZE_AT_CLOCK_JUMP, CLOCK_JUMP_AGES_ROUNDS ->
                plan.small(3, Timing.DEFAULT).only(Map.of(Fault.FREEZE_MACHINE, 1), 1_500);
            case FROZEN_FOR_ONE_HEARTBEAT -> plan.small(3, Timing.DEFAULT).only(Map.of(ISOLATE, 1), 2_000);
            case STALLED_NODE_DOES_NOT_THAW -> plan.small(3, Timing.WAN).only(Map.of(PAUSE_NODE, 1), 700);
            case ENDLESS_LEASE_FOR_SOLE_VOTER -> plan.small(3, Timing.DEFAULT).only(Map.of(CRASH, 1), 2_000);
            case RESTORE_IS_CONFIRMED ->
                plan.small(3, plan.timing()).only(Map.of(KILL_NODE, 1), 3_000).troubled(300_000);
            case STALL_DOES_NOT_COUNT, STALL_EXCUSE_ENDS, KIT_HOST_BACKS_OFF, KIT_HOST_FAILURE_IS_REPORTED ->
                plan.small(3, Timing.DEFAULT).only(Map.of(), 5_000).troubled(0);
            case REMAINING_PROCESSES_ARE_ENDED,
                    HEALTHY_CHECK_BLOCKS,
                    FAILED_REMOVE_IS_RELEASED,
                    SICK_IS_NOT_STOPPED,
                    FAILED_IS_NOT_STOPPED ->
                plan.small(3, Timing.DEFAULT)
                        .only(Map.of(), 5_000)
                        .busy(Operator.Habit.SWITCHOVERS, 1_000, 0)
                        .troubled(100_000);
            case SILENT_EVERYWHERE_STAYS -> plan.small(3, Timing.DEFAULT).only(Map.of(), 2_000);
            case WILL_AFTER_RELEASE -> plan.small(3, plan.timing()).only(Map.of(KILL_NODE, 1), 3_000);
            case WILL_NAMES_INCARNATION ->
                plan.small(3, plan.timing())
                        .only(Map.of(KILL_NODE, 1), 3_000)
                        .busy(Operator.Habit.SWITCHOVERS, 2_000, 300_000);
            case ONE_GUARD_AT_A_TIME -> plan.only(Map.of(KILL_NODE, 1), 2_000);
            case TAKEOVER_AFTER_FENCING ->
                plan.small(3, Timing.DEFAULT).only(Map.of(ISOLATE, 1), 3_000).pauses(2_000);
            case FENCE_ONLY_FOR_TAKEOVER ->
                plan.small(3, Timing.FAST).only(Map.of(ISOLATE, 1), 3_000).busy(Operator.Habit.ANYTHING, 1_000, 0);
            case FENCE_ONLY_RIGHT_TARGET -> plan.small(3, Timing.FAST).only(Map.of(ISOLATE, 1), 3_000);
            case OUTDATED_COPY_GETS_NOTHING, OUTDATED_BY_OWNER, DATA_REPORT_NAMES_VERSION ->
                plan.small(3, Timing.FAST)
                        .only(Map.of(ISOLATE, 1), 3_000)
                        .busy(Operator.Habit.SWITCHOVERS, 1_000, 100_000);
            case PROMOTION_CHECKS_IDENTITY,
                    PROMOTION_REACHES_FLOOR,
                    PROMOTION_REACHES_PRIMARY,
                    PROMOTION_NEEDS_QUORUM,
                    PROMOTION_REACHES_WITNESSES,
                    EMPTY_COPY_IS_NO_WITNESS,
                    POSITION_STOPS_RECEIVING,
                    POSITION_NAMES_ELECTION,
                    WEAKER_PROMISE_IS_LOGGED_FIRST,
                    STRONGER_PROMISE_RAISES_FLOOR,
                    PRIMARY_REPORT_NAMES_VERSION,
                    LOSS_WITHIN_POLICY ->
                plan.small(3, Timing.DEFAULT)
                        .only(Map.of(ISOLATE, 1), 15_000)
                        .busy(Operator.Habit.SWITCHOVERS, 6_000, 0)
                        .troubled(0);
            case DEPEND_NEEDS_ELECTION -> plan.only(Map.of(ISOLATE, 1), 15_000).troubled(0);
            case DEPEND_NEEDS_CURRENT_COPY ->
                plan.small(3, Timing.FAST).only(Map.of(ISOLATE, 1), 3_000).busy(Operator.Habit.ANYTHING, 100, 0);
            case STORE_COMPARES_VERSIONS,
                    STORE_LEASE_FROM_SEND,
                    VOTE_IN_LOG_BEFORE_LEASE,
                    WATCH_BEFORE_TAKING,
                    WATCH_COVERS_FENCE,
                    VOTES_ARE_NUMBERED,
                    VOTE_REPLACES_STALLED_NODE,
                    STALLED_NODE_YIELDS_VOTE,
                    VOTE_GIVEN_BACK_IN_LOG,
                    NO_LEASE_AFTER_GIVING_BACK,
                    VOTE_RESTS_WITH_MEMBER,
                    SLOW_STORE_IS_A_PROBLEM,
                    CONFIRM_AFTER_STORE_IS_GONE -> StoreMutation.plan(removed, plan);
            case VOTE_NAMES_PROCESS,
                    MOVED_NODE_WAITS,
                    STORE_CONTINUES_HISTORY,
                    DIVERGED_PEER_HAS_NO_VOTE,
                    ONE_HISTORY_ACTS -> throw new IllegalArgumentException(removed + " needs a ForkWorld");
            case VOTE_GOES_WHERE_SERVICE_CAN_RUN,
                    VOTE_GOES_ONLY_TO_BETTER_NODE,
                    YIELDED_VOTE_RETURNS_SLOWLY,
                    VOTE_RESTS_AFTER_LEASE,
                    RELEASED_AFTER_RELEASE,
                    WATCH_AFTER_YIELD -> throw new IllegalArgumentException(removed + " needs PulledCables");
            case SILENT_STAY_ENDS,
                    SHORT_SILENCE_IS_TOLERATED,
                    FAILED_REPAIR_IS_NOT_REPEATED,
                    SLOW_START_KEEPS_ITS_TIME,
                    OLD_FAILURE_ALLOWS_FAILOVER ->
                throw new IllegalArgumentException(removed + " needs a SickServiceRun");
            case REST_OUTLASTS_FAILED_PART, SEARCH_FOR_A_NODE_ENDS ->
                throw new IllegalArgumentException(removed + " needs a PartsRun");
            case JOIN_WHEN_ANSWERED,
                    LEASE_FROM_SEND,
                    RELEASE_AT_LEASE_END,
                    ACT_AFTER_RELEASE,
                    JOIN_AFTER_RELEASE,
                    PROMISE_COVERS_FENCE,
                    LOSS_BY_MAJORITY,
                    OWNER_BY_INCARNATION,
                    RELEASE_BEFORE_MOVE,
                    FROZEN_IS_NOT_RELEASED,
                    POSTPONED_REMOVE_IS_REPEATED,
                    REMOVED_BEFORE_OUT -> plan;
        };
    }
}

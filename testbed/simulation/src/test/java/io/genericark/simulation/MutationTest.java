package io.genericark.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assertions.fail;

import io.genericark.core.Safeguard;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the simulation itself: removing any single safeguard leads to a violation, under a seed and a plan that the
 * complete core passes. The recorded seed is tried first; if the simulation has changed since, others are searched. A seed
 * that takes long to find has to be recorded.
 * {@code -Dark.safeguard=NAME,...} runs these only.
 */
@Tag("ci")
class MutationTest {
    /** Each takes a fifth of a second, in every build. */
    private static final int SEARCHED_QUIETLY = 100;

    private static final Map<Safeguard, Long> SEEDS = new EnumMap<>(Map.ofEntries(
            Map.entry(Safeguard.JOIN_WHEN_ANSWERED, 3L),
            Map.entry(Safeguard.RELEASE_WHEN_TOLD, 4L),
            Map.entry(Safeguard.STANDSTILLS_AGE_LEASE, 1L),
            Map.entry(Safeguard.CONFIRM_ONLY_UNHEARD, 0L),
            Map.entry(Safeguard.RESET_WHEN_STEP_IS_LATE, 4L),
            Map.entry(Safeguard.ONE_GUARD_AT_A_TIME, 0L),
            Map.entry(Safeguard.LEASE_FROM_SEND, 78L),
            Map.entry(Safeguard.RELEASE_AT_LEASE_END, 1L),
            Map.entry(Safeguard.CLOCK_JUMP_AGES_ROUNDS, 1L),
            Map.entry(Safeguard.FREEZE_AT_CLOCK_JUMP, 0L),
            Map.entry(Safeguard.FROZEN_FOR_ONE_HEARTBEAT, 0L),
            Map.entry(Safeguard.FROZEN_IS_NOT_RELEASED, 1_973L),
            Map.entry(Safeguard.STALLED_NODE_DOES_NOT_THAW, 29L),
            Map.entry(Safeguard.ENDLESS_LEASE_FOR_SOLE_VOTER, 4L),
            Map.entry(Safeguard.ACT_AFTER_RELEASE, 2L),
            Map.entry(Safeguard.RELEASE_IS_NUMBERED, 0L),
            Map.entry(Safeguard.JOIN_AFTER_RELEASE, 68L),
            Map.entry(Safeguard.PROMISE_AFTER_RESTART, 808L),
            Map.entry(Safeguard.PROMISE_COVERS_FENCE, 6L),
            Map.entry(Safeguard.PROMISE_COVERS_DRIFT, 238L),
            Map.entry(Safeguard.NO_ACK_WHILE_SUSPECTING, 51L),
            Map.entry(Safeguard.ACK_AFTER_CLEAR_APPLIED, 51L),
            Map.entry(Safeguard.JOIN_BEFORE_ACK, 4L),
            Map.entry(Safeguard.ACK_CURRENT_INCARNATION, 596L),
            Map.entry(Safeguard.SUSPICIONS_ARE_NUMBERED, 13L),
            Map.entry(Safeguard.SUSPICION_NAMES_AUTHOR, 59L),
            Map.entry(Safeguard.SUSPICION_NAMES_TARGET, 9L),
            Map.entry(Safeguard.LOSS_BY_MAJORITY, 3L),
            Map.entry(Safeguard.WILL_AFTER_RELEASE, 1L),
            Map.entry(Safeguard.WILL_NAMES_INCARNATION, 0L),
            Map.entry(Safeguard.OWNER_BY_INCARNATION, 1L),
            Map.entry(Safeguard.WORD_NAMES_EPOCH, 4L),
            Map.entry(Safeguard.RELEASE_BEFORE_MOVE, 4L),
            Map.entry(Safeguard.PREPARE_BEFORE_MOVE, 5L),
            Map.entry(Safeguard.REMOVED_BEFORE_OUT, 55L),
            Map.entry(Safeguard.POSTPONED_REMOVE_IS_REPEATED, 2L),
            Map.entry(Safeguard.REMAINING_PROCESSES_ARE_ENDED, 2L),
            Map.entry(Safeguard.HEALTHY_CHECK_BLOCKS, 0L),
            Map.entry(Safeguard.FAILED_REMOVE_IS_RELEASED, 0L),
            Map.entry(Safeguard.SICK_IS_NOT_STOPPED, 51L),
            Map.entry(Safeguard.FAILED_IS_NOT_STOPPED, 0L),
            Map.entry(Safeguard.LOST_DISK_DOES_NOT_VOTE, 11L),
            Map.entry(Safeguard.STALLED_NODE_IS_REPLACED, 5L),
            Map.entry(Safeguard.REPLACED_BY_WORKING_MAJORITY, 0L),
            Map.entry(Safeguard.REPLACED_ONLY_WITH_SUCCESSOR, 17L),
            Map.entry(Safeguard.DRILL_FAULT_NAMES_INCARNATION, 0L),
            Map.entry(Safeguard.DRILL_RETURNS_DESPITE_OUTAGE, 1L),
            Map.entry(Safeguard.VOTE_REPLACES_STALLED_NODE, 1_000_000L),
            Map.entry(Safeguard.STALLED_NODE_YIELDS_VOTE, 1_000_005L),
            Map.entry(Safeguard.LEFT_RUNS_NOWHERE_ELSE, 35L),
            Map.entry(Safeguard.LATE_REPORT_KEEPS_BLOCK, 9L),
            Map.entry(Safeguard.BLOCK_OUTLASTS_RESTART, 2L),
            Map.entry(Safeguard.RESTORE_AFTER_RELEASE, 5L),
            Map.entry(Safeguard.REPORTED_STEP_IS_AWAITED, 0L),
            Map.entry(Safeguard.RELEASE_OVER_NAMES_EPOCH, 889L),
            Map.entry(Safeguard.ACK_NAMES_VOTERS, 1L),
            Map.entry(Safeguard.VOTERS_CONFIRMED, 5L),
            Map.entry(Safeguard.CONFIRM_AFTER_PROMISES, 0L),
            Map.entry(Safeguard.TIMING_HAS_A_VERSION, 32L),
            Map.entry(Safeguard.PROMISE_COVERS_BOTH_TIMINGS, 10L),
            Map.entry(Safeguard.FENCE_WITHIN_BOTH_TIMINGS, 151L),
            Map.entry(Safeguard.KITS_BEFORE_PRIORITY, 1L),
            Map.entry(Safeguard.RETRY_NAMES_PLACEMENT, 15L),
            Map.entry(Safeguard.DUE_HIERARCHY_IS_VISITED, 0L),
            Map.entry(Safeguard.REPORT_SETTLES_DEPENDENTS, 66L),
            Map.entry(Safeguard.RESTORE_IS_CONFIRMED, 0L),
            Map.entry(Safeguard.SILENT_EVERYWHERE_STAYS, 23L),
            Map.entry(Safeguard.SILENT_STAY_ENDS, 0L),
            Map.entry(Safeguard.SHORT_SILENCE_IS_TOLERATED, 0L),
            Map.entry(Safeguard.FAILED_REPAIR_IS_NOT_REPEATED, 0L),
            Map.entry(Safeguard.SLOW_START_KEEPS_ITS_TIME, 7L),
            Map.entry(Safeguard.OLD_FAILURE_ALLOWS_FAILOVER, 6L),
            Map.entry(Safeguard.REST_OUTLASTS_FAILED_PART, 0L),
            Map.entry(Safeguard.SEARCH_FOR_A_NODE_ENDS, 1_000_003L),
            Map.entry(Safeguard.STALL_DOES_NOT_COUNT, 0L),
            Map.entry(Safeguard.STALL_EXCUSE_ENDS, 0L),
            Map.entry(Safeguard.KIT_HOST_BACKS_OFF, 1L),
            Map.entry(Safeguard.KIT_HOST_FAILURE_IS_REPORTED, 1L),
            Map.entry(Safeguard.HEALTH_RETURNS_SLOWLY, 5L),
            Map.entry(Safeguard.OPERATOR_BEFORE_SWITCHBACK, 9L),
            Map.entry(Safeguard.MAINTENANCE_MOVES_NOTHING, 0L),
            Map.entry(Safeguard.MAINTENANCE_COVERS_SERVICE, 5_500_019L),
            Map.entry(Safeguard.DRAIN_STRANDS_NOTHING, 5_500_003L),
            Map.entry(Safeguard.FAILURE_PREVENTS_SWITCHBACK, 5_500_038L),
            Map.entry(Safeguard.STOP_REMEMBERS_OWNER, 5_500_000L),
            Map.entry(Safeguard.SERVICES_STOP_BEFORE_QUORUM_ENDS, 5_500_009L),
            Map.entry(Safeguard.BLOCKED_RELEASE_RETURNS, 5_500_007L),
            Map.entry(Safeguard.RETURN_HAS_NEW_EPOCH, 279L),
            Map.entry(Safeguard.KEEPS_RESTORED_PARAMETERS, 7L),
            Map.entry(Safeguard.UNPROTECTED_RUNS_NOWHERE_ELSE, 0L),
            Map.entry(Safeguard.LEFT_RUNNING_AFTER_COMMIT, 0L),
            Map.entry(Safeguard.ADOPTED_UNDER_LEASE, 0L),
            Map.entry(Safeguard.ADOPTED_BEFORE_STOP, 238L),
            Map.entry(Safeguard.TAKEOVER_AFTER_FENCING, 2L),
            Map.entry(Safeguard.FENCE_ONLY_FOR_TAKEOVER, 55L),
            Map.entry(Safeguard.FENCE_ONLY_RIGHT_TARGET, 2L),
            Map.entry(Safeguard.OUTDATED_COPY_GETS_NOTHING, 0L),
            Map.entry(Safeguard.OUTDATED_BY_OWNER, 5L),
            Map.entry(Safeguard.DATA_REPORT_NAMES_VERSION, 13L),
            Map.entry(Safeguard.DEPEND_NEEDS_CURRENT_COPY, 126L),
            Map.entry(Safeguard.PROMOTION_CHECKS_IDENTITY, 800_001L),
            Map.entry(Safeguard.PROMOTION_REACHES_FLOOR, 800_052L),
            Map.entry(Safeguard.PROMOTION_REACHES_PRIMARY, 800_014L),
            Map.entry(Safeguard.PROMOTION_NEEDS_QUORUM, 800_028L),
            Map.entry(Safeguard.PROMOTION_REACHES_WITNESSES, 800_091L),
            Map.entry(Safeguard.EMPTY_COPY_IS_NO_WITNESS, 800_199L),
            Map.entry(Safeguard.POSITION_STOPS_RECEIVING, 800_185L),
            Map.entry(Safeguard.POSITION_NAMES_ELECTION, 800_646L),
            Map.entry(Safeguard.WEAKER_PROMISE_IS_LOGGED_FIRST, 800_017L),
            Map.entry(Safeguard.STRONGER_PROMISE_RAISES_FLOOR, 800_040L),
            Map.entry(Safeguard.PRIMARY_REPORT_NAMES_VERSION, 800_065L),
            Map.entry(Safeguard.LOSS_WITHIN_POLICY, 800_003L),
            Map.entry(Safeguard.DEPEND_NEEDS_ELECTION, 800_009L),
            Map.entry(Safeguard.VOTE_NAMES_PROCESS, 0L),
            Map.entry(Safeguard.MOVED_NODE_WAITS, 0L),
            Map.entry(Safeguard.STORE_CONTINUES_HISTORY, 159L),
            Map.entry(Safeguard.DIVERGED_PEER_HAS_NO_VOTE, 314L),
            Map.entry(Safeguard.ONE_HISTORY_ACTS, 1L),
            Map.entry(Safeguard.STORE_COMPARES_VERSIONS, 1_000_001L),
            Map.entry(Safeguard.STORE_LEASE_FROM_SEND, 1_000_001L),
            Map.entry(Safeguard.VOTE_IN_LOG_BEFORE_LEASE, 1_000_001L),
            Map.entry(Safeguard.WATCH_BEFORE_TAKING, 1_000_056L),
            Map.entry(Safeguard.WATCH_COVERS_FENCE, 1_000_140L),
            Map.entry(Safeguard.VOTES_ARE_NUMBERED, 1_000_160L),
            Map.entry(Safeguard.VOTE_GIVEN_BACK_IN_LOG, 1_000_008L),
            Map.entry(Safeguard.NO_LEASE_AFTER_GIVING_BACK, 1_000_048L),
            Map.entry(Safeguard.VOTE_RESTS_AFTER_LEASE, 1_000_000L),
            Map.entry(Safeguard.RELEASED_AFTER_RELEASE, 1_000_002L),
            Map.entry(Safeguard.VOTE_RESTS_WITH_MEMBER, 1_000_001L),
            Map.entry(Safeguard.VOTE_GOES_WHERE_SERVICE_CAN_RUN, 1_000_000L),
            Map.entry(Safeguard.VOTE_GOES_ONLY_TO_BETTER_NODE, 1_000_000L),
            Map.entry(Safeguard.YIELDED_VOTE_RETURNS_SLOWLY, 1_000_000L),
            Map.entry(Safeguard.WATCH_AFTER_YIELD, 1_000_000L),
            Map.entry(Safeguard.SLOW_STORE_IS_A_PROBLEM, 1_000_000L),
            Map.entry(Safeguard.CONFIRM_AFTER_STORE_IS_GONE, 1_000_157L)));

    @Test
    void everySafeguardIsAccountedFor() {
        assertThat(SEEDS.keySet()).isEqualTo(Safeguard.ALL);
    }

    @TestFactory
    Stream<DynamicTest> withoutItTheSimulationFindsAViolation() {
        var only = Objects.requireNonNullElse(System.getProperty("ark.safeguard"), "");
        return SEEDS.keySet().stream()
                .filter(removed ->
                        only.isEmpty() || List.of(only.split(",", -1)).contains(removed.name()))
                .map(removed -> DynamicTest.dynamicTest(removed.name(), () -> isNoticed(removed)));
    }

    private static void isNoticed(Safeguard removed) {
        var kept = EnumSet.allOf(Safeguard.class);
        kept.remove(removed);
        var range = Mutation.firstSeed(removed);
        var first = SEEDS.getOrDefault(removed, range);
        var seeds = LongStream.concat(LongStream.of(first), LongStream.range(range, range + Mutation.SEEDS));
        for (var seed : seeds.toArray()) {
            var violation = violation(removed, seed, kept);
            if (violation != null) {
                System.out.println("without " + removed + ", seed " + seed + ": " + violation.getMessage());
                assertThatCode(() -> Mutation.run(removed, seed, Safeguard.ALL))
                        .as("the whole core passes the same plan")
                        .doesNotThrowAnyException();
                assertThat(seed == first || seed < range + SEARCHED_QUIETLY)
                        .as("seed %d shows nothing any more without %s, seed %d does: record it", first, removed, seed)
                        .isTrue();
                return;
            }
        }
        fail("no violation without " + removed + " in " + Mutation.SEEDS + " seeds: is it needed, or not tested?");
    }

    private static @Nullable Violation violation(Safeguard removed, long seed, EnumSet<Safeguard> kept) {
        try {
            Mutation.run(removed, seed, kept);
            return null;
        } catch (Violation found) {
            return found;
        }
    }
}

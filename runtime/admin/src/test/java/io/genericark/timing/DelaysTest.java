package io.genericark.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.StoreTiming;
import io.genericark.durable.StateDirectory;
import io.genericark.timing.TimingAdvice.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the whole way from heartbeats to the timing advice. A round is sent every 250 ms. */
class DelaysTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final long NOON = 1_764_000_000_000L;

    private final DelayMeter meter = new DelayMeter();
    private ClusterState state = ClusterState.EMPTY;

    private void form(NodeId... nodes) {
        var members = new TreeMap<NodeId, NodeRole>();
        for (var node : nodes) {
            members.put(node, NodeRole.VOTER);
        }
        apply(new Command.Form("test", Timing.DEFAULT, members));
    }

    private void join(NodeId... nodes) {
        form(nodes);
        for (var node : nodes) {
            apply(new Command.Join(node, 1));
        }
    }

    private void apply(Command command) {
        var result = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        state = result.state();
        meter.follow(state);
    }

    private void round(long number, long sentMillis, long roundTripMillis, String... answering) {
        meter.sent(number, sentMillis);
        meter.sent(number, sentMillis + 1); // to the next peer
        for (var peer : answering) {
            meter.answered(peer, number, sentMillis + roundTripMillis, NOON + sentMillis);
        }
    }

    @Test
    void lostHeartbeatsAddToTheDelayAndOnlyTheQuickestMajorityCounts() {
        join(A, B, C);
        round(1, 0, 2, "b");
        round(2, 250, 0);
        round(3, 500, 0);
        round(4, 750, 30, "c");
        meter.answered("b", 4, 2_000, NOON);
        meter.answered("b", 2, 2_000, NOON);
        assertThat(meter.take()).isEqualTo(new Delays(750, 530, NOON + 750, 30, 0, 0, 0));
        assertThat(meter.take()).isEqualTo(Delays.NONE);
    }

    @Test
    void theSameAnswerOverTwoPathsIsNoMajorityOfFive() {
        join(A, B, C, new NodeId("d"), new NodeId("e"));
        round(1, 0, 1, "b", "c");
        round(2, 250, 1, "b", "b");
        meter.answered("c", 2, 400, NOON);
        assertThat(meter.take().delayMillis()).isEqualTo(150);
    }

    @Test
    void aPauseThatCostTheIncarnationIsMeasuredInFull() {
        join(A, B, C);
        round(7, 0, 1, "b");
        round(1, 4_250, 1, "b");
        assertThat(meter.take()).isEqualTo(new Delays(4_250, 4_001, NOON + 4_250, 1, 4_000, 0, 0));
    }

    @Test
    void aLongSilenceIsAnOutageAndNoDelay() {
        join(A, B, C);
        round(1, 0, 1, "b");
        round(2, 60_000, 1, "b");
        meter.guardWasLate(60_000);
        assertThat(meter.take()).isEqualTo(new Delays(0, 0, 0, 0, 0, 0, 1));
    }

    @Test
    void thePlannedRestartOfTheOnlyPeerIsNoDelay() {
        join(A, B);
        round(1, 0, 1, "b");
        apply(new Command.BeginLeave(B, 1));
        apply(new Command.Leave(B, 1));
        round(2, 250, 0);
        apply(new Command.Join(B, 2));
        round(20, 5_000, 1, "b");
        round(21, 5_250, 3, "b");
        assertThat(meter.take().delayMillis()).isEqualTo(3);
    }

    @Test
    void measurementsSurviveARestartAndAreDroppedAfterFourWeeks(@TempDir Path path) throws IOException {
        var wall = new AtomicLong(NOON);
        try (var directory = StateDirectory.open(path)) {
            try (var history = new DelayHistory(directory, meter, wall::get)) {
                join(A, B, C);
                round(1, 0, 2, "b");
                round(2, 290, 30, "b");
                meter.guardWasLate(80);
                history.tick();
            }
            wall.addAndGet(Duration.ofDays(2).toMillis());
            try (var history = new DelayHistory(directory, meter, wall::get)) {
                assertThat(history.since(0)).isEqualTo(new Delays(290, 70, NOON + 290, 30, 40, 80, 0));
                assertThat(history.since(NOON + Duration.ofDays(1).toMillis())).isEqualTo(Delays.NONE);
                wall.addAndGet(Duration.ofDays(27).toMillis());
                assertThat(history.since(0)).isEqualTo(Delays.NONE);
            }
        }
    }

    @Test
    void aDamagedFileCostsOnlyItsMeasurements(@TempDir Path path) throws IOException {
        Files.writeString(path.resolve("delays"), "garbage");
        try (var directory = StateDirectory.open(path);
                var history = new DelayHistory(directory, meter, () -> NOON)) {
            meter.guardWasLate(80);
            assertThat(history.since(0).guardLateMillis()).isEqualTo(80);
        }
    }

    private static Delays delayed(long delayMillis, long guardLateMillis) {
        return new Delays(60_000, delayMillis, NOON, 1, 0, guardLateMillis, 0);
    }

    @Test
    void theWorstNodeDecidesTheAdvice() {
        form(A, B, C);
        assertThat(TimingAdvice.of(state, Map.of(A, delayed(5, 0), B, delayed(1_410, 0), C, delayed(5, 410))))
                .isEqualTo(new TimingAdvice(new Timing(250, 2_650, 850, 10_000), 1_660, Limit.DELAYS));
    }

    @Test
    void aQuietNetworkGetsThreeHeartbeatsUnlessANodeIsUnmeasured() {
        form(A, B, C);
        var quiet = delayed(5, 0);
        assertThat(TimingAdvice.of(state, Map.of(A, quiet, B, quiet, C, quiet)))
                .isEqualTo(new TimingAdvice(new Timing(250, 750, 500, 10_000), 255, Limit.HEARTBEAT));
        var unchanged = new TimingAdvice(Timing.DEFAULT, 255, Limit.UNMEASURED);
        assertThat(TimingAdvice.of(state, Map.of(A, quiet, B, quiet))).isEqualTo(unchanged);
        assertThat(TimingAdvice.of(state, Map.of(A, quiet, B, quiet, C, Delays.NONE)))
                .isEqualTo(unchanged);
    }

    @Test
    void aClusterWithAStoreKeepsTheTimeToTakeItsVote() {
        form(A, B);
        apply(new Command.AddStore("store", StoreTiming.DEFAULT));
        assertThat(TimingAdvice.of(state, Map.of(A, delayed(5, 0), B, delayed(5, 0))))
                .isEqualTo(new TimingAdvice(Timing.STORE, 255, Limit.STORE));
    }
}

package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.NodeCheck;
import io.genericark.codec.FormatLevels;
import io.genericark.config.ArkConfig;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.HealthVerdict.Grade;
import io.genericark.core.state.NodeRole;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealthMonitorTest implements StrictCheckPort {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Tag WEB = new Tag("web");
    private static final Instant START = Instant.parse("2027-01-31T00:00:00Z");
    private static final ArkConfig.Health SETTINGS = new ArkConfig.Health(
            false,
            List.of(),
            0,
            List.of(),
            List.of(),
            Duration.ofMinutes(30),
            Duration.ofMinutes(5),
            Duration.ofSeconds(5));

    private final Map<String, HealthCheck> checks = new TreeMap<>();
    private final InstantSource clock = () -> START.plusSeconds(this.seconds);
    private ClusterState state = ClusterState.EMPTY;
    private List<Diagnostic> problems = List.of();
    private Executor threads = Runnable::run;
    private long seconds;
    private int runs;
    private final HealthMonitor monitor = new HealthMonitor(
            A,
            SETTINGS,
            () -> checks,
            new MoveGate(A, this::state, this::propose),
            this,
            task -> threads.execute(task),
            () -> seconds * 1_000_000_000,
            clock);

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public void propose(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    @Override
    public void report(String source, List<Diagnostic> found) {
        problems = found;
    }

    @BeforeEach
    void runWebOnA() {
        propose(new Command.Form(
                "test",
                Timing.DEFAULT,
                new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER)),
                0,
                FormatLevels.NEWEST));
        propose(new Command.Join(A, 1));
        propose(new Command.Join(B, 1));
        propose(new Command.CreateResource(Resource.of(WEB, "kit", "web", new TreeMap<>())));
        propose(new Command.Restore(WEB, A));
    }

    private Grade after(Duration time) {
        for (var i = 0; i < time.toSeconds(); i++) {
            seconds++;
            monitor.tick();
        }
        return Objects.requireNonNull(state.nodes().get(A)).health().grade();
    }

    @Test
    void theServiceLeavesAtTheLeadTimeAndTheVerdictEndsWithItsCheck() {
        checks.put("power", () -> NodeCheck.Verdict.leaveBy(START.plus(Duration.ofHours(1)), "power cut"));

        assertThat(after(Duration.ofMinutes(29))).isEqualTo(Grade.ANNOUNCED);
        assertThat(state.placementOf(WEB).next()).isNull();
        assertThat(after(Duration.ofMinutes(2))).isEqualTo(Grade.SICK);
        assertThat(state.placementOf(WEB).cause().text())
                .isEqualTo("handover to b, because a is sick (power: power cut at 2027-01-31T01:00:00Z)");

        checks.clear();
        assertThat(after(Duration.ofMinutes(7))).isEqualTo(Grade.HEALTHY);
    }

    @Test
    void aCheckThatThrowsIsAProblemAfterAMinuteAndMovesNothing() {
        checks.put("raid", () -> {
            throw new IllegalStateException("a bug, run " + ++runs);
        });

        after(Duration.ofSeconds(50));
        assertThat(problems).isEmpty();
        assertThat(after(Duration.ofMinutes(1))).isEqualTo(Grade.HEALTHY);
        assertThat(problems)
                .extracting(Diagnostic::text)
                .containsExactly("the health check raid has no result: a bug, run 1");
    }

    @Test
    void theProblemOfACheckHasItsLatestAdvice() {
        checks.put("units", () -> {
            throw seconds < 30
                    ? new NoVerdictException("it boots", "wait")
                    : new NoVerdictException("no such unit", "correct it");
        });
        after(Duration.ofSeconds(70));
        assertThat(problems)
                .extracting(Diagnostic::sentence)
                .containsExactly("the health check units has no result: no such unit. Next: on a: correct it");
    }

    @Test
    void aCheckThatHangsIsNotStartedAgainAndDelaysNoOther() {
        checks.put("nfs", NodeCheck.Verdict::healthy);
        threads = _ -> runs++;
        after(Duration.ofMinutes(2));
        assertThat(runs).isOne();
        assertThat(problems).extracting(Diagnostic::why).containsExactly("it does not end");

        threads = Runnable::run;
        checks.put("raid", () -> NodeCheck.Verdict.sick("degraded"));
        assertThat(after(Duration.ofSeconds(10))).isEqualTo(Grade.SICK);
    }

    @Test
    void aCheckThatTimesOutRunsOnceAMinute() {
        checks.put("slow", () -> {
            throw new InterruptedIOException("timeout " + ++runs);
        });
        after(Duration.ofSeconds(100));
        assertThat(runs).isEqualTo(2);
    }

    @Test
    void theOwnerAloneReportsThatASwitchoverIsDue() {
        propose(new Command.ScheduleSwitchover(
                WEB, B, START.plusSeconds(60).toEpochMilli(), "00:01", "", KitOverride.NOTHING));
        var ofOwner = new SwitchoverTimer(A, this, clock);

        seconds = 59;
        ofOwner.tick();
        seconds = 60;
        new SwitchoverTimer(B, this, clock).tick();
        assertThat(state.placementOf(WEB).next()).isNull();

        ofOwner.tick();
        assertThat(state.placementOf(WEB).next()).isEqualTo(B);
    }

    @Test
    void aWorseRehearsalOfTheTargetKeepsTheServiceWhereItIs() {
        propose(new Command.ReportNode(
                B,
                1,
                List.of(Diagnostic.warning(
                        Message.of(MessageId.REHEARSAL_WORSE, WEB, "no route"), Message.EMPTY, Message.EMPTY))));
        checks.put("raid", () -> NodeCheck.Verdict.sick("degraded"));

        assertThat(after(Duration.ofSeconds(10))).isEqualTo(Grade.SICK);
        assertThat(state.placementOf(WEB).next()).isNull();
        propose(new Command.ReportNode(B, 1, List.of()));
        assertThat(state.placementOf(WEB).next()).isEqualTo(B);
    }

    @Test
    void aDiskIsFullBelowTheLimitEvenIfAnotherCannotBeRead(@TempDir Path directory) throws IOException {
        var missing = directory.resolve("missing");

        assertThat(new DiskSpaceCheck(List.of(directory), 0).run()).isEqualTo(NodeCheck.Verdict.healthy());
        assertThat(new DiskSpaceCheck(List.of(missing, directory), Long.MAX_VALUE)
                        .run()
                        .reason())
                .startsWith(directory + " has only ");
        assertThatThrownBy(new DiskSpaceCheck(List.of(missing), Long.MAX_VALUE)::run)
                .hasMessageContaining("cannot be read");
    }
}

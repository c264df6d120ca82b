package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FencingMonitorTest implements StrictCheckPort {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    private final List<NodeId> checked = new ArrayList<>();
    private ClusterState state = ClusterState.EMPTY;
    private Outcome outcome = Outcome.OK;
    private List<Preflight.Finding> findings = List.of();
    private List<Preflight.Finding> ownFindings = List.of();
    private long now;
    private Runnable meanwhile = () -> {};
    private final CheckScheduler scheduler = new CheckScheduler(() -> now, Runnable::run);

    @BeforeEach
    void schedule() {
        scheduler.add(new FencingMonitor(A, Duration.ofHours(1), this));
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public CompletableFuture<FromHost.Finished> checkFencing(FencingSettings settings, NodeId target) {
        checked.add(target);
        meanwhile.run();
        return CompletableFuture.completedFuture(new FromHost.Finished(
                1,
                outcome,
                "throttled",
                "",
                1,
                Optional.empty(),
                List.of(),
                target.equals(A) ? ownFindings : findings,
                List.of(),
                "",
                List.of()));
    }

    @Override
    public void propose(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    private void set(FencingMode mode) {
        propose(new Command.SetFencing(new FencingSettings("power", mode, 1_000, new TreeMap<>(), new TreeMap<>())));
    }

    private List<Diagnostic> reported() {
        var fencing = Objects.requireNonNull(state.fencing());
        return Objects.requireNonNull(fencing.checks().get(A)).problems();
    }

    private void form() {
        propose(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        propose(new Command.Join(A, 1));
        propose(new Command.Join(B, 1));
    }

    @Test
    void everyNodeIsCheckedAfterAChangeAndThenFromTimeToTime() throws InterruptedException {
        form();
        scheduler.tick();
        assertThat(checked).isEmpty();
        set(FencingMode.AFTER);
        scheduler.tick();
        scheduler.tick();
        assertThat(checked).containsExactly(A, B);
        assertThat(reported()).isEmpty();
        set(FencingMode.BEFORE);
        scheduler.tick();
        assertThat(checked).hasSize(4);
        now += Duration.ofHours(1).toNanos();
        scheduler.tick();
        assertThat(checked).hasSize(6);
    }

    @Test
    void aRefusalIsAProblemAndAnInconclusiveCheckIsNeitherThatNorReady() throws InterruptedException {
        form();
        set(FencingMode.AFTER);
        outcome = Outcome.TRANSIENT;
        scheduler.tick();
        assertThat(reported()).extracting(Diagnostic::severity).containsOnly(Severity.INFO);
        outcome = Outcome.OK;
        findings = List.of(new Preflight.Finding(Preflight.Severity.ERROR, "ec2:StopInstances", "denied", "allow it"));
        now += Duration.ofMinutes(5).toNanos();
        scheduler.tick();
        assertThat(reported().getLast().sentence())
                .isEqualTo("a could not shut b down: ec2:StopInstances: denied. Next: allow it");
    }

    @Test
    void aResultIsNotReportedForSettingsThatHaveChangedDuringTheCheck() throws InterruptedException {
        form();
        set(FencingMode.AFTER);
        meanwhile = () -> set(FencingMode.BEFORE);

        scheduler.tick();
        assertThat(Objects.requireNonNull(state.fencing()).checks()).isEmpty();

        scheduler.tick();
        assertThat(reported()).isEmpty();
    }

    @Test
    void anErrorThatOnlyTheCheckOfThisNodeFindsIsAWrongTarget() throws InterruptedException {
        form();
        set(FencingMode.AFTER);
        ownFindings = List.of(new Preflight.Finding(Preflight.Severity.ERROR, "instance-id of a", "it is i-1", ""));
        scheduler.tick();
        assertThat(FencedNodes.hasWrongTarget(state, A)).isTrue();

        findings = List.of(new Preflight.Finding(Preflight.Severity.ERROR, "vCenter", "does not answer", ""));
        ownFindings = findings;
        now += Duration.ofMinutes(5).toNanos();
        scheduler.tick();
        assertThat(reported()).hasSize(2);
        assertThat(FencedNodes.hasWrongTarget(state, A)).isFalse();
    }
}

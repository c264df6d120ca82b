package io.genericark.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import io.genericark.durable.StateDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RebootEscalationTest {
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final Tag WEB = new Tag("web");

    private ClusterState state = ClusterState.EMPTY;
    private long incarnation = 1;
    private long nanos;
    private boolean isDelivered = true;
    private final FakeMachine machine = new FakeMachine();
    private RebootEscalation escalation = new RebootEscalation(A, machine, () -> nanos);

    private static final class FakeMachine implements RebootEscalation.Machine {
        private SortedSet<Tag> stored = new TreeSet<>();
        private int reboots;
        private boolean isFull;
        private boolean refuses;

        @Override
        public SortedSet<Tag> rebootedFor() {
            return stored;
        }

        @Override
        public void rebootedFor(SortedSet<Tag> tags) throws IOException {
            if (isFull) {
                throw new IOException("no space left");
            }
            stored = tags;
        }

        @Override
        public void reboot() throws IOException {
            reboots++;
            if (refuses) {
                throw new IOException("access denied");
            }
        }
    }

    @BeforeEach
    void aServiceThatCanRunOnOneNodeOnly() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        apply(new Command.Join(A, 1));
        apply(new Command.Join(B, 1));
        apply(new Command.CreateResource(
                Resource.of(WEB, "kit", "web", new TreeMap<>()).withPriorities(new TreeMap<>(Map.of(A, 1)))));
        apply(new Command.SetFailover(WEB, FailoverPolicy.DEFAULT.withRebootAfter(2)));
        apply(new Command.Restore(WEB, null));
    }

    @Test
    void theMachineRebootsOnceWhenTheLastRestartHasFailed() throws Exception {
        fail();
        retry();
        fail();
        ticks(5);
        assertThat(escalation.reason().text()).isEmpty();

        retry();
        ticks(5);
        assertThat(escalation.reason().text()).as("while the last restart runs").isEmpty();
        fail();
        ticks(5);

        assertThat(machine.reboots).isOne();
        assertThat(escalation.reason().text())
                .isEqualTo("restart 2 of web did not help: restore of web failed on node-a: port in use");
    }

    @Test
    void itWaitsForTheAlertButNotForEver() throws Exception {
        isDelivered = false;
        failThreeTimes();
        ticks(5);
        assertThat(machine.reboots).isZero();
        assertThat(problems()).contains("a reboot is pending", "ark resource set web --policy reboot-after=off");

        nanos += RebootEscalation.ALERT_WAIT.toNanos();
        ticks(1);

        assertThat(machine.reboots).isOne();
    }

    @Test
    void aRestartThatRunsDelaysTheRebootAndOneThatSucceedsCallsItOff() throws Exception {
        announce();
        retry();
        ticks(5);
        assertThat(escalation.reason().text()).isNotEmpty();

        succeed();
        ticks(5);

        assertThat(escalation.reason().text()).isEmpty();
        assertThat(machine.reboots).isZero();
    }

    static Stream<Command> interventions() {
        return Stream.of(
                new Command.SetFailover(WEB, FailoverPolicy.DEFAULT),
                new Command.Remove(WEB),
                new Command.SetMonitoring(WEB, Monitoring.MAINTENANCE),
                new Command.SetMode(A, NodeMode.MAINTENANCE),
                new Command.Extend(WEB, B, 2));
    }

    @ParameterizedTest
    @MethodSource("interventions")
    void anOperatorCallsItOff(Command intervention) throws Exception {
        announce();

        apply(intervention);
        ticks(5);

        assertThat(escalation.reason().text()).isEmpty();
        assertThat(machine.reboots).isZero();
    }

    @Test
    void aRebootThatDidNotHelpIsNotRepeatedUntilTheServiceHasBeenStable() throws Exception {
        failThreeTimes();
        ticks(2);
        boot();
        ticks(1);
        assertThat(problems()).as("while it starts").isEmpty();
        fail();
        ticks(5);
        assertThat(machine.reboots).isOne();
        assertThat(problems()).contains("does not reboot a second time");

        runFor(RebootEscalation.STABLE.minusSeconds(1));
        assertThat(machine.reboots).isOne();

        runFor(RebootEscalation.STABLE);
        assertThat(machine.reboots).isEqualTo(2);
    }

    @Test
    void whatCannotBeStoppedNeedsNoRestarts() throws Exception {
        apply(new Command.GiveUp(A, 1, epoch(), WEB, Action.RECOVER, "hangs"));
        apply(new Command.ReportBlocked(A, 1, epoch(), WEB, "in uninterruptible sleep"));
        ticks(2);

        assertThat(machine.reboots).isOne();
        assertThat(escalation.reason().text())
                .isEqualTo("recover of web failed on node-a: hangs, and web cannot be stopped");
    }

    @Test
    void aMachineThatCannotRememberTheRebootDoesNotReboot() throws Exception {
        machine.isFull = true;
        failThreeTimes();
        ticks(5);

        assertThat(machine.reboots).isZero();
        assertThat(problems()).contains("the reboot for web has failed", "no space left");
    }

    @Test
    void aCommandThatFailsIsReportedAndNotRepeated() throws Exception {
        machine.refuses = true;
        failThreeTimes();
        ticks(5);

        assertThat(machine.reboots).isOne();
        assertThat(escalation.reason().text()).isEmpty();
        assertThat(problems()).contains("access denied", "ark.node.reboot-command");
    }

    @Test
    @org.junit.jupiter.api.Tag("ci")
    void theRealMachineRemembersAndReportsTheExitCode(@TempDir Path path) throws Exception {
        try (var directory = StateDirectory.open(path)) {
            var real = new RebootCommand(List.of("sh", "-c", "echo denied; exit 4"), directory, path);
            assertThat(real.rebootedFor()).isEmpty();
            real.rebootedFor(new TreeSet<>(Set.of(WEB, new Tag("db"))));

            assertThat(new RebootCommand(List.of("true"), directory, path).rebootedFor())
                    .containsExactly(new Tag("db"), WEB);
            assertThatThrownBy(real::reboot).hasMessageContainingAll("ended with 4", "reboot.log");
            assertThat(path.resolve("reboot.log")).hasContent("denied");
        }
    }

    private void announce() throws InterruptedException {
        failThreeTimes();
        ticks(1);
        assertThat(escalation.reason().text()).isNotEmpty();
    }

    private void runFor(Duration time) throws InterruptedException {
        retry();
        succeed();
        ticks(1);
        nanos += time.toNanos();
        ticks(1);
        fail();
        ticks(5);
    }

    private void boot() {
        apply(new Command.BeginLeave(A, incarnation));
        apply(new Command.Leave(A, incarnation));
        apply(new Command.Join(A, ++incarnation));
        escalation = new RebootEscalation(A, machine, () -> nanos);
    }

    private void failThreeTimes() {
        fail();
        retry();
        fail();
        retry();
        fail();
    }

    private void fail() {
        apply(new Command.GiveUp(A, incarnation, epoch(), WEB, Action.RESTORE, "port in use"));
        apply(new Command.Released(A, incarnation, epoch(), WEB));
    }

    private void retry() {
        apply(new Command.TryAgain(
                A, incarnation, epoch(), WEB, state.placementOf(WEB).retries()));
    }

    private void succeed() {
        apply(new Command.Report(A, incarnation, epoch(), WEB, ResourceState.ISP, ""));
    }

    private long epoch() {
        return state.placementOf(WEB).epoch();
    }

    private void apply(Command command) {
        var result = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "", 0));
        assertThat(result.refusal()).as("%s", command).isNull();
        state = result.state();
    }

    private void ticks(int count) throws InterruptedException {
        for (var i = 0; i < count; i++) {
            escalation.tick(state, _ -> isDelivered);
        }
    }

    private String problems() {
        return escalation.problems().stream().map(Diagnostic::sentence).collect(Collectors.joining("\n"));
    }
}

package io.genericark.core.rules.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.Reconfiguration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TimingChangesTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");

    /** Shorter than the default in one respect, longer in another. */
    private static final Timing MIXED = new Timing(200, 800, 2_500, 10_000);

    private ClusterState state = ClusterState.EMPTY;

    private CommandResult apply(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        state = applied.state();
        return applied;
    }

    private String refusal(Command command) {
        return Objects.requireNonNull(apply(command).refusal()).text();
    }

    private String event(Command command) {
        return apply(command).events().getLast().text();
    }

    private void confirm(NodeId... nodes) {
        List.of(nodes).forEach(n -> apply(new Command.ConfirmVoters(n, 1, state.votersVersion())));
    }

    private void agree(Timing timing, NodeId... nodes) {
        List.of(nodes).forEach(n -> apply(new Command.AnswerTiming(n, 1, timing, "")));
    }

    @BeforeEach
    void threeNodes() {
        var members = new TreeMap<NodeId, NodeRole>();
        List.of(A, B, C).forEach(id -> members.put(id, NodeRole.VOTER));
        apply(new Command.Form("test", Timing.DEFAULT, members));
        List.of(A, B, C).forEach(id -> apply(new Command.Join(id, 1)));
        confirm(A, B);
    }

    @Test
    void appliesWhenEveryRunningNodeHasAgreed() {
        apply(new Command.SetTiming(MIXED));
        agree(MIXED, A, B);
        assertThat(state.timing()).isEqualTo(Timing.DEFAULT);
        agree(MIXED, C);
        assertThat(state.timing()).isEqualTo(MIXED);
        assertThat(state.votersVersion()).isEqualTo(2);
    }

    @Test
    void doesNotWaitForANodeThatIsLost() {
        apply(new Command.SetTiming(MIXED));
        agree(MIXED, A, B);
        apply(new Command.Suspect(A, 1, C, 1, 1));
        apply(new Command.Suspect(B, 1, C, 1, 1));
        assertThat(state.timing()).isEqualTo(MIXED);
    }

    @Test
    void staysWhenOneNodeCannotWorkWithTheNewOneAndSaysWhy() {
        apply(new Command.SetTiming(MIXED));
        agree(MIXED, A, B);
        assertThat(event(new Command.AnswerTiming(C, 1, MIXED, "its watchdog takes 60 s")))
                .startsWith("the timing was not changed: c cannot work with heartbeat = 200 ms")
                .endsWith("its watchdog takes 60 s");
        agree(MIXED, C);
        assertThat(state.timing()).isEqualTo(Timing.DEFAULT);
        assertThat(state.reconfiguration()).isEqualTo(Reconfiguration.NONE);
    }

    @Test
    void coversBothTimingsUntilAMajorityHasConfirmed() {
        apply(new Command.SetTiming(MIXED));
        agree(MIXED, A, B, C);
        assertThat(state.promisedTiming()).isEqualTo(new Timing(200, 1_500, 2_500, 10_000));
        assertThat(state.allowedTiming()).isEqualTo(new Timing(250, 800, 500, 10_000));
        confirm(C);
        assertThat(state.promisedTiming().leaseMillis()).isEqualTo(1_500);
        confirm(A);
        assertThat(state.promisedTiming()).isEqualTo(MIXED);
        assertThat(state.allowedTiming()).isEqualTo(MIXED);
        assertThat(state.reconfiguration()).isEqualTo(Reconfiguration.NONE);
    }

    @Test
    void noOtherChangeIsAcceptedBeforeThat() {
        apply(new Command.SetTiming(MIXED));
        agree(MIXED, A, B, C);
        assertThat(refusal(new Command.SetTiming(Timing.WAN)))
                .startsWith("the last change of timing, version 2, is not yet confirmed by a majority");
        assertThat(refusal(new Command.AddVoter(new NodeId("d"), NodeRole.VOTER)))
                .contains("the last change of timing");
        confirm(A, B);
        assertThat(apply(new Command.SetTiming(Timing.WAN)).refusal()).isNull();
    }

    @Test
    void aProposalIsReplacedByAnotherOneAndWithdrawnByTheTimingThatApplies() {
        apply(new Command.SetTiming(MIXED));
        apply(new Command.SetTiming(Timing.WAN));
        agree(MIXED, A, B, C);
        assertThat(state.timing()).isEqualTo(Timing.DEFAULT);
        assertThat(refusal(new Command.SetTiming(Timing.WAN))).startsWith("all running nodes are already checking");
        assertThat(event(new Command.SetTiming(Timing.DEFAULT)))
                .startsWith("the change of timing was withdrawn; the cluster keeps heartbeat = 250 ms");
        assertThat(state.reconfiguration()).isEqualTo(Reconfiguration.NONE);
        assertThat(refusal(new Command.SetTiming(Timing.DEFAULT))).startsWith("the cluster already uses");
    }
}

package io.genericark.core.rules.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeAddress;
import io.genericark.core.state.NodeChange.Step;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.Reconfiguration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeChangesTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final NodeId D = new NodeId("d");

    private ClusterState state = ClusterState.EMPTY;

    private CommandResult apply(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        state = applied.state();
        return applied;
    }

    private String refusal(Command command) {
        return Objects.requireNonNull(apply(command).refusal()).text();
    }

    private static NodeAddress address(NodeId node) {
        return new NodeAddress(
                node + ":7400", List.of("10.0.0." + (int) node.value().charAt(0) + ":7401"));
    }

    private static Command.AddNode add(NodeId node, @Nullable NodeId replaces) {
        var known = new TreeMap<NodeId, NodeAddress>();
        List.of(A, B, C).forEach(id -> known.put(id, address(id)));
        return new Command.AddNode(node, NodeRole.VOTER, address(node), known, replaces);
    }

    private void confirm() {
        state.nodes().values().stream()
                .filter(n -> n.presence().mayAct())
                .toList()
                .forEach(n -> apply(new Command.ConfirmVoters(n.id(), n.incarnation(), state.votersVersion())));
    }

    private void lose(NodeId node) {
        List.of(A, B, C).stream()
                .filter(id -> !id.equals(node))
                .forEach(id -> apply(new Command.Suspect(id, 1, node, 1, 1)));
    }

    private @Nullable Step next() {
        var change = state.reconfiguration().nodes();
        return change == null ? null : change.next(state);
    }

    @BeforeEach
    void threeNodes() {
        var members = new TreeMap<NodeId, NodeRole>();
        List.of(A, B, C).forEach(id -> members.put(id, NodeRole.VOTER));
        apply(new Command.Form("test", Timing.DEFAULT, members));
        List.of(A, B, C).forEach(id -> apply(new Command.Join(id, 1)));
        confirm();
    }

    @Test
    void aNewNodeReceivesTheLogBecomesAVoterAndJoins() {
        apply(add(D, null));
        assertThat(next()).isEqualTo(Step.ADD);
        assertThat(state.voters()).containsExactly(A, B, C);
        assertThat(state.reconfiguration().addresses())
                .containsOnlyKeys(A, B, C, D)
                .containsEntry(D, address(D));
        apply(new Command.AddVoter(D, NodeRole.VOTER));
        assertThat(next()).isEqualTo(Step.JOIN);
        apply(new Command.Join(D, 1));
        assertThat(next()).isNull();
    }

    @Test
    void aNodeThatRunsStopsBeforeItsVoteIsRemoved() {
        apply(new Command.RemoveNode(C));
        assertThat(next()).isEqualTo(Step.STOP);
        var change = Objects.requireNonNull(state.reconfiguration().nodes());
        assertThat(change.stops(state, C, 1)).isTrue();
        assertThat(change.stops(state, C, 2))
                .as("a later incarnation that replays the log")
                .isFalse();
        apply(new Command.Leave(C, 1));
        assertThat(next()).isEqualTo(Step.REMOVE);
        apply(new Command.RemoveVoter(C));
        assertThat(state.reconfiguration()).isEqualTo(Reconfiguration.NONE);
    }

    @Test
    void aDeadNodeIsRemovedBeforeItsReplacementIsAdded() {
        lose(C);
        apply(add(D, C));
        assertThat(next()).isEqualTo(Step.REMOVE);
        apply(new Command.RemoveVoter(C));
        assertThat(next()).isEqualTo(Step.ADD);
    }

    @Test
    void aRunningNodeStopsOnlyWhenItsReplacementHasJoined() {
        apply(add(D, C));
        assertThat(next()).isEqualTo(Step.ADD);
        apply(new Command.AddVoter(D, NodeRole.VOTER));
        assertThat(next()).isEqualTo(Step.JOIN);
        apply(new Command.Join(D, 1));
        assertThat(next()).isEqualTo(Step.STOP);
        apply(new Command.Leave(C, 1));
        assertThat(next()).isEqualTo(Step.REMOVE);
    }

    @Test
    void isRefusedWithTheReasonAndTheNextStepWhereQuorumWouldBeAtRisk() {
        lose(B);
        assertThat(refusal(add(D, null)))
                .isEqualTo(
                        "with d there are 4 voters, and 3 of them must run, but b is not running. Nothing was changed."
                                + " Next: start ark there, or replace it: ark node replace b d ADDRESS");
        assertThat(refusal(new Command.RemoveNode(C)))
                .isEqualTo("without c there are 2 voters, and 2 of them must run, but b is not running. Nothing was"
                        + " changed. Next: start ark there, or remove that node first: ark node remove b");
        assertThat(refusal(add(D, C))).startsWith("with d there are 4 voters");
        assertThat(apply(new Command.RemoveNode(B)).refusal()).isNull();
    }

    @Test
    void whatIsNotFinishedCanBeUndone() {
        apply(add(D, null));
        assertThat(refusal(new Command.RemoveNode(C))).endsWith("or undo it: ark node remove d");
        apply(new Command.RemoveNode(D));
        assertThat(next()).isNull();
        apply(new Command.RemoveNode(C));
        assertThat(refusal(add(D, null))).endsWith("or undo it: ark node add c");
        apply(add(C, null));
        assertThat(next()).isNull();
        assertThat(state.voters()).containsExactly(A, B, C);
    }

    @Test
    void aNodeThatWasAddedAndNeverJoinedCanBeRemoved() {
        apply(add(D, null));
        apply(new Command.AddVoter(D, NodeRole.VOTER));
        apply(new Command.RemoveNode(D));
        assertThat(next()).isEqualTo(Step.REMOVE);
    }

    @Test
    void anAddressThatTheStateKnowsIsNewerThanAnyConfiguration() {
        var moved = new NodeAddress("new:7400", List.of("10.0.0.9:7401"));
        apply(new Command.SetAddress(C, moved, new TreeMap<>()));
        apply(add(D, null));
        assertThat(state.reconfiguration().addresses()).containsEntry(C, moved).containsEntry(A, address(A));
    }

    @Test
    void theLastNodeThatCanHoldResourcesStays() {
        apply(new Command.RemoveNode(A));
        apply(new Command.Leave(A, 1));
        apply(new Command.RemoveVoter(A));
        confirm();
        apply(new Command.RemoveNode(B));
        apply(new Command.Leave(B, 1));
        apply(new Command.RemoveVoter(B));
        confirm();
        assertThat(refusal(new Command.RemoveNode(C))).startsWith("c is the only node that can hold resources");
    }
}

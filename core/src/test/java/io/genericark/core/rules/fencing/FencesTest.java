package io.genericark.core.rules.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Fence;
import io.genericark.core.state.FencingCheck;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FencesTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final Tag WEB = new Tag("web");

    private ClusterState state = ClusterState.EMPTY;

    private CommandResult apply(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        state = applied.state();
        return applied;
    }

    private String refusal(Command command) {
        return Objects.requireNonNull(apply(command).refusal()).text();
    }

    private void accept(Command command) {
        assertThat(apply(command).refusal()).isNull();
    }

    private static FencingSettings settings(FencingMode mode) {
        return new FencingSettings("power", mode, 600_000, new TreeMap<>(), new TreeMap<>());
    }

    /** Three nodes; {@code web} is on a. */
    @BeforeEach
    void webOnA() {
        var members = new TreeMap<NodeId, NodeRole>();
        List.of(A, B, C).forEach(id -> members.put(id, NodeRole.VOTER));
        accept(new Command.Form("test", Timing.DEFAULT, members));
        List.of(A, B, C).forEach(id -> accept(new Command.Join(id, 1)));
        accept(new Command.CreateResource(Resource.of(WEB, "kit", "web", new TreeMap<>())
                .withPriorities(new TreeMap<>(Map.of(A, 1, B, 2, C, 3)))));
        accept(new Command.Restore(WEB, A));
        assertThat(owner()).isEqualTo(A);
    }

    private @Nullable NodeId owner() {
        return state.placementOf(WEB).owner();
    }

    private void lose(NodeId node, long incarnation, NodeId one, NodeId other) {
        accept(new Command.Suspect(one, 1, node, incarnation, 1));
        accept(new Command.Suspect(other, 1, node, incarnation, 1));
    }

    private Fence fence() {
        return Objects.requireNonNull(
                Objects.requireNonNull(state.fencing()).fences().get(A));
    }

    private static Command begin(NodeId by, long number) {
        return new Command.BeginFencing(by, 1, A, 1, number);
    }

    private static Command end(NodeId by, long number, Fence.Outcome outcome) {
        return new Command.EndFencing(by, 1, A, 1, number, outcome, outcome == Fence.Outcome.OFF ? "" : "throttled");
    }

    @Test
    void withModeBeforeTheTakeoverWaitsUntilTheLostNodeIsConfirmedOff() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        assertThat(owner()).isNull();
        assertThat(Fences.awaited(state, Hierarchies.of(state, WEB)))
                .extracting(ClusterNode::id)
                .isEqualTo(A);
        accept(begin(B, 1));
        accept(end(B, 1, Fence.Outcome.OFF));
        assertThat(owner()).isEqualTo(B);
        assertThat(Objects.requireNonNull(state.fencing()).fences()).isEmpty();
        assertThat(Objects.requireNonNull(state.nodes().get(A)).leftovers()).isEmpty();
    }

    @Test
    void withModeAfterTheTakeoverDoesNotWait() {
        accept(new Command.SetFencing(settings(FencingMode.AFTER)));
        lose(A, 1, B, C);
        assertThat(owner()).isEqualTo(B);
        assertThat(fence().incarnation()).isEqualTo(1);
    }

    @Test
    void anUnknownResultIsNoConfirmationAndAnotherNodeTriesNext() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        assertThat(Fences.fencingNode(state, A)).isEqualTo(B);
        accept(begin(B, 1));
        accept(end(B, 1, Fence.Outcome.UNKNOWN));
        assertThat(owner()).isNull();
        assertThat(fence().problems()).containsEntry(B, "throttled");
        assertThat(Fences.fencingNode(state, A)).isEqualTo(C);
    }

    @Test
    void onlyOneAttemptRunsAtATimeAndALaterOneIsNotEndedByAnEarlierReport() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        accept(begin(B, 1));
        assertThat(refusal(begin(C, 2))).contains("not the time");
        accept(end(B, 1, Fence.Outcome.UNKNOWN));
        accept(begin(B, 2));
        assertThat(refusal(end(B, 1, Fence.Outcome.UNKNOWN))).contains("is over");
        assertThat(fence().attempt()).isNotNull();
    }

    @Test
    void anAttemptEndsWithTheNodeThatMakesIt() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        accept(begin(B, 1));
        assertThat(refusal(new Command.Leave(B, 1))).contains("still shuts another node down");
        accept(new Command.Join(B, 2));
        assertThat(fence().attempt()).isNull();
    }

    @Test
    void theLostNodeJoinsOnlyWhenNoAttemptCanStillShutItDown() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        accept(begin(B, 1));
        assertThat(refusal(new Command.Join(A, 2))).contains("is being shut down");
        accept(end(B, 1, Fence.Outcome.UNKNOWN));
        accept(new Command.Join(A, 2));
        assertThat(Objects.requireNonNull(state.fencing()).fences()).isEmpty();
        assertThat(owner()).isEqualTo(A);
    }

    /** Otherwise two of three nodes could not form a cluster after the one that makes the attempt has died. */
    @Test
    void theLostNodeJoinsWhenAnotherNodeMissesTheOneThatShutsItDown() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        accept(begin(B, 1));
        accept(new Command.Suspect(C, 1, B, 1, 1));
        accept(new Command.Join(A, 2));
        assertThat(owner()).isEqualTo(A);
    }

    @Test
    void aConfirmationOfAnEarlierLossDoesNotCount() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        accept(begin(B, 1));
        accept(end(B, 1, Fence.Outcome.OFF));
        accept(new Command.Join(A, 2));
        accept(new Command.Switchover(WEB, A, ""));
        accept(new Command.Released(B, 1, state.placementOf(WEB).epoch(), WEB));
        lose(A, 2, B, C);
        assertThat(refusal(end(B, 1, Fence.Outcome.OFF))).contains("incarnation 1 of a");
        assertThat(owner()).isNull();
    }

    @Test
    void anOperatorCanConfirmInstead() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        accept(begin(B, 1));
        accept(new Command.ConfirmLost(A, 1, "admin"));
        assertThat(owner()).isEqualTo(B);
        assertThat(fence().state()).isEqualTo(Fence.State.CONFIRMED);
        accept(end(B, 1, Fence.Outcome.UNKNOWN));
        assertThat(Objects.requireNonNull(state.fencing()).fences()).isEmpty();
    }

    @Test
    void aNodeThatLeftInGoodOrderIsNeverShutDown() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        accept(new Command.BeginLeave(A, 1));
        accept(new Command.Released(A, 1, state.placementOf(WEB).epoch(), WEB));
        accept(new Command.Leave(A, 1));
        assertThat(owner()).isEqualTo(B);
        assertThat(Objects.requireNonNull(state.fencing()).fences()).isEmpty();
    }

    @Test
    void aNodeWithoutResourcesIsNotShutDown() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(C, 1, A, B);
        assertThat(Objects.requireNonNull(state.fencing()).fences()).isEmpty();
    }

    @Test
    void fencingCannotBeEndedWhileATakeoverWaitsForIt() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        assertThat(refusal(new Command.SetFencing(null)))
                .contains("web waits until a is confirmed off", "confirm-lost a");
        assertThat(refusal(new Command.SetFencing(settings(FencingMode.AFTER)))).contains("confirm-lost a");
        accept(new Command.ConfirmLost(A, 1, "admin"));
        accept(new Command.SetFencing(null));
        assertThat(state.fencing()).isNull();
    }

    @Test
    void aWaitingServiceIsStartedOnNoOtherNodeOnRequestEither() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        lose(A, 1, B, C);
        assertThat(refusal(new Command.Restore(WEB, B))).contains("web waits until a is confirmed off");
    }

    private void finishUpgrade() {
        accept(new Command.FinishUpgrade(6, new TreeSet<>()));
    }

    @Test
    void theLogOfAnUnfinishedUpgradeAcceptsEveryAttemptButNoNodeBeginsANeedlessOne() {
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        accept(new Command.OutdateData(WEB, A));
        lose(A, 1, B, C);

        assertThat(FencingNeed.of(state, A)).isEqualTo(FencingNeed.NONE);
        assertThat(fence().resources()).isEmpty();
        accept(begin(B, 1));
        accept(end(B, 1, Fence.Outcome.OFF));
        assertThat(Objects.requireNonNull(state.fencing()).poweredOffBy()).isEmpty();
    }

    @Test
    void theNodeWithTheOnlyCurrentCopyIsShutDownOnlyWhenAnOperatorAcceptsAnother() {
        finishUpgrade();
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        accept(new Command.OutdateData(WEB, A));
        lose(A, 1, B, C);
        assertThat(refusal(begin(B, 1))).contains("a is not to be shut down");

        accept(new Command.AcceptData(WEB, C, state.dataOf(WEB).version()));
        accept(begin(B, 1));
        accept(end(B, 1, Fence.Outcome.OFF));
        assertThat(owner()).isEqualTo(C);
        assertThat(Objects.requireNonNull(state.fencing()).poweredOffBy()).isEqualTo(Map.of(A, B));

        accept(new Command.Join(A, 2));
        assertThat(Objects.requireNonNull(state.fencing()).poweredOffBy()).isEmpty();
    }

    @Test
    void aNodeThatHasFoundItsTargetWrongIsNotShutDownUntilItsParametersChange() {
        finishUpgrade();
        accept(new Command.SetFencing(settings(FencingMode.BEFORE)));
        accept(new Command.ReportFencing(
                A, 1, List.of(Diagnostic.error(FencingCheck.wrongTarget(A), Message.of("it is i-1"), Message.EMPTY))));
        lose(A, 1, B, C);
        assertThat(refusal(begin(B, 1))).contains("a is not to be shut down");

        accept(new Command.SetFencing(
                new FencingSettings("power", FencingMode.BEFORE, 1_000, new TreeMap<>(), new TreeMap<>())));
        assertThat(refusal(begin(B, 1))).contains("a is not to be shut down");

        accept(new Command.SetFencing(new FencingSettings(
                "power",
                FencingMode.BEFORE,
                1_000,
                new TreeMap<>(),
                new TreeMap<>(Map.of(A, new TreeMap<>(Map.of("id", "i-2")))))));
        accept(begin(B, 1));
    }
}

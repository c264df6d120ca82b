package io.genericark.node;

import static io.genericark.admin.SampleReports.A;
import static io.genericark.admin.SampleReports.B;
import static io.genericark.admin.SampleReports.C;
import static io.genericark.admin.SampleReports.after;
import static io.genericark.admin.SampleReports.cluster;
import static io.genericark.admin.SampleReports.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Safeguard;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Command.BeginLeave;
import io.genericark.core.command.Command.Join;
import io.genericark.core.command.Command.Leave;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.QuorumLoss;
import io.genericark.core.state.ClusterState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RebootTurnTest {
    private static final Leave END = new Leave(B, 1);

    private final List<Command> proposed = new ArrayList<>();
    private ClusterState state = cluster(A, B, C);
    private long nowNanos = 1;
    private final RebootTurn turn = new RebootTurn(B, proposed::add, this::node, () -> nowNanos);

    private ArkNode.Snapshot node() {
        var view = NodeView.started(B, 1, Timing.DEFAULT, QuorumLoss.RELEASE, Safeguard.ALL, 0)
                .view();
        return new ArkNode.Snapshot(state, report(B, state, Set.of(A, C)), view);
    }

    private void pass(int seconds) {
        nowNanos += Duration.ofSeconds(seconds).toNanos();
    }

    @Test
    void aStopThatIsNoRebootWaitsForNobody() {
        state = after(state, new BeginLeave(A, 1), new BeginLeave(B, 1));
        turn.propose(END);
        assertThat(proposed).containsExactly(END);
    }

    @Test
    void aMachineRebootsWhenTheOneBeforeItIsBack() {
        turn.begin(Duration.ofMinutes(5));
        assertThat(turn.waitsFor()).as("node-a may begin first").isPresent();
        state = after(state, new BeginLeave(A, 1), new Leave(A, 1));
        pass(60);
        assertThat(turn.waitsFor()).hasValueSatisfying(why -> assertThat(why).contains("node-a is stopped"));
        state = after(state, new Join(A, 2));
        assertThat(turn.waitsFor()).as("node-a cannot take services at once").isPresent();
        pass(10);
        assertThat(turn.waitsFor()).isEmpty();
    }

    @Test
    void theLaterOfTwoThatBeginTogetherKeepsItsVote() {
        turn.begin(Duration.ofMinutes(5));
        pass(2);
        state = after(state, new BeginLeave(A, 1), new BeginLeave(B, 1));
        turn.propose(END);
        assertThat(proposed).isEmpty();

        state = after(state, new Leave(A, 1), new Join(A, 2));
        pass(10);
        turn.propose(END);
        assertThat(proposed).containsExactly(END);
    }

    @Test
    void aMachineThatDoesNotComeBackDelaysAnotherForALimitedTime() {
        turn.begin(Duration.ofMinutes(5));
        state = after(state, new BeginLeave(A, 1), new Leave(A, 1));
        pass(299);
        assertThat(turn.waitsFor()).isPresent();
        pass(1);
        assertThat(turn.waitsFor()).isEmpty();
    }
}

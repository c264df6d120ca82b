package io.genericark.core.rules.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.DataMark;
import io.genericark.core.resource.DataOrigin;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DataMarksTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final Tag DB = new Tag("db");

    private ClusterState state = ClusterState.EMPTY;

    @BeforeEach
    void aHasMarkedItsData() {
        var members = new TreeMap<NodeId, NodeRole>();
        List.of(A, B, C).forEach(id -> members.put(id, NodeRole.VOTER));
        accept(new Command.Form("test", Timing.DEFAULT, members));
        List.of(A, B, C).forEach(id -> accept(new Command.Join(id, 1)));
        accept(new Command.CreateResource(Resource.of(DB, "db", "db", new TreeMap<>())));
        accept(new Command.Restore(DB, A));
        accept(new Command.Report(A, 1, epoch(), DB, ResourceState.ISP, ""));
        accept(mark(A, epoch(), "first"));
    }

    @Test
    void theLateMarkOfAFormerOwnerDoesNotReplaceThatOfTheNextOne() {
        var late = mark(A, epoch(), "late");
        accept(new Command.Suspect(B, 1, A, 1, 1));
        accept(new Command.Suspect(C, 1, A, 1, 1));
        accept(mark(B, epoch(), "second"));

        assertThat(answer(late)).isNotEqualTo("accepted");
        assertThat(state.marks()).containsEntry(DB, new DataMark("second", "/", null));
    }

    @Test
    void dataIsNotAcceptedWhileTheResourceRunsOnItsOwn() {
        assertThat(answer(new Command.AcceptData(DB, B, 0))).contains("first: ark resource stop db");
    }

    @Test
    void theNextStartIsOnTheAcceptedDataAndEndsTheChoice() {
        accept(new Command.Remove(DB));
        accept(new Command.Released(A, 1, epoch(), DB));
        accept(new Command.AcceptData(DB, C, 0));

        accept(new Command.Restore(DB, null));
        assertThat(state.placementOf(DB).owner()).isEqualTo(C);

        accept(mark(C, epoch(), "second"));
        assertThat(state.marks()).containsEntry(DB, new DataMark("second", "/", null));
    }

    @Test
    void noOtherNodeStepsInIfTheStartOnTheAcceptedDataFails() {
        accept(new Command.Remove(DB));
        accept(new Command.Released(A, 1, epoch(), DB));
        accept(new Command.AcceptData(DB, C, 0));
        accept(new Command.Restore(DB, null));

        accept(new Command.GiveUp(C, 1, epoch(), DB, Action.RESTORE, "damaged"));
        accept(new Command.Released(C, 1, epoch(), DB));

        assertThat(state.placementOf(DB).owner()).isNull();
    }

    @Test
    void independentCopiesHaveNoMark() {
        accept(new Command.SetPolicy(DB, Policy.DEFAULT.withData(DataOrigin.ANY)));

        assertThat(answer(mark(A, epoch(), "second"))).isNotEqualTo("accepted");
        assertThat(state.marks()).isEmpty();
    }

    private long epoch() {
        return state.placementOf(DB).epoch();
    }

    private static Command mark(NodeId node, long epoch, String text) {
        return new Command.ReportMark(node, 1, epoch, DB, text, "/");
    }

    private void accept(Command command) {
        assertThat(answer(command)).isEqualTo("accepted");
    }

    private String answer(Command command) {
        var result = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        state = result.state();
        return result.refusal() == null ? "accepted" : result.refusal().text();
    }
}

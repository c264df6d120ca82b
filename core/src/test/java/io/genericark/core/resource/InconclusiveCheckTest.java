package io.genericark.core.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InconclusiveCheckTest {
    private static final NodeId A = new NodeId("a");
    private static final Tag WEB = new Tag("web");

    private ClusterState state = ClusterState.EMPTY;

    @BeforeEach
    void oneNodeWithAServiceThatAnswers() {
        var members = new TreeMap<NodeId, NodeRole>();
        members.put(A, NodeRole.VOTER);
        apply(0, new Command.Form("test", Timing.DEFAULT, members));
        apply(0, new Command.Join(A, 1));
        apply(0, new Command.CreateResource(Resource.of(WEB, "web", "web", new TreeMap<>())));
        apply(0, new Command.Restore(WEB, null));
        report(1_000, ResourceState.ISP, "");
    }

    private CommandResult apply(long atMillis, Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", atMillis));
        state = applied.state();
        return applied;
    }

    private CommandResult report(long atMillis, ResourceState to, String note) {
        return report(atMillis, to, Message.dynamic(note));
    }

    private CommandResult report(long atMillis, ResourceState to, Message note) {
        return apply(atMillis, new Command.Report(A, 1, state.epoch(), WEB, to, note, 0));
    }

    @Test
    void nothingIsKnownSinceTheFirstCheckThatShowedNothingWhateverItsWords() {
        assertThat(report(2_000, ResourceState.ISU, Message.of(MessageId.CHECK_INCONCLUSIVE, "throttled, request 1"))
                        .events())
                .hasSize(1);
        assertThat(report(3_000, ResourceState.ISU, Message.of(MessageId.CHECK_INCONCLUSIVE, "throttled, request 2"))
                        .events())
                .isEmpty();
        assertThat(report(4_000, ResourceState.ISU, Message.of(MessageId.CHECK_UNANSWERED, 1, 3, "read timed out"))
                        .events())
                .isEmpty();

        var status = state.statusOf(WEB, A);
        assertThat(status.sinceMillis()).isEqualTo(2_000);
        assertThat(status.note()).endsWith("1 in a row, tolerated by unanswered=3: read timed out");
    }

    @Test
    void aChangeOfTheStateIsAnEventAndNothingIsKnownSinceTheFirstCheck() {
        report(2_000, ResourceState.ISU, Message.of(MessageId.CHECK_UNANSWERED, 2, 3, "read timed out"));

        var stays = report(3_000, ResourceState.ILLSTATE, Message.of(MessageId.SERVICE_SILENT, 3, "read timed out"));

        assertThat(stays.events())
                .extracting(ClusterEvent::text)
                .containsExactly(
                        "the state of web is unknown on a: no answer to quickCheck, 3 in a row: read timed out");
        assertThat(state.statusOf(WEB, A).sinceMillis()).isEqualTo(2_000);
    }

    @Test
    void anotherWarningBeginsAnew() {
        report(2_000, ResourceState.ISU, "a replica lags behind");
        assertThat(report(3_000, ResourceState.ISU, Message.of(MessageId.CHECK_INCONCLUSIVE, "throttled"))
                        .events())
                .hasSize(1);
        assertThat(state.statusOf(WEB, A).sinceMillis()).isEqualTo(3_000);

        report(4_000, ResourceState.ISP, "");
        report(5_000, ResourceState.ISU, Message.of(MessageId.CHECK_INCONCLUSIVE, "throttled"));
        assertThat(state.statusOf(WEB, A).sinceMillis()).isEqualTo(5_000);
    }
}

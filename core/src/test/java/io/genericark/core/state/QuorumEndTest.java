package io.genericark.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuorumEndTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    private ClusterState state = ClusterState.EMPTY;

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    @Test
    void theStoreCountsOnlyForANodeThatCanUseIt() {
        var voters = new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER));
        apply(new Command.Form("test", Timing.DEFAULT, voters, 0, FormatLevels.NEWEST));
        apply(new Command.Join(A, 1));
        apply(new Command.Join(B, 1));
        var silence = Diagnostic.error(Message.of("no answer"), Message.EMPTY, Message.EMPTY);
        apply(new Command.ReportNode(A, 1, List.of(StoreProblems.withLease(silence))));
        state = state.withStore(new ClusterStore("store", StoreTiming.DEFAULT, null, 0, null));

        assertThat(QuorumEnd.follows(state, B)).isTrue();
        assertThat(QuorumEnd.follows(state, A)).isFalse();
    }
}

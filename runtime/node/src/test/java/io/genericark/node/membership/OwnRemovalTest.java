package io.genericark.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeAddress;
import io.genericark.core.state.NodeRole;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.MachineClocks;
import io.genericark.node.common.ReplicatedState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OwnRemovalTest {
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final NodeId C = new NodeId("node-c");

    private final ClusterState removing = after(
            ClusterState.EMPTY,
            new Command.Form(
                    "demo",
                    Timing.DEFAULT,
                    new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER, C, NodeRole.VOTER))),
            new Command.Join(A, 1),
            new Command.Join(B, 1),
            new Command.Join(C, 1),
            new Command.RemoveNode(C));

    @Test
    void aNodeThatStopsForItsRemovalEndsAsRemoved() throws Exception {
        assertThat(endsAsRemoved(removing)).isTrue();
    }

    @Test
    void afterARemovalThatWasUndoneItEndsAsAtAnyStop() throws Exception {
        var address = new NodeAddress("10.0.0.3:7400", List.of("10.0.0.3:7401"));

        assertThat(endsAsRemoved(
                        after(removing, new Command.AddNode(C, NodeRole.VOTER, address, new TreeMap<>(), null))))
                .isFalse();
    }

    private boolean endsAsRemoved(ClusterState last) throws Exception {
        try (var log =
                new ConsensusLog(C.value(), new MachineClocks(), _ -> Optional.empty(), () -> FormatLevels.NEWEST)) {
            var removal = new OwnRemoval(C, ReplicatedState.from(last), log);
            assertThat(removal.begins(removing, 1)).isTrue();
            return removal.isRemoved();
        }
    }

    private static ClusterState after(ClusterState first, Command... commands) {
        var state = first;
        for (var command : commands) {
            var result = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "alice", 0));
            assertThat(result.refusal()).isNull();
            state = result.state();
        }
        return state;
    }
}

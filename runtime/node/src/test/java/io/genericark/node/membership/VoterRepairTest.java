package io.genericark.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.Codec;
import io.genericark.codec.FormatLevels;
import io.genericark.codec.SubmitResult;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.node.common.ReplicatedState;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class VoterRepairTest {
    @Test
    void theEntryForAnIdleLogIsReadBackAndChangesNothing() {
        var form =
                new Command.Form("demo", Timing.DEFAULT, new TreeMap<>(Map.of(new NodeId("node-a"), NodeRole.VOTER)));
        var before = ClusterMachine.apply(ClusterState.EMPTY, 1, new Submission(form, "node-a", 0))
                .state();
        var log = ReplicatedState.from(before);

        var outcome = Codec.decodeOutcome(
                log.apply(2, Codec.encode(new Submission(VoterRepair.EMPTY_BATCH, "node-a", 1), before.formatLevel())));

        assertThat(FormatLevels.of(VoterRepair.EMPTY_BATCH)).isEqualTo(5);
        assertThat(outcome).isInstanceOf(SubmitResult.Refused.class);
        assertThat(log.state().index()).isEqualTo(2);
        assertThat(log.state())
                .usingRecursiveComparison()
                .ignoringFields("index", "lineage")
                .isEqualTo(before);
    }
}

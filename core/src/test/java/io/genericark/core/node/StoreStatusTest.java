package io.genericark.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The sentences of a cluster with a store are in the scenarios {@code store-*}. */
class StoreStatusTest {
    private static StoreStatus statusOfClusterOf(String... nodes) {
        var members = new TreeMap<NodeId, NodeRole>();
        for (var node : nodes) {
            members.put(new NodeId(node), NodeRole.VOTER);
        }
        var form = new Submission(new Command.Form("test", Timing.DEFAULT, members), "test", 0);
        var state = ClusterMachine.apply(ClusterState.EMPTY, 1, form).state();
        var started = NodeView.started(new NodeId("a"), 1, Timing.DEFAULT, QuorumLoss.RELEASE, Safeguard.ALL, 0)
                .view();
        return StoreStatus.of(
                NodeMachine.step(started, new NodeEvent.StateApplied(state), 1).view(), 1);
    }

    @Test
    void twoNodesWithoutAStoreHaveNoAutomaticFailover() {
        var status = statusOfClusterOf("a", "b");
        assertThat(status.line().text()).isEqualTo("2 nodes without a third vote: no automatic failover");
        assertThat(status.votes()).isZero();
        assertThat(status.problem()).isEmpty();
    }

    @Test
    void threeNodesNeedNoStore() {
        assertThat(statusOfClusterOf("a", "b", "c").line().text()).isEmpty();
    }
}

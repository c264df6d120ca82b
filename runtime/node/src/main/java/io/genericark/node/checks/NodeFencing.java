package io.genericark.node.checks;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingSettings;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.ReplicatedState;
import io.genericark.node.execution.KitHosts;
import java.util.concurrent.CompletableFuture;

/** What {@link FencingMonitor} needs of a node. */
record NodeFencing(ReplicatedState replicatedState, KitHosts kitHosts, ConsensusLog log)
        implements FencingMonitor.Outside {
    @Override
    public ClusterState state() {
        return replicatedState.state();
    }

    @Override
    public CompletableFuture<FromHost.Finished> check(FencingSettings settings, NodeId target) {
        return kitHosts.inspect(
                KitHosts.fencingTag(target),
                target.value(),
                settings.kit(),
                KitAction.FENCE_CHECK,
                settings.parametersFor(target),
                FencingMonitor.CHECK_TIMEOUT.toMillis());
    }

    @Override
    public void propose(Command command) {
        log.propose(command);
    }
}

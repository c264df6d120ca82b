package io.genericark.node.checks;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.ReplicatedState;
import io.genericark.node.execution.KitHosts;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What {@link PreflightMonitor} needs of a node. */
record NodePreflights(NodeId self, ReplicatedState replicatedState, KitHosts kitHosts, ConsensusLog log)
        implements PreflightMonitor.Outside {

    @Override
    public ClusterState state() {
        return replicatedState.state();
    }

    @Override
    public List<KitInfo> kits() {
        return kitHosts.kits().kits();
    }

    @Override
    public CompletableFuture<FromHost.Finished> preflight(Resource resource) {
        return kitHosts.inspect(
                resource.tag().value(),
                resource.id(),
                resource.kit(),
                KitAction.PREFLIGHT,
                resource.parametersOn(self),
                resource.policy().timeoutMillis(Action.QUICK_CHECK));
    }

    @Override
    public void propose(Command command) {
        log.propose(command);
    }
}

package io.genericark.node.checks;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.node.common.NodeProblems;
import io.genericark.node.common.ReplicatedState;
import io.genericark.node.execution.KitHosts;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What {@link StandbyMonitor} needs of a node. */
record NodeStandbys(NodeId self, ReplicatedState replicatedState, KitHosts kitHosts, NodeProblems problems)
        implements StandbyMonitor.Outside {

    @Override
    public ClusterState state() {
        return replicatedState.state();
    }

    @Override
    public List<KitInfo> kits() {
        return kitHosts.kits().kits();
    }

    @Override
    public CompletableFuture<FromHost.Finished> check(Resource resource) {
        return kitHosts.inspect(
                resource.tag().value(),
                resource.id(),
                resource.kit(),
                KitAction.STANDBY_CHECK,
                resource.parametersOn(self),
                resource.policy().checkTimeoutMillis());
    }

    @Override
    public void report(List<Diagnostic> found) {
        problems.report("standby", found);
    }
}

package io.genericark.node.checks;

import io.genericark.core.Diagnostic;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.NodeProblems;
import io.genericark.node.common.ReplicatedState;
import io.genericark.node.execution.KitHosts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** What {@link DataMonitor} needs of a node. */
record NodeData(ReplicatedState replicatedState, KitHosts kitHosts, ConsensusLog log, NodeProblems problems)
        implements DataMonitor.Outside {

    @Override
    public ClusterState state() {
        return replicatedState.state();
    }

    @Override
    public List<KitInfo> kits() {
        return kitHosts.kits().kits();
    }

    @Override
    public CompletableFuture<FromHost.Finished> check(Resource resource, Map<String, String> parameters) {
        return kitHosts.inspect(
                resource.tag().value(),
                resource.id(),
                resource.kit(),
                KitAction.DATA_CHECK,
                parameters,
                resource.policy().checkTimeoutMillis());
    }

    @Override
    public void propose(Command command) {
        log.propose(command);
    }

    @Override
    public void report(List<Diagnostic> found) {
        problems.report("data", found);
    }
}

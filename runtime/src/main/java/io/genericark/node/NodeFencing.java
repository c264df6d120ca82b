package io.genericark.node;

import io.genericark.core.ClusterState;
import io.genericark.core.Command;
import io.genericark.core.FencingSettings;
import io.genericark.core.NodeId;
import io.genericark.kithost.protocol.FromHost;
import io.genericark.kithost.protocol.KitAction;
import java.util.concurrent.CompletableFuture;

/** What {@link FencingRounds} needs of a node. */
record NodeFencing(ReplicatedState keeper, KitHosts kitHosts, ConsensusLog log) implements FencingRounds.Outside {
    @Override
    public ClusterState state() {
        return keeper.state();
    }

    @Override
    public CompletableFuture<FromHost.Finished> check(FencingSettings settings, NodeId target) {
        return kitHosts.inspect(
                KitHosts.fencingTag(target),
                target.value(),
                settings.kit(),
                KitAction.FENCE_CHECK,
                settings.parametersFor(target),
                FencingRounds.CHECK_TIMEOUT.toMillis());
    }

    @Override
    public void propose(Command command) {
        log.propose(command);
    }
}

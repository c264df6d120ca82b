package io.genericark.node.checks;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingSettings;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.node.common.NodeContext;
import io.genericark.node.execution.KitHosts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Connects the periodic checks to the node's state, log and kit-host. */
record NodeCheckPort(NodeContext node, KitHosts kitHosts) implements CheckPort {
    @Override
    public ClusterState state() {
        return node.state();
    }

    @Override
    public List<KitInfo> kits() {
        return kitHosts.kits().kits();
    }

    @Override
    public CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis) {
        return kitHosts.inspect(
                resource.tag().value(), resource.id(), resource.kit(), action, parameters, timeoutMillis);
    }

    @Override
    public CompletableFuture<FromHost.Finished> checkFencing(FencingSettings settings, NodeId target) {
        return kitHosts.inspect(
                KitHosts.fencingTag(target),
                target.value(),
                settings.kit(),
                KitAction.FENCE_CHECK,
                settings.parametersFor(target),
                FencingMonitor.timeoutMillis(settings));
    }

    @Override
    public void propose(Command command) {
        node.log().propose(command);
    }

    @Override
    public void report(String source, List<Diagnostic> problems) {
        node.problems().report(source, problems);
    }
}

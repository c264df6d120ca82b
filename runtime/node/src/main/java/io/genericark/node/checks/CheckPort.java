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
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** What the periodic checks need of their node. */
interface CheckPort {
    ClusterState state();

    /** The kits that this node has now, except those that are made on demand. */
    List<KitInfo> kits();

    /** Runs a read-only action of the resource's kit on this node. */
    CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis);

    /** Asks the fencing kit to check whether this node could shut another one down. */
    CompletableFuture<FromHost.Finished> checkFencing(FencingSettings settings, NodeId target);

    /** Proposes the command, without a guarantee that it reaches the log. */
    void propose(Command command);

    /** Replaces the problems that the check named {@code source} has reported before. */
    void report(String source, List<Diagnostic> problems);
}

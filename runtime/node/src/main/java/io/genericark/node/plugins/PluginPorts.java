package io.genericark.node.plugins;

import io.genericark.codec.SubmitResult;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.PluginTrial;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What this package needs of the rest of the node. Both are thread-safe. */
final class PluginPorts {
    private PluginPorts() {}

    /** The replicated state, as this node sees it. */
    interface Cluster {
        NodeId self();

        ClusterState state();

        /** Whether this process has joined in that state. An earlier state is the replay of an old log, or that of a former cluster. */
        boolean hasJoined(ClusterState state);

        /** Returns after a few seconds at most, applied or not. */
        void awaitApplied(long index) throws InterruptedException;

        CompletableFuture<SubmitResult> submit(Command command, String by);
    }

    /** The processes that load jars. */
    interface Hosts {
        /** What the node's kit-host has loaded. */
        FromHost.Ready kits();

        /** Replaces the node's kit-host when it is idle. Completes once the new one has taken over. */
        CompletableFuture<?> renew();

        /** Loads a file in a separate kit-host, and returns its kits. Blocks. */
        List<KitInfo> tryOut(PluginFile file, PluginTrial.Origin origin, List<PluginFile> installed)
                throws RefusedChangeException, IOException, InterruptedException;
    }
}

package io.genericark.node.plugins;

import io.genericark.codec.SubmitResult;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.PluginTrial;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.node.common.NodeContext;
import io.genericark.node.execution.KitHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Connects the handling of plugins to a node. */
public final class PluginsWiring {
    private static final Duration APPLIED_WITHIN = Duration.ofSeconds(10);
    private static final Duration COMMITTED_WITHIN = Duration.ofSeconds(30);

    private PluginsWiring() {}

    /** @param incarnation the newest one of this process */
    public static PluginService open(NodeContext node, KitHosts kitHosts, LongSupplier incarnation) throws IOException {
        var directories = node.settings().pluginsDir();
        var trials = node.directory().path().resolve("plugin-trials");
        JarStore.deleteTree(trials); // of a node that was killed
        var service = node.open(new PluginService(
                new NodeCluster(node, incarnation),
                new NodeHosts(kitHosts, directories, trials),
                directories,
                node.directory().path()));
        service.start();
        node.replicatedState().onState(service::follow);
        node.problems().ask(service::problems);
        return service;
    }

    private record NodeCluster(NodeContext node, LongSupplier incarnation) implements PluginPorts.Cluster {
        @Override
        public NodeId self() {
            return node.self();
        }

        @Override
        public ClusterState state() {
            return node.state();
        }

        @Override
        public boolean hasJoined(ClusterState state) {
            return state.isCurrent(node.self(), incarnation.getAsLong());
        }

        @Override
        public void awaitApplied(long index) throws InterruptedException {
            node.replicatedState().awaitApplied(index, APPLIED_WITHIN);
        }

        @Override
        public CompletableFuture<SubmitResult> submit(Command command, String by) {
            return node.log().submit(command, by, COMMITTED_WITHIN);
        }
    }

    private record NodeHosts(KitHosts kitHosts, PluginDirectories directories, Path trials)
            implements PluginPorts.Hosts {
        @Override
        public FromHost.Ready kits() {
            return kitHosts.kits();
        }

        @Override
        public CompletableFuture<?> renew() {
            return kitHosts.renew();
        }

        @Override
        public List<KitInfo> tryOut(PluginFile file, PluginTrial.Origin origin, List<PluginFile> installed)
                throws RefusedChangeException, IOException, InterruptedException {
            var scratch = Files.createTempDirectory(Files.createDirectories(trials), "plugin-");
            try (var trial = PluginTrial.of(file, origin, installed, directories.signatures(), scratch)) {
                return trial.kits();
            } catch (PluginTrial.Unusable e) {
                throw new RefusedChangeException(String.valueOf(e.getMessage()));
            }
        }
    }
}

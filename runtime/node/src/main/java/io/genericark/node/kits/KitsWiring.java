package io.genericark.node.kits;

import io.genericark.node.common.NodeContext;
import io.genericark.node.execution.ExecutionWiring;
import io.genericark.node.plugins.PluginService;
import io.genericark.node.plugins.PluginsWiring;
import java.io.IOException;
import java.util.function.LongSupplier;

/** Writes pushed kits to this node's disk, and reports the problems of kit files and secrets. */
public record KitsWiring(ScriptsDirectory scripts, PushedKits pushed, PluginService plugins) {

    public static KitsWiring open(NodeContext node, ExecutionWiring execution, LongSupplier incarnation)
            throws IOException {
        var settings = node.settings();
        var kitHosts = execution.kitHosts();
        var scripts = new ScriptsDirectory(settings.scriptsDir(), settings.keyFile(), settings.secretsDir());
        scripts.create();
        var pushed = node.open(new PushedKits(
                node.self(),
                scripts,
                new TakenPushes(node.directory()),
                execution.kitReporter()::taken,
                kitHosts::rescanKits));
        node.replicatedState().onState(pushed::follow);
        node.problems().ask(() -> UnnamedFiles.of(kitHosts.kits()));
        node.problems().ask(() -> SecretProblems.of(node.state(), node.self(), settings.secretsDir()));
        node.problems()
                .ask(() -> KitFileProblems.of(
                        node.state(), node.self(), kitHosts.kits().refused()));
        return new KitsWiring(scripts, pushed, PluginsWiring.open(node, kitHosts, incarnation));
    }
}

package io.genericark.node.kits;

import io.genericark.node.common.NodeContext;
import io.genericark.node.execution.ExecutionWiring;
import java.io.IOException;

/** Writes pushed kits to this node's disk, and reports the problems of kit files and secrets. */
public record KitsWiring(ScriptsDirectory scripts, PushedKits pushed, PluginChanges plugins) {

    public static KitsWiring open(NodeContext node, ExecutionWiring execution) throws IOException {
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
        return new KitsWiring(
                scripts,
                pushed,
                new PluginChanges(
                        kitHosts,
                        node::state,
                        settings.pluginsDir(),
                        settings.runDir().resolve("plugins")));
    }
}

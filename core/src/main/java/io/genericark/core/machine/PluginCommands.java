package io.genericark.core.machine;

import io.genericark.core.MessageId;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.kit.ClusterPlugin;
import io.genericark.core.kit.PluginRules;
import io.genericark.core.rules.ClusterTransaction;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the version of a plugin that all nodes must have, or that all must uninstall. It is one log entry, so the change applies to all
 * nodes or to none.
 */
final class PluginCommands {
    private PluginCommands() {}

    static void set(ClusterTransaction tx, Command.SetPlugin c) {
        var problem = PluginRules.problem(c.id(), c.jar());
        if (problem.isPresent()) {
            throw RejectedException.because(problem.get());
        }
        if (tx.kits.plugin(c.id()).number() != c.seen()) {
            throw RejectedException.stale("plugin {} was changed in the meantime. Next: ark plugin list", c.id());
        }
        var next = new TreeMap<>(tx.kits.plugins());
        if (!next.containsKey(c.id()) && next.size() >= PluginRules.MOST_PLUGINS) {
            next.remove(longestUninstalled(next));
        }
        next.put(c.id(), new ClusterPlugin(tx.index, c.jar(), c.previous()));
        tx.kits = tx.kits.withPlugins(next);
        if (c.jar().exists()) {
            tx.info(
                    c.id(),
                    MessageId.PLUGIN_INSTALLED,
                    c.id(),
                    c.jar().version(),
                    c.jar().file(),
                    c.jar().digest());
        } else {
            tx.info(c.id(), MessageId.PLUGIN_UNINSTALLED, c.id());
        }
    }

    private static String longestUninstalled(SortedMap<String, ClusterPlugin> plugins) {
        return plugins.entrySet().stream()
                .filter(each -> !each.getValue().jar().exists())
                .min(Comparator.comparingLong(each -> each.getValue().number()))
                .map(Map.Entry::getKey)
                .orElseThrow(() -> RejectedException.because(
                        "at most {} plugins can be installed on all nodes. Next: ark plugin uninstall PLUGIN"
                                + " --all-nodes",
                        PluginRules.MOST_PLUGINS));
    }
}

package io.genericark.node.plugins;

import io.genericark.admin.AdminReply;
import io.genericark.core.kit.ClusterPlugin;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.plugins.PluginFiles.State;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.RefusedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The answer to {@code ark plugin list}: the files of this node, and those of the cluster that it lacks. Reads the disk. */
record PluginListing(
        PluginPorts.Cluster cluster,
        PluginPorts.Hosts hosts,
        PluginFiles files,
        InstalledPlugins installed,
        PluginHistory history,
        PluginReconciler reconciler) {

    AdminReply.PluginList list() throws IOException {
        var ready = hosts.kits();
        var all = files.list();
        var plugins = new ArrayList<AdminReply.Plugin>();
        for (var file : all) {
            plugins.add(plugin(file, ready, all));
        }
        for (var each : cluster.state().kits().plugins().entrySet()) {
            var jar = each.getValue().jar();
            if (jar.exists() && !installed.has(each.getKey(), jar)) {
                plugins.add(missing(each.getKey(), each.getValue()));
            }
        }
        return new AdminReply.PluginList(plugins);
    }

    private AdminReply.Plugin missing(String id, ClusterPlugin plugin) {
        return new AdminReply.Plugin(
                id,
                plugin.jar().version(),
                plugin.jar().file(),
                "MISSING",
                "",
                List.of(),
                reconciler.whyDifferent(id, plugin).orElse(""),
                true,
                plugin.previous().version());
    }

    private AdminReply.Plugin plugin(PluginFile file, FromHost.Ready ready, List<PluginFile> all) throws IOException {
        var kits = ready.kits().stream()
                .filter(kit -> Path.of(kit.source()).equals(file.path()))
                .map(kit -> kit.descriptor().name())
                .toList();
        var agreed = cluster.state().kits().plugin(file.id());
        var counts = file.state() != State.REPLACED;
        var isAgreed = counts && agreed.jar().exists() && installed.has(file.id(), agreed.jar());
        var previous = isAgreed ? agreed.previous() : history.previous(file.id());
        return new AdminReply.Plugin(
                file.id(),
                file.version(),
                String.valueOf(file.path().getFileName()),
                file.state().name(),
                file.requires(),
                kits,
                problem(file, ready, all, kits),
                isAgreed,
                counts ? previous.version() : "");
    }

    private String problem(PluginFile file, FromHost.Ready ready, List<PluginFile> all, List<String> kits) {
        if (file.state() == State.REPLACED) {
            return all.stream()
                    .filter(other -> other.id().equals(file.id()))
                    .findFirst()
                    .map(other -> other.words() + " is installed and replaces it. To use this file again: ark plugin"
                            + " uninstall " + other.id())
                    .orElseThrow();
        }
        if (!kits.isEmpty() && files.isInProgram(file) && !files.cameWithProgram(file)) {
            return "an upgrade of the program may delete it, because it is in "
                    + file.path().getParent() + ". To keep it: ark plugin upgrade " + file.path();
        }
        return ready.refused().stream()
                .filter(refused -> Path.of(refused.file()).equals(file.path()))
                .map(RefusedFile::reason)
                .collect(Collectors.joining("; "));
    }
}

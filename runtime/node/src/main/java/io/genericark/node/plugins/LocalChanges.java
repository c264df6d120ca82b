package io.genericark.node.plugins;

import io.genericark.admin.AdminRequest.ChangePlugin;
import io.genericark.admin.AdminRequest.PluginChange;
import io.genericark.admin.AdminRequest.PluginOptions;
import io.genericark.core.kit.PluginJar;
import io.genericark.kitclient.PluginTrial.Origin;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.plugins.PluginFiles.State;
import io.genericark.node.plugins.PluginChecks.Approval;
import io.genericark.node.plugins.PluginChecks.Demands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Changes the kit jars of this node alone. A jar is tried in a separate kit-host before it is installed; the node's kit-host is then replaced
 * while it is idle, so what is in service stays in service. The jar that a change replaces is kept for a rollback. Blocks.
 */
record LocalChanges(
        PluginPorts.Cluster cluster,
        PluginFiles files,
        InstalledPlugins installed,
        PluginChecks checks,
        JarStore store,
        PluginHistory history) {

    /** Returns what was done. */
    String make(ChangePlugin change, PluginOptions options)
            throws RefusedChangeException, IOException, InterruptedException {
        installed.lock().lockInterruptibly();
        try {
            var demands = new Demands(KitUse.of(cluster.state(), cluster.self()::equals), options.force());
            return switch (change.change()) {
                case INSTALL, UPGRADE -> install(change, demands);
                case ENABLE -> enable(known(change.subject()), demands);
                case DISABLE -> disable(known(change.subject()), demands);
                case UNINSTALL -> uninstall(known(change.subject()), demands);
                case ROLLBACK -> rollBack(id(change.subject()), demands);
            };
        } finally {
            installed.lock().unlock();
        }
    }

    /** The id of the plugin that an operator calls by its id or file name. */
    String id(String name) throws IOException {
        return files.find(name).map(PluginFile::id).orElse(name);
    }

    /** The file that an operator has named, if it can be read. */
    static PluginFile given(String path) throws RefusedChangeException {
        var file = Path.of(path);
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new RefusedChangeException(
                    "cannot read " + file + ": no such file, or the node's user may not read it");
        }
        return PluginFiles.read(file);
    }

    private String install(ChangePlugin change, Demands demands)
            throws RefusedChangeException, IOException, InterruptedException {
        var given = given(change.subject());
        var jar = store.add(given.path(), given.fileName());
        var id = installed.stored(jar).id();
        requireOwn(id, change.change().word() + " " + given.path());
        var same = installed.find(id);
        if (change.change() == PluginChange.INSTALL && same.isPresent()) {
            throw new RefusedChangeException(
                    same.get().words() + " is already installed. Next: ark plugin upgrade " + given.path());
        }
        if (change.change() == PluginChange.UPGRADE && same.isEmpty()) {
            throw new RefusedChangeException(
                    "there is no plugin " + id + " on this node. Next: ark plugin install " + given.path());
        }
        return use(jar, Origin.NEW, demands);
    }

    private String use(PluginJar jar, Origin origin, Demands demands)
            throws RefusedChangeException, IOException, InterruptedException {
        var file = installed.stored(jar);
        var approval = checks.toUse(file, origin, demands);
        var old = installed.find(file.id());
        var replaced = installed.keep(file.id());
        installed.place(jar);
        if (!replaced.hasContentOf(jar)) {
            history.previous(file.id(), replaced);
        }
        return finish(
                file.words() + old.map(each -> " replaces " + each.words()).orElse(" is installed") + ", with "
                        + approval.kitsText(),
                approval);
    }

    private String uninstall(PluginFile file, Demands demands)
            throws RefusedChangeException, IOException, InterruptedException {
        requireOwn(file.id(), "uninstall " + file.id());
        var approval = checks.toUninstall(file, demands);
        var again = files.replacedBy(file)
                .map(other -> ", and " + other.words() + " in " + other.path().getParent() + " is used again")
                .orElse("");
        history.previous(file.id(), store.add(file.path(), file.fileName()));
        files.uninstall(file);
        return finish(file.words() + " is uninstalled" + again, approval);
    }

    private String rollBack(String id, Demands demands)
            throws RefusedChangeException, IOException, InterruptedException {
        var previous = history.previous(id);
        if (previous.exists()) {
            if (!store.has(previous)) {
                throw new RefusedChangeException("the previous version " + store.path(previous)
                        + " is missing or damaged. Next: ark plugin upgrade FILE");
            }
            return use(previous, Origin.KNOWN, demands);
        }
        var file = known(id);
        if (files.replacedBy(file).isEmpty()) {
            throw nothingToRollBack(id);
        }
        return uninstall(file, demands);
    }

    static RefusedChangeException nothingToRollBack(String id) {
        return new RefusedChangeException("no previous version of " + id + " is kept. Next: ark plugin list");
    }

    private String enable(PluginFile file, Demands demands)
            throws RefusedChangeException, IOException, InterruptedException {
        if (file.state() == State.ENABLED) {
            return file.words() + " is already enabled";
        }
        if (file.state() == State.REPLACED) {
            throw new RefusedChangeException(
                    file.fileName() + " is replaced by an installed plugin. To use this file again: ark plugin"
                            + " uninstall " + file.id());
        }
        var approval = checks.toUse(file, Origin.KNOWN, demands);
        files.enable(file);
        return finish(file.words() + " is enabled, with " + approval.kitsText(), approval);
    }

    private String disable(PluginFile file, Demands demands)
            throws RefusedChangeException, IOException, InterruptedException {
        checks.toUnload(file, demands, "be disabled");
        files.disable(file);
        return file.words() + " is disabled; " + installed.renewAndWait();
    }

    private String finish(String done, Approval approval) throws InterruptedException {
        return done + "; " + installed.renewAndWait() + warnings(approval.warnings());
    }

    /** Formats warnings as lines to append to a result. */
    static String warnings(List<String> warnings) {
        return warnings.stream().map(each -> "\nwarning: " + each).collect(Collectors.joining());
    }

    /** Refuses a local change of a plugin that is installed on all nodes: the node would return to the cluster's version at once. */
    private void requireOwn(String id, String command) throws RefusedChangeException {
        var jar = cluster.state().kits().plugin(id).jar();
        if (jar.exists()) {
            throw new RefusedChangeException(id + " " + jar.version()
                    + " is installed on all nodes, so it cannot be changed on one. Next: ark plugin "
                    + command.replaceFirst("^install ", "upgrade ") + " --all-nodes");
        }
    }

    private PluginFile known(String name) throws RefusedChangeException, IOException {
        return files.find(name)
                .orElseThrow(() -> new RefusedChangeException(
                        "there is no plugin " + name + " on this node. Next: ark plugin list"));
    }
}

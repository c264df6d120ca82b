package io.genericark.node.plugins;

import io.genericark.admin.AdminReply.PluginProgress;
import io.genericark.admin.AdminReply.PluginProgress.Stage;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.kit.ClusterPlugin;
import io.genericark.core.kit.PluginJar;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.PluginTrial.Origin;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.node.plugins.PluginChecks.Demands;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this node's plugins what the replicated state says. Each round compares the files with the state, so it does not matter where a node
 * was killed, how long it was away, or who has changed a file. Rounds come one at a time and block; the other methods never block.
 */
final class PluginReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(PluginReconciler.class);
    private static final String NEXT = "ark plugin list, on that node; it keeps trying";

    private final PluginPorts.Cluster cluster;
    private final PluginPorts.Hosts hosts;
    private final PluginFiles files;
    private final InstalledPlugins installed;
    private final PluginChecks checks;
    private final PluginTrials trials;
    private final JarTransfer transfer;
    private final JarStore store;
    private final PluginHistory history;
    private final Map<String, Status> statuses = new ConcurrentHashMap<>();
    private Backoff renewals = new Backoff();
    private volatile boolean hasChangedFiles;

    /** How far the files of a plugin are with the change of this number. */
    private record Status(long number, Stage stage, String why, Backoff backoff) {}

    /** Skips ever more rounds after failures, because an attempt may start a process. */
    private static final class Backoff {
        private static final int MOST_ROUNDS = 60;

        private int pause;
        private int left;

        boolean skipsRound() {
            left--;
            return left >= 0;
        }

        void failed() {
            left = pause;
            pause = Math.min(MOST_ROUNDS, 2 * pause + 1);
        }
    }

    PluginReconciler(LocalChanges parts, PluginPorts.Hosts hosts, PluginTrials trials, JarTransfer transfer) {
        this.cluster = parts.cluster();
        this.files = parts.files();
        this.installed = parts.installed();
        this.checks = parts.checks();
        this.store = parts.store();
        this.history = parts.history();
        this.hosts = hosts;
        this.trials = trials;
        this.transfer = transfer;
    }

    void round() throws InterruptedException {
        var state = cluster.state();
        var self = state.nodes().get(cluster.self());
        if (self == null || !cluster.hasJoined(state)) {
            return;
        }
        var plugins = state.kits().plugins();
        statuses.keySet().retainAll(plugins.keySet());
        if (self.role() != NodeRole.WITNESS) {
            for (var plugin : plugins.entrySet()) {
                follow(plugin.getKey(), plugin.getValue(), state);
            }
        }
        try {
            finishRenewal();
            var needed = new ArrayList<>(history.allPrevious());
            plugins.values().forEach(plugin -> needed.addAll(List.of(plugin.jar(), plugin.previous())));
            store.retain(needed);
        } catch (IOException e) {
            LOG.debug("cannot delete jars that are no longer needed", e);
        }
    }

    private void follow(String id, ClusterPlugin plugin, ClusterState state) throws InterruptedException {
        var before = Optional.ofNullable(statuses.get(id)).filter(last -> last.number() == plugin.number());
        var backoff = before.isPresent() ? before.get().backoff() : new Backoff();
        if (backoff.skipsRound()) {
            return;
        }
        String why;
        try {
            if (plugin.jar().exists()) {
                install(id, plugin, backoff);
            } else if (!history.hasFollowed(id, plugin.number())) {
                uninstall(id, state);
            }
            history.followed(id, plugin.number());
            statuses.put(id, new Status(plugin.number(), Stage.DONE, "", new Backoff()));
            if (before.filter(last -> last.stage() == Stage.DONE).isEmpty()) {
                stock(id, plugin);
            }
            return;
        } catch (RefusedChangeException e) {
            why = e.why();
        } catch (IOException e) {
            why = "its files cannot be read or written: " + e;
        }
        if (!before.map(Status::why).equals(Optional.of(why))) {
            LOG.warn("plugin {} is not as on the other nodes: {}", id, why);
        }
        backoff.failed();
        statuses.put(id, new Status(plugin.number(), Stage.FAILED, why, backoff));
    }

    private void install(String id, ClusterPlugin plugin, Backoff backoff)
            throws RefusedChangeException, IOException, InterruptedException {
        var jar = plugin.jar();
        if (installed.has(id, jar)) {
            return;
        }
        var isTried = trials.hasPassed(jar);
        if (!isTried) {
            // a failure of the same change stays visible meanwhile
            statuses.merge(
                    id,
                    new Status(plugin.number(), Stage.WORKING, "it is being fetched and tried", backoff),
                    (last, next) -> last.number() == next.number() && last.stage() == Stage.FAILED ? last : next);
        }
        transfer.obtain(jar, cluster.self());
        installed.lock().lockInterruptibly();
        try {
            if (!isTried) {
                checks.toUse(installed.stored(jar), Origin.KNOWN, Demands.NONE);
            }
            if (history.hasFollowed(id, plugin.number())) {
                LOG.warn("the file of plugin {} was changed or deleted on this node; restoring it", id);
            }
            try {
                installed.place(jar);
            } finally {
                renew(); // a failure may have come after the file was replaced
            }
            LOG.info("plugin {} {} is installed, as on all nodes", id, jar.version());
        } finally {
            installed.lock().unlock();
        }
    }

    /**
     * Uninstalls a plugin that the cluster has uninstalled. Runs once for each change: afterwards the node may have its own
     * jar of that id again.
     */
    private void uninstall(String id, ClusterState state) throws IOException, InterruptedException {
        installed.lock().lockInterruptibly();
        try {
            var file = installed.added(id);
            if (file.isEmpty()) {
                return;
            }
            if (files.replacedBy(file.get()).isEmpty()) {
                checks.toUnload(file.get(), new Demands(KitUse.of(state, _ -> true), false), "be uninstalled");
            }
            files.uninstall(file.get());
            renew();
            LOG.info("plugin {} is uninstalled, as on all nodes", id);
        } catch (RefusedChangeException e) {
            LOG.warn("plugin {} was uninstalled on all nodes, but stays on this one: {}", id, e.why());
        } finally {
            installed.lock().unlock();
        }
    }

    /** Stores the current and the previous jar of a plugin. Every node does, so that they outlive the nodes that had them first. */
    private void stock(String id, ClusterPlugin plugin) {
        try {
            if (plugin.jar().exists() && !store.has(plugin.jar())) {
                installed.keep(id);
            }
            if (plugin.previous().exists()) {
                transfer.obtain(plugin.previous(), cluster.self());
            }
        } catch (RefusedChangeException | IOException e) {
            LOG.info("this node does not keep all versions of plugin {}: {}", id, e.getMessage());
        }
    }

    private void renew() {
        hasChangedFiles = true;
        installed.renew();
    }

    private void finishRenewal() throws IOException, InterruptedException {
        if (!hasChangedFiles) {
            return;
        }
        installed.lock().lockInterruptibly();
        try {
            if (installed.renewal().isCompletedExceptionally()) {
                if (!renewals.skipsRound()) {
                    renewals.failed();
                    installed.renew();
                }
            } else if (installed.renewal().isDone()) {
                hasChangedFiles = false;
                renewals = new Backoff();
                files.clean();
            }
        } finally {
            installed.lock().unlock();
        }
    }

    /** Whether this node uses the plugin as this change, or a later one, has set it. */
    PluginProgress progress(String id, long number) {
        var status = statuses.get(id);
        if (status == null || status.number() < number) {
            return PluginProgress.of(Stage.WORKING, "it has not applied the change");
        }
        if (status.stage() != Stage.DONE) {
            return PluginProgress.of(status.stage(), status.why());
        }
        if (!installed.renewal().isDone()) {
            return PluginProgress.of(Stage.WORKING, InstalledPlugins.WHEN_IDLE);
        }
        return whyNotLoaded(cluster.state().kits().plugin(id).jar())
                .map(why -> PluginProgress.of(Stage.FAILED, why))
                .orElse(PluginProgress.of(Stage.DONE, ""));
    }

    private Optional<String> whyNotLoaded(PluginJar jar) {
        var renewal = installed.renewal();
        if (hasChangedFiles && renewal.isCompletedExceptionally()) {
            return Optional.of(InstalledPlugins.whenRestarted(
                    String.valueOf(renewal.exceptionNow().getMessage())));
        }
        return hosts.kits().refused().stream()
                .filter(file -> renewal.isDone() && jar.exists() && file.file().endsWith(File.separator + jar.file()))
                .map(file -> jar.file() + " cannot be used: " + file.reason())
                .findFirst();
    }

    /** Why this node does not have the plugin as the state says; empty if it does, or is about to. */
    Optional<String> whyDifferent(String id, ClusterPlugin plugin) {
        var status = statuses.get(id);
        if (status == null || status.number() != plugin.number()) {
            return Optional.empty();
        }
        if (status.stage() != Stage.DONE) {
            return Optional.of(status.why());
        }
        return plugin.jar().exists() ? whyNotLoaded(plugin.jar()) : Optional.empty();
    }

    List<Diagnostic> problems() {
        var found = new ArrayList<Diagnostic>();
        cluster.state()
                .kits()
                .plugins()
                .forEach((id, plugin) -> whyDifferent(id, plugin)
                        .ifPresent(why -> found.add(Diagnostic.warning(
                                plugin.jar().exists()
                                        ? Message.of(
                                                MessageId.PLUGIN_NOT_IN_USE,
                                                id,
                                                plugin.jar().version())
                                        : Message.of(MessageId.PLUGIN_NOT_UNINSTALLED, id),
                                Message.unstructured(why),
                                Diagnostic.hasAdvice(why) ? Message.EMPTY : Message.of(NEXT)))));
        return found;
    }
}

package io.genericark.node.plugins;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminRequest.ChangePlugin;
import io.genericark.admin.AdminRequest.PluginChange;
import io.genericark.admin.AdminRequest.PluginOptions;
import io.genericark.admin.AdminRequest.PluginStep;
import io.genericark.audit.Requester;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.kit.ClusterPlugin;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.process.LocalSockets;
import io.genericark.process.Platform;
import io.genericark.process.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers operators and other nodes about plugins, and keeps this node's plugins in line with the cluster's. Thread-safe. */
public final class PluginService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PluginService.class);
    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(5);

    private final PluginPorts.Cluster cluster;
    private final List<String> owners;
    private final PluginHistory history;
    private final JarTransfer transfer;
    private final PluginTrials trials;
    private final LocalChanges local;
    private final ClusterChanges everywhere;
    private final PluginReconciler reconciler;
    private final PluginListing listing;
    private final ReentrantLock oneChange = new ReentrantLock();
    private final ScheduledExecutorService rounds = Threads.timer("plugins");
    private volatile Function<AdminRequest.ToNode, AdminReply> peers =
            _ -> new AdminReply.Failed(Failure.UNAVAILABLE, Message.of("this node is starting"));
    private volatile Map<String, ClusterPlugin> seen = Map.of();

    PluginService(PluginPorts.Cluster cluster, PluginPorts.Hosts hosts, PluginDirectories directories, Path stateDir)
            throws IOException {
        this.cluster = cluster;
        owners = LocalSockets.CURRENT.owners();
        Function<PluginStep, AdminReply> ask = step -> peers.apply(step);
        var files = new PluginFiles(directories);
        var store = new JarStore(stateDir.resolve("plugin-jars"));
        var installed = new InstalledPlugins(files, store, hosts);
        var checks = new PluginChecks(files, hosts);
        history = new PluginHistory(stateDir);
        transfer = new JarTransfer(cluster, ask, store);
        trials = new PluginTrials(cluster, installed, checks, transfer);
        local = new LocalChanges(cluster, files, installed, checks, store, history);
        everywhere = new ClusterChanges(cluster, new NodePolls(cluster, ask), files, installed, store);
        reconciler = new PluginReconciler(local, hosts, trials, transfer);
        listing = new PluginListing(cluster, hosts, files, installed, history, reconciler);
    }

    /** Sets the function that delivers a request to the node that it names, which may be this one. */
    public void askPeersWith(Function<AdminRequest.ToNode, AdminReply> next) {
        peers = next;
    }

    void start() {
        var millis = BETWEEN_ROUNDS.toMillis();
        var _ = rounds.scheduleWithFixedDelay(this::reconcile, millis, millis, TimeUnit.MILLISECONDS);
    }

    /** Takes a newer state. Returns at once. */
    void follow(ClusterState state) {
        if (cluster.hasJoined(state) && !state.kits().plugins().equals(seen)) {
            seen = state.kits().plugins();
            rounds.execute(this::reconcile);
        }
    }

    /** Runs one round of bringing the local plugins in line with the cluster's. Blocks. */
    synchronized void reconcile() {
        try {
            reconciler.round();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException bug) {
            LOG.error("plugins could not be compared with the cluster's; this is a bug, please report it", bug);
        }
    }

    List<Diagnostic> problems() {
        return reconciler.problems();
    }

    /** Answers another node at once. */
    public AdminReply answer(PluginStep step) {
        return switch (step) {
            case AdminRequest.ReadJar read -> transfer.read(read);
            case AdminRequest.TryPlugin trial -> trials.progress(trial.proposal());
            case AdminRequest.PluginInUse asked -> reconciler.progress(asked.id(), asked.number());
        };
    }

    public AdminReply list() {
        try {
            return listing.list();
        } catch (IOException e) {
            return new AdminReply.Failed(
                    Failure.UNAVAILABLE, Message.of("the plugins directory cannot be read: {}", e));
        }
    }

    /** Blocks until the change is in effect; one at a time. */
    public AdminReply change(ChangePlugin change, PluginOptions options, String by) {
        if (!owners.contains(Requester.account(by))) {
            return refused(Message.of(
                    Platform.isWindows()
                            ? "only {} and {}, the user that runs this node, may change its plugins, not {}."
                                    + " Next: in an elevated prompt: ark plugin {}"
                            : "only {} and {}, the user that runs this node, may change its plugins, not {}."
                                    + " Next: sudo ark plugin {}",
                    owners.getFirst(),
                    owners.getLast(),
                    by,
                    change.change().word()));
        }
        if (!oneChange.tryLock()) {
            return refused(
                    Message.of("another plugin change is in progress; wait until it is done. Next: ark plugin list"));
        }
        try {
            LOG.info("{} asked to {} plugin {}", by, change.change().word(), change.subject());
            var done = make(change, options, by);
            LOG.info("{}", done);
            return new AdminReply.PluginChanged(done);
        } catch (RefusedChangeException e) {
            return refused(Message.of("{}. Nothing was changed", Message.unstructured(e.why())));
        } catch (ClusterChanges.UnknownResultException e) {
            return new AdminReply.Failed(Failure.UNKNOWN, Message.of(e));
        } catch (IOException e) {
            return new AdminReply.Failed(
                    Failure.UNKNOWN, Message.of("the files of plugins could not be changed: {}", e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AdminReply.Failed(Failure.UNKNOWN, Message.of("the node is stopping"));
        } finally {
            oneChange.unlock();
        }
    }

    private String make(ChangePlugin change, PluginOptions options, String by)
            throws RefusedChangeException, ClusterChanges.UnknownResultException, IOException, InterruptedException {
        var isOfFile = change.change() == PluginChange.INSTALL || change.change() == PluginChange.UPGRADE;
        var byId = isOfFile ? change : new ChangePlugin(change.change(), local.id(change.subject()));
        return options.allNodes() || (change.change() == PluginChange.ROLLBACK && wasLastOnAllNodes(byId.subject()))
                ? everywhere.make(byId, options, by)
                : local.make(change, options);
    }

    /** Whether the plugin's last change was made on all nodes, in which case its rollback is too. */
    private boolean wasLastOnAllNodes(String id) throws IOException {
        var plugin = cluster.state().kits().plugin(id);
        return plugin.jar().exists()
                || (plugin.previous().exists()
                        && !history.previous(id).exists()
                        && local.installed().added(id).isEmpty());
    }

    private static AdminReply refused(Message why) {
        return new AdminReply.Failed(Failure.REFUSED, why);
    }

    @Override
    public void close() {
        rounds.shutdownNow();
        trials.close();
    }
}

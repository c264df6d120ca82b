package io.genericark.node.files;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.api.Ability;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.keys.ClusterKey;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.checks.CheckScheduler;
import io.genericark.node.common.NodeContext;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitHosts;
import java.time.Duration;
import java.util.function.Function;

/** Connects the comparison of files to the node's state, kit-host and peers. */
public final class DiffWiring implements DiffPort {
    /** A disk that is only busy answers sooner. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final NodeContext node;
    private final KitHosts kitHosts;
    private final Function<AdminRequest.ToNode, AdminReply> peers;

    private DiffWiring(NodeContext node, KitHosts kitHosts, Function<AdminRequest.ToNode, AdminReply> peers) {
        this.node = node;
        this.kitHosts = kitHosts;
        this.peers = peers;
    }

    /** What compares the files, and what copies them. */
    public record Parts(DiffMonitor monitor, FileCopier copier) {}

    /** Call it before the node reports its problems for the first time, or those of the last run would count as solved. */
    public static Parts open(
            NodeContext node,
            KitHosts kitHosts,
            CheckScheduler scheduler,
            Function<AdminRequest.ToNode, AdminReply> peers) {
        var port = new DiffWiring(node, kitHosts, peers);
        var interval = node.settings().standbyInterval();
        var listings = new FileListings(node.self(), port, new WatchedDisk(new Disk() {}, PATIENCE));
        var monitor = new DiffMonitor(node.self(), port, listings, interval);
        if (interval.isPositive()) {
            scheduler.add(monitor);
            node.problems().ask(monitor::problems);
        }
        return new Parts(
                monitor,
                new FileCopier(port, listings, node.settings().stateDir().resolve("replaced")));
    }

    @Override
    public ClusterState state() {
        return node.state();
    }

    @Override
    public ClusterKey key() {
        return node.settings().keys().signing();
    }

    @Override
    public long wallMillis() {
        return node.clocks().wallMillis();
    }

    @Override
    public long nanoTime() {
        return node.clocks().bootNanos();
    }

    @Override
    public KitFiles askKit(Resource resource) throws InterruptedException {
        if (!mayNameFiles(resource)) {
            return new KitFiles.Unsupported();
        }
        var action = KitAction.COMPARED_FILES;
        var millis = resource.policy().timeoutMillis(Action.QUICK_CHECK);
        var parameters = resource.parametersOn(node.self());
        var finished = KitAnswers.await(
                KitAnswers.askingAgain(
                        action,
                        () -> kitHosts.inspect(
                                resource.tag().value(), resource.id(), resource.kit(), action, parameters, millis)),
                2 * millis);
        if (finished.outcome() == Outcome.UNSUPPORTED) {
            return new KitFiles.Unsupported();
        }
        return finished.outcome() == Outcome.OK
                ? new KitFiles.Named(finished.files())
                : new KitFiles.Unknown(finished.outcome() + ": " + finished.reason());
    }

    /** The kits of units are made on demand, and are not among those of the kit-host. */
    private boolean mayNameFiles(Resource resource) {
        var name = KitCompatibility.baseName(resource.kit());
        return resource.kit().startsWith("systemd:")
                || kitHosts.kits().kits().stream()
                        .anyMatch(kit -> kit.descriptor().name().equals(name)
                                && kit.abilities().contains(Ability.COMPARED_FILES));
    }

    @Override
    public AdminReply ask(AdminRequest.ToNode request) {
        return peers.apply(request);
    }
}

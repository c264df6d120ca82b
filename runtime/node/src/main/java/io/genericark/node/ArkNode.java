package io.genericark.node;

import io.genericark.admin.AdminRequest;
import io.genericark.admin.NodeReport;
import io.genericark.admin.ProtectionCache;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.log.LogRestarts;
import io.genericark.core.state.ClusterState;
import io.genericark.durable.IdentityFile;
import io.genericark.durable.MachineFile;
import io.genericark.durable.MachineIdentity;
import io.genericark.history.HistoryFiles;
import io.genericark.history.HistoryRecorder;
import io.genericark.messages.MessageCatalogue;
import io.genericark.node.admin.AdminWiring;
import io.genericark.node.checks.ChecksWiring;
import io.genericark.node.checks.MoveGate;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.MachineClocks;
import io.genericark.node.common.NodeContext;
import io.genericark.node.common.NodeExit;
import io.genericark.node.common.NodeProblems;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.common.ReplicatedState;
import io.genericark.node.drill.DrillRunner;
import io.genericark.node.execution.ExecutionWiring;
import io.genericark.node.files.DiffWiring;
import io.genericark.node.kits.KitsWiring;
import io.genericark.node.loop.LoopWiring;
import io.genericark.node.loop.NodeLoop;
import io.genericark.node.membership.MembershipWiring;
import io.genericark.node.membership.OwnIncarnations;
import io.genericark.node.membership.PeerVersions;
import io.genericark.node.membership.UpgradeProgress;
import io.genericark.node.monitoring.EventLog;
import io.genericark.node.monitoring.MonitoringWiring;
import io.genericark.node.monitoring.ProtectionWatch;
import io.genericark.node.network.NetworkWiring;
import io.genericark.node.replica.Replicas;
import io.genericark.node.secrets.SecretsWiring;
import io.genericark.timing.DelayHistory;
import io.genericark.timing.DelayMeter;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node: identity, consensus, communication paths, guard, kit-host and admin socket around one {@link NodeLoop}.
 *
 * <p>{@link #start} returns when the node is running; {@link #ended} completes when it has stopped, with the reason. A node may stop at any
 * moment and in any way: the guard releases whatever it held.
 */
public final class ArkNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ArkNode.class);

    private final CompletableFuture<NodeExit> ended = new CompletableFuture<>();
    private final PeerVersions versions = new PeerVersions();
    private final UpgradeProgress upgrade;
    private final NodeContext node;
    private final RebootTurn turn;
    private volatile @Nullable MonitoringWiring running;

    /** A node's state, report and view at one moment. */
    record Snapshot(ClusterState state, NodeReport report, NodeView view) {}

    private ArkNode(NodeSettings settings) throws IOException {
        var clocks = new MachineClocks();
        var replicatedState = new ReplicatedState();
        upgrade = new UpgradeProgress(settings.self(), replicatedState::state, versions);
        var log = new ConsensusLog(
                settings.self().value(),
                clocks,
                upgrade::refusal,
                () -> replicatedState.state().formatLevel());
        turn = new RebootTurn(settings.self(), log, this::snapshot, clocks::bootNanos);
        node = new NodeContext(settings, clocks, replicatedState, log);
    }

    /**
     * Starts a node. On failure, everything opened so far is closed.
     *
     * @param restarts the same for each start in this process
     */
    public static ArkNode start(NodeSettings settings, LogRestarts restarts) throws IOException {
        var node = new ArkNode(settings);
        try {
            node.open(restarts);
            return node;
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    /** Parts are closed in the reverse order, and each new state reaches them in this order. */
    private void open(LogRestarts restarts) throws IOException {
        var incarnations = claimStateDirectory();
        node.replicatedState().onStateAfterReplay(state -> {
            if (!UpgradeProgress.isTooOld(state)) { // without a state, the core neither joins nor acknowledges a peer
                node.events().post(new NodeEvent.StateApplied(state));
            }
        });
        node.problems().askUnreplicated(upgrade::problems);
        node.every(UpgradeProgress.INTERVAL, "format", () -> upgrade.raise().ifPresent(node.log()::propose));
        EventLog.open(node);
        var meter = new DelayMeter();
        var history = openHistory();
        var execution = ExecutionWiring.open(node, meter);
        var kits = KitsWiring.open(node, execution, incarnations::newest);
        var delays = openDelays(meter);
        var membership = new MembershipWiring(node, incarnations, versions, history, this::end);
        var network = NetworkWiring.open(node, membership, execution.executor(), versions, meter);
        history.start();
        var incarnation = incarnations.newest();
        var gate = new MoveGate(node.self(), node::state, turn);
        var proposals = ChecksWiring.probingMoves(node, execution.kitHosts(), gate);
        var loop = LoopWiring.create(node, membership, network, execution.executor(), proposals, this::end);
        var monitoring = new MonitoringWiring(
                node,
                loop::view,
                network.paths(),
                network.stalls(),
                execution.executor(),
                versions,
                upgrade,
                membership.bootstrap(),
                new ProtectionWatch(node.settings().stateDir(), node.clocks()::wallMillis),
                new ProtectionCache());
        running = monitoring;
        network.watch(loop::view);
        network.stalls().saveSignsOf(loop::view);
        network.stalls().onOwnProgress(own -> {
            if (restarts.maybeBegin(own, loop.view(), node.clocks().bootNanos())) {
                restartForLog();
            }
        });
        membership.watch(loop::view);
        LoopWiring.start(node, loop);
        Replicas.open(node, execution.kitHosts(), loop::view);
        var peers = AdminWiring.otherNodes(node);
        var secrets = new SecretsWiring(node, incarnations::newest, peers).open();
        var checks = ChecksWiring.open(
                node,
                execution.kitHosts(),
                gate,
                () -> membership.tryStore(loop::view),
                id -> id.equals(node.self()) ? secrets.list() : peers.apply(new AdminRequest.Secrets(id)));
        DrillRunner.open(node, loop::view, execution.executor(), membership.store(), checks.rehearsals());
        var files = DiffWiring.open(node, execution.kitHosts(), checks.scheduler(), peers);
        monitoring.open();
        new AdminWiring(node, membership, kits, checks, files, secrets, monitoring).open(history, delays);
        LOG.info(
                "{} of cluster {} started, incarnation {}",
                node.self(),
                node.settings().cluster(),
                incarnation);
    }

    private void restartForLog() {
        var why = Message.of(
                MessageId.RESTARTING_FOR_LOG,
                node.self(),
                Duration.ofNanos(LogRestarts.AFTER_NANOS).toSeconds());
        LOG.warn("{}", MessageCatalogue.numbered(why));
        end(new NodeExit(NodeExit.Kind.LOG_STALLED, why.text()));
    }

    /** Refuses the directory of another machine, node or cluster, before the guard can act on what it finds there. */
    private OwnIncarnations claimStateDirectory() throws IOException {
        MachineFile.check(node.directory(), MachineIdentity.ofThisMachine());
        return new OwnIncarnations(
                new IdentityFile(node.directory()), node.settings().cluster(), node.self(), node.clocks()::wallMillis);
    }

    private HistoryRecorder openHistory() throws IOException {
        var history = node.open(
                new HistoryRecorder(new HistoryFiles(node.directory().path().resolve("history"))));
        node.replicatedState().onCommand(history::applied);
        node.problems().ask(history::problems);
        return history;
    }

    private DelayHistory openDelays(DelayMeter meter) {
        node.replicatedState().onState(meter::follow);
        var delays = node.open(new DelayHistory(node.directory(), meter, node.clocks()::wallMillis));
        node.every(DelayHistory.INTERVAL, "delays", delays::tick);
        return delays;
    }

    Snapshot snapshot() {
        var monitoring = Objects.requireNonNull(running, "not started");
        return new Snapshot(node.state(), monitoring.report(), monitoring.view().get());
    }

    /** Where parts of the process that are not the node's own report problems of this machine. */
    NodeProblems problems() {
        return node.problems();
    }

    /** Lets machines that reboot at the same time do so one after the other. */
    RebootTurn rebootTurn() {
        return turn;
    }

    /** Completes when the node has stopped. */
    public CompletableFuture<NodeExit> ended() {
        return ended;
    }

    /** Asks the node to leave the cluster cleanly: it releases what it owns, then {@link #ended} completes. */
    public void stop() {
        node.events().post(new NodeEvent.StopRequested());
    }

    /** Stops the node at once; the guard releases what it held. Repeatable. */
    @Override
    public void close() {
        node.close();
        ended.complete(new NodeExit(NodeExit.Kind.STOPPED, "closed"));
    }

    private void end(NodeExit exit) {
        if (ended.complete(exit)) {
            Thread.ofPlatform().name("end").start(this::close);
        }
    }
}

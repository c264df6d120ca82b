package io.genericark.node;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminServer;
import io.genericark.admin.NodeReport;
import io.genericark.build.Version;
import io.genericark.consensus.ConsensusListener;
import io.genericark.consensus.ConsensusSettings;
import io.genericark.consensus.RatisConsensus;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.StepResult;
import io.genericark.core.rules.KitCompatibility;
import io.genericark.core.rules.UnprotectedServices;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.Reconfiguration;
import io.genericark.durable.FormationFile;
import io.genericark.durable.IdentityFile;
import io.genericark.durable.LogOwnership;
import io.genericark.durable.MachineFile;
import io.genericark.durable.MachineIdentity;
import io.genericark.durable.StateDirectory;
import io.genericark.guard.Guard;
import io.genericark.heartbeat.HeartbeatPaths;
import io.genericark.history.HistoryFiles;
import io.genericark.history.HistoryRecorder;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.node.admin.NodeAdmin;
import io.genericark.node.admin.NodeHistory;
import io.genericark.node.admin.NodeLogs;
import io.genericark.node.admin.OwnAnswers;
import io.genericark.node.admin.PeerRequests;
import io.genericark.node.checks.DataMonitor;
import io.genericark.node.checks.FencingMonitor;
import io.genericark.node.checks.KitRehearsals;
import io.genericark.node.checks.NodeData;
import io.genericark.node.checks.NodeFencing;
import io.genericark.node.checks.NodePreflights;
import io.genericark.node.checks.NodeStandbys;
import io.genericark.node.checks.PreflightMonitor;
import io.genericark.node.checks.RehearsalScheduler;
import io.genericark.node.checks.StandbyMonitor;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.EarlyEvents;
import io.genericark.node.common.MachineClocks;
import io.genericark.node.common.MemberAddresses;
import io.genericark.node.common.NodeExit;
import io.genericark.node.common.NodeProblems;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.common.PeriodicTask;
import io.genericark.node.common.Ports;
import io.genericark.node.common.ReplicatedState;
import io.genericark.node.common.TimingInForce;
import io.genericark.node.common.WatchdogTimeout;
import io.genericark.node.execution.ChildProcessSettings;
import io.genericark.node.execution.GuardNotices;
import io.genericark.node.execution.GuardedExecutor;
import io.genericark.node.execution.KitHosts;
import io.genericark.node.execution.KitReporter;
import io.genericark.node.execution.NodeExecutor;
import io.genericark.node.execution.ReleaseDirectory;
import io.genericark.node.execution.WitnessExecutor;
import io.genericark.node.kits.KitFileProblems;
import io.genericark.node.kits.PluginChanges;
import io.genericark.node.kits.PushedKits;
import io.genericark.node.kits.ScriptsDirectory;
import io.genericark.node.kits.SecretProblems;
import io.genericark.node.kits.TakenPushes;
import io.genericark.node.kits.UnnamedFiles;
import io.genericark.node.loop.NodeLoop;
import io.genericark.node.membership.ClusterBootstrap;
import io.genericark.node.membership.ClusterKeyMonitor;
import io.genericark.node.membership.LeadershipTransfer;
import io.genericark.node.membership.MemberCommands;
import io.genericark.node.membership.MembersInForce;
import io.genericark.node.membership.NodeStore;
import io.genericark.node.membership.OlderPeers;
import io.genericark.node.membership.OwnIncarnations;
import io.genericark.node.membership.OwnRemoval;
import io.genericark.node.membership.PeerVersions;
import io.genericark.node.membership.StoreMaker;
import io.genericark.node.membership.TimingAnswers;
import io.genericark.node.membership.UpgradeProgress;
import io.genericark.node.monitoring.NodeAlerts;
import io.genericark.node.monitoring.NodeMetrics;
import io.genericark.node.monitoring.NodeReports;
import io.genericark.node.monitoring.RebootCommand;
import io.genericark.node.monitoring.RebootEscalation;
import io.genericark.node.network.ConsensusRoutes;
import io.genericark.node.network.HeartbeatProblems;
import io.genericark.node.network.IncomingDatagrams;
import io.genericark.node.network.LastWillUpdater;
import io.genericark.node.network.RemoteHosts;
import io.genericark.node.network.TcpProbe;
import io.genericark.node.network.UdpPaths;
import io.genericark.rehearsal.RehearsalFile;
import io.genericark.store.voter.PeerId;
import io.genericark.timing.DelayHistory;
import io.genericark.timing.DelayMeter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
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
    private static final int SNAPSHOT_EVERY = 2_000;

    private final NodeSettings settings;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final CompletableFuture<NodeExit> ended = new CompletableFuture<>();
    private final Ports.Clocks clocks = new MachineClocks();
    private final ReplicatedState replicatedState = new ReplicatedState();
    private final EarlyEvents events = new EarlyEvents();
    private final PeerVersions versions = new PeerVersions();
    private final DelayMeter meter = new DelayMeter();
    private final UpgradeProgress upgrade;
    private final StateDirectory directory;
    private final OwnIncarnations incarnations;
    private final TakenPushes takenPushes;
    private final ConsensusLog log;
    private final OwnRemoval removal;
    private final ConsensusRoutes routes = new ConsensusRoutes();
    private volatile Reconfiguration reached = Reconfiguration.NONE;
    private final HistoryRecorder history;
    private final RebootTurn turn;
    private volatile @Nullable Parts parts;

    /** The parts that tell how a running node is. */
    private record Parts(
            NodeLoop loop, ConsensusLog log, HeartbeatPaths paths, NodeExecutor executor, NodeProblems problems) {}

    /** How a node is at one moment. */
    record Snapshot(ClusterState state, NodeReport report, NodeView view) {}

    private ArkNode(NodeSettings settings) throws IOException {
        this.settings = settings;
        upgrade = new UpgradeProgress(settings.self(), replicatedState::state, versions);
        directory = open(StateDirectory.open(settings.stateDir()));
        MachineFile.check(directory, MachineIdentity.read(Path.of("/")));
        incarnations = new OwnIncarnations(
                new IdentityFile(directory), settings.cluster(), settings.self(), clocks::wallMillis);
        takenPushes = new TakenPushes(directory);
        log = new ConsensusLog(settings.self().value(), clocks, upgrade::refusal);
        turn = new RebootTurn(settings.self(), log, this::snapshot, clocks::bootNanos);
        removal = new OwnRemoval(settings.self(), replicatedState, log);
        history = open(new HistoryRecorder(new HistoryFiles(directory.path().resolve("history"))));
        replicatedState.onCommand(history::applied);
    }

    /** Starts a node. On failure, everything opened so far is closed. */
    public static ArkNode start(NodeSettings settings) throws IOException {
        var node = new ArkNode(settings);
        try {
            node.open();
            return node;
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void open() throws IOException {
        Files.createDirectories(settings.runDir());
        var news = new KitReporter(events::post);
        ReleaseDirectory.prepare(settings);
        var notices = new GuardNotices(clocks::bootNanos);
        var executor = open(executor(news, notices));
        var scripts = new ScriptsDirectory(settings.scriptsDir(), settings.keyFile(), settings.secretsDir());
        var pushed = open(
                new PushedKits(settings.self(), scripts, takenPushes, news::taken, executor.kitHosts()::rescanKits));
        replicatedState.onState(state -> events.post(new NodeEvent.StateApplied(state)));
        replicatedState.onState(state -> follow(executor, state));
        replicatedState.onState(pushed::follow);
        replicatedState.onState(meter::follow);
        var delays = open(new DelayHistory(directory, meter, clocks::wallMillis));
        open(new PeriodicTask("delays", delays::tick, DelayHistory.INTERVAL));
        var problems = new NodeProblems(settings.self(), replicatedState::state, log::propose);
        var store = new NodeStore(settings, clocks::bootNanos, events::post);
        var bootstrap = open(bootstrap(log, store, problems));
        var older = new OlderPeers();
        var paths = open(HeartbeatPaths.open(
                new HeartbeatPaths.Self(settings.self().value(), settings.cluster(), settings.keys()),
                settings.paths(),
                clocks::bootNanos,
                new IncomingDatagrams(
                        settings.self(),
                        replicatedState,
                        older,
                        removal,
                        versions,
                        meter,
                        bootstrap::hear,
                        events::post)));
        open(log);
        open(store); // closed first: then the log waits for no answer of it
        replicatedState.onState(state -> reach(state, paths, log));
        replicatedState.onState(this::stopWhenRemoved);
        replicatedState.onState(bootstrap::follow);
        open(new PeriodicTask("consensus routes", () -> connect(paths, log), Duration.ofSeconds(1)));
        var will = new LastWillUpdater(settings, replicatedState::state, incarnations::newest, paths, executor);
        replicatedState.onState(_ -> will.update());
        open(new PeriodicTask("last will", will::update, LastWillUpdater.INTERVAL));
        var leadership = new LeadershipTransfer(settings.self(), replicatedState::state, log);
        open(new PeriodicTask("leadership", leadership::tick, LeadershipTransfer.INTERVAL));
        bootstrap.start(paths::send);
        reach(replicatedState.state(), paths, log);
        var incarnation = incarnations.newest();
        problems.ask(notices::problems);
        problems.ask(executor::problems);
        problems.ask(log::problems);
        problems.ask(history::problems);
        history.start();
        problems.ask(() -> UnnamedFiles.of(executor.kitHosts().kits()));
        problems.ask(() -> older.find(clocks.bootNanos()));
        problems.ask(() -> TimingInForce.problems(settings, replicatedState.state()));
        problems.ask(() -> MembersInForce.problems(settings, replicatedState.state()));
        problems.ask(() -> store.problems(replicatedState.state()));
        var remote = new RemoteHosts(
                settings.self(), settings.tcpRemote(), TcpProbe::answers, replicatedState::state, log::propose);
        problems.ask(remote::problems);
        open(new PeriodicTask("remote hosts", remote::tick, remote.interval()));
        settings.watchdog()
                .ifPresent(device -> problems.ask(() -> WatchdogTimeout.problems(
                        device, WatchdogTimeout.SYSFS, TimingInForce.of(settings, replicatedState.state()))));
        problems.ask(() -> SecretProblems.of(replicatedState.state(), settings.self(), settings.secretsDir()));
        problems.ask(() -> KitFileProblems.of(
                replicatedState.state(),
                settings.self(),
                executor.kitHosts().kits().refused()));
        open(new PeriodicTask("problems", problems::tellWhatIsNew, NodeProblems.INTERVAL));
        var first = first(incarnation, executor.leftRunningFrom());
        var loop = new NodeLoop(
                first,
                settings.jumpMillis(),
                clocks,
                new UdpPaths(
                        settings.self().value(),
                        paths,
                        () -> replicatedState.state().index(),
                        round -> meter.sent(round, TimeUnit.NANOSECONDS.toMillis(clocks.bootNanos()))),
                turn,
                store,
                executor,
                new OwnProcess());
        var running = new Parts(loop, log, paths, executor, problems);
        parts = running;
        var heartbeats = new HeartbeatProblems(heartbeatPorts());
        problems.ask(() -> heartbeats.find(loop.view(), paths.statistics(), clocks.bootNanos()));
        events.open(loop::post);
        open(loop::end);
        Thread.ofPlatform().name("node").start(loop::run);
        var keys =
                new ClusterKeyMonitor(settings, problems, () -> log.consensus().ifPresent(RatisConsensus::keysChanged));
        open(new PeriodicTask("cluster key", keys::tick, ClusterKeyMonitor.INTERVAL));
        var timing = new TimingAnswers(settings, replicatedState::state, log::propose);
        open(new PeriodicTask("timing", timing::tick, TimingAnswers.INTERVAL));
        var preflights = new PreflightMonitor(
                settings.self(),
                settings.preflightInterval(),
                new NodePreflights(settings.self(), replicatedState, executor.kitHosts(), log),
                clocks::bootNanos);
        open(new PeriodicTask("preflights", preflights::tick, settings.preflightInterval()));
        var standbys = new StandbyMonitor(
                settings.self(),
                settings.standbyInterval(),
                new NodeStandbys(settings.self(), replicatedState, executor.kitHosts(), problems),
                clocks::bootNanos);
        open(new PeriodicTask("standby checks", standbys::tick, settings.standbyInterval()));
        var data = new DataMonitor(settings.self(), new NodeData(replicatedState, executor.kitHosts(), log, problems));
        open(new PeriodicTask("data checks", data::tick, DataMonitor.INTERVAL));
        var fencing = new FencingMonitor(
                settings.self(),
                settings.preflightInterval(),
                new NodeFencing(replicatedState, executor.kitHosts(), log),
                clocks::bootNanos);
        open(new PeriodicTask("fencing checks", fencing::tick, settings.preflightInterval()));
        openAlertsAndReboots(problems, paths, loop);
        var metrics = open(
                new NodeMetrics(settings, replicatedState::state, () -> report(running), paths::statistics, clocks));
        replicatedState.onCommand(metrics::applied);
        problems.ask(metrics::problems);
        var logs = new NodeLogs(settings, replicatedState, delays);
        var answers = new OwnAnswers(logs, openRehearsals(executor, problems), () -> report(running), events::post);
        var peers = new PeerRequests(settings.self(), replicatedState::state, log::ask, answers::answer);
        log.answerWith(peers::answer);
        open(AdminServer.start(
                settings.adminAccess(),
                new NodeAdmin(
                        settings.self(),
                        new MemberCommands(
                                settings,
                                replicatedState::state,
                                new StoreMaker(settings, replicatedState::state, store::unusable)),
                        upgrade,
                        bootstrap,
                        replicatedState,
                        log,
                        executor.kitHosts(),
                        scripts,
                        () -> report(running),
                        () -> new AdminReply.Configured(
                                TimingInForce.explain(settings, replicatedState.state()), settings.configurationText()),
                        new PluginChanges(
                                executor.kitHosts(),
                                replicatedState::state,
                                settings.pluginsDir(),
                                settings.runDir().resolve("plugins")),
                        preflights,
                        new NodeHistory(settings.self(), history),
                        peers,
                        logs.ofThisNode())));
        LOG.info("{} of cluster {} started, incarnation {}", settings.self(), settings.cluster(), incarnation);
    }

    private RehearsalScheduler openRehearsals(NodeExecutor executor, NodeProblems problems) {
        var file = new RehearsalFile(directory);
        var thread = Executors.newSingleThreadExecutor(
                Thread.ofVirtual().name("rehearsal").factory());
        open(thread::shutdownNow);
        var rehearsals = new RehearsalScheduler(
                settings.self(),
                settings.rehearsalTime(),
                replicatedState::state,
                new KitRehearsals(settings.self(), replicatedState::state, executor.kitHosts()),
                file.read(),
                file::write,
                () -> Instant.ofEpochMilli(clocks.wallMillis()).atZone(ZoneId.systemDefault()),
                thread);
        problems.ask(rehearsals::problems);
        open(new PeriodicTask("rehearsals", rehearsals::tick, RehearsalScheduler.AGAIN));
        return rehearsals;
    }

    /** A reboot waits for its alert. Without a lease, this node's state may be outdated. */
    private void openAlertsAndReboots(NodeProblems problems, HeartbeatPaths paths, NodeLoop loop) {
        var reboots = new RebootEscalation(
                settings.self(),
                new RebootCommand(settings.rebootCommand(), directory, settings.runDir()),
                clocks::bootNanos);
        var alerts =
                open(new NodeAlerts(settings, replicatedState, problems, paths, clocks, loop::view, reboots::reason));
        problems.ask(reboots::problems);
        PeriodicTask.Task task = () -> {
            var view = loop.view();
            if (view.isCurrent() && view.lease().runs(clocks.bootNanos())) {
                reboots.tick(view.cluster(), alerts::hasTold);
            }
        };
        open(new PeriodicTask("reboots", task, RebootEscalation.INTERVAL));
    }

    private NodeExecutor executor(KitReporter news, GuardNotices notices) throws IOException {
        var guard = ChildProcessSettings.guard(settings);
        var kitHost = ChildProcessSettings.kitHost(settings);
        if (settings.members().get(settings.self()) == NodeRole.WITNESS) {
            news.ready(FromHost.Ready.NOTHING);
            return new WitnessExecutor(
                    new KitHosts(kitHost, Guard.withoutNode(guard), () -> Long.MIN_VALUE, events::post, news::ready),
                    events::post);
        }
        return new GuardedExecutor(guard, kitHost, events::post, news::ready, notices::add, meter::guardWasLate);
    }

    private StepResult first(long incarnation, OptionalLong leftRunningFrom) {
        var now = clocks.bootNanos();
        return leftRunningFrom.isPresent()
                ? NodeView.returned(
                        settings.self(),
                        incarnation,
                        settings.timing(),
                        settings.quorumLoss(),
                        Safeguard.ALL,
                        leftRunningFrom.getAsLong(),
                        now)
                : NodeView.started(
                        settings.self(), incarnation, settings.timing(), settings.quorumLoss(), Safeguard.ALL, now);
    }

    /** The timing in the log applies to the guard and the kits, too; the kits of its resources are warmed up. */
    private void follow(NodeExecutor executor, ClusterState state) {
        var timing = TimingInForce.allowed(settings, state);
        executor.timing(timing, TimingInForce.longestCallMillis(settings, timing));
        var kits = state.resources().values().stream()
                .filter(r -> r.priorities().containsKey(settings.self()))
                .map(r -> KitCompatibility.bare(r.kit()))
                .collect(Collectors.toCollection(TreeSet::new));
        if (state.fencing() != null) {
            kits.add(KitCompatibility.bare(state.fencing().settings().kit()));
        }
        executor.kitHosts().used(kits);
    }

    /** Heartbeats and consensus use the addresses in the state, as soon as this node knows it. */
    private void reach(ClusterState state, HeartbeatPaths paths, ConsensusLog log) {
        var consensus = log.consensus();
        if (state.isFormed() && (consensus.isEmpty() || !state.reconfiguration().equals(reached))) {
            var members = MemberAddresses.inForce(settings, state);
            for (var path = 0; path < settings.paths().size(); path++) {
                paths.peers(path, MemberAddresses.onPath(members, settings.self(), path));
            }
            connect(paths, log);
            if (consensus.isPresent()) {
                reached = state.reconfiguration();
            }
        }
    }

    /** Consensus uses a communication path on which heartbeats arrive. */
    private synchronized void connect(HeartbeatPaths paths, ConsensusLog log) {
        var state = replicatedState.state();
        var now = clocks.bootNanos();
        var statistics = paths.statistics();
        log.consensus().filter(running -> state.isFormed()).ifPresent(consensus -> {
            var peers = new HashMap<PeerId, List<InetSocketAddress>>();
            routes.of(
                            MemberAddresses.inForce(settings, state),
                            (peer, path) -> statistics
                                    .get(path)
                                    .isHeard(peer.value(), now, state.timing().leaseNanos()))
                    .forEach((node, addresses) -> peers.put(new PeerId(node.value()), addresses));
            consensus.addresses(peers);
        });
    }

    /** An operator removes this node: its resources move to other nodes first, as at every stop. */
    private void stopWhenRemoved(ClusterState state) {
        if (removal.begins(state)) {
            LOG.warn("an operator removes {} from the cluster: it hands over its resources and stops", settings.self());
            stop();
        }
    }

    private ClusterBootstrap bootstrap(ConsensusLog log, NodeStore store, NodeProblems problems) throws IOException {
        var file = new FormationFile(directory, logs());
        return new ClusterBootstrap(
                settings,
                incarnations,
                file,
                new ClusterBootstrap.Surroundings(
                        replicatedState,
                        log,
                        store,
                        versions,
                        problems,
                        clocks::bootNanos,
                        (formation, own) -> {
                            history.follow(formation);
                            log.begin(RatisConsensus.start(
                                    store.join(consensusSettings(formation, own.entry()), own),
                                    replicatedState,
                                    new FromConsensus()));
                        },
                        (kind, why) -> {
                            LOG.error("{}", why);
                            end(kind, why);
                        }));
    }

    private NodeReport report(Parts running) {
        var executor = running.executor();
        return new NodeReports(
                        running.loop().view(),
                        running.log().view(),
                        running.paths().statistics(),
                        versions,
                        clocks.bootNanos())
                .report(
                        Version.TEXT,
                        executor.renewals(),
                        executor.guardState(),
                        executor.kitHosts().state(),
                        running.problems().all(),
                        upgrade.text());
    }

    private Parts running() {
        return Objects.requireNonNull(parts, "not started");
    }

    /** How this node is now. */
    Snapshot snapshot() {
        var running = running();
        return new Snapshot(
                replicatedState.state(), report(running), running.loop().view());
    }

    /** Where parts of the process that are not the node's own report problems of this machine. */
    NodeProblems problems() {
        return running().problems();
    }

    /** Lets machines that reboot at the same time do so one after the other. */
    RebootTurn rebootTurn() {
        return turn;
    }

    private Path logs() {
        return settings.stateDir().resolve("log");
    }

    private String heartbeatPorts() {
        return settings.paths().stream()
                .map(path -> path.local().getPort() + "/udp")
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    /** Prefers a witness as leader: the crash of a node with resources then costs no election. */
    private ConsensusSettings consensusSettings(UUID formation, LogOwnership.Entry entry) {
        var peers = settings.consensus().entrySet().stream()
                .map(e -> new ConsensusSettings.Peer(
                        new PeerId(e.getKey().value()),
                        e.getValue().getHostString(),
                        e.getValue().getPort(),
                        settings.members().get(e.getKey()) == NodeRole.WITNESS ? 1 : 0))
                .toList();
        return new ConsensusSettings(
                        settings.cluster(),
                        formation,
                        entry == LogOwnership.Entry.ADDED
                                ? ConsensusSettings.Entry.ADDED
                                : ConsensusSettings.Entry.VOTER,
                        new PeerId(settings.self().value()),
                        peers,
                        logs(),
                        settings.electionTimeoutMin(),
                        settings.electionTimeoutMax(),
                        SNAPSHOT_EVERY,
                        Duration.ofMillis(20),
                        settings.keys())
                .alsoAt(MemberAddresses.alsoAt(settings));
    }

    /** Completes when the node has stopped. */
    public CompletableFuture<NodeExit> ended() {
        return ended;
    }

    /** Asks the node to leave the cluster cleanly: it releases what it owns, then {@link #ended} completes. */
    public void stop() {
        events.post(new NodeEvent.StopRequested());
    }

    private <T extends AutoCloseable> T open(T part) {
        opened.push(part);
        return part;
    }

    /** Stops the node at once; the guard releases what it held. Repeatable. */
    @Override
    public synchronized void close() {
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception e) {
                LOG.warn("error while stopping: {}", e.toString());
            }
        }
        ended.complete(new NodeExit(NodeExit.Kind.STOPPED, "closed"));
    }

    private void end(NodeExit.Kind kind, String why) {
        if (ended.complete(new NodeExit(kind, why))) {
            Thread.ofPlatform().name("end").start(this::close);
        }
    }

    private void endCleanly() {
        var node = replicatedState.state().nodes().get(settings.self());
        var left = node != null && node.presence() == MembershipState.LEFT;
        var unprotected = !UnprotectedServices.on(replicatedState.state(), settings.self())
                .isEmpty();
        end(
                NodeExit.Kind.STOPPED,
                settings.self()
                        + (unprotected
                                ? " stopped; its services keep running, unprotected until it is started again"
                                : left ? " left the cluster cleanly" : " stopped; none of its resources run here")
                        + removal.words());
    }

    private final class OwnProcess implements Ports.Host {
        @Override
        public void takeIncarnation(long atLeast) {
            try {
                events.post(new NodeEvent.IncarnationTaken(incarnations.next(atLeast)));
            } catch (IOException e) {
                halt("cannot save a new incarnation: " + e.getMessage());
            }
        }

        @Override
        public void note(Severity severity, String text) {
            switch (severity) {
                case INFO -> LOG.info("{}", text);
                case WARNING -> LOG.warn("{}", text);
                case ERROR -> LOG.error("{}", text);
            }
        }

        @Override
        public void halt(String why) {
            LOG.error("stopping this node: {}", why);
            end(NodeExit.Kind.HALTED, why);
        }

        /** Called again and again, until this node ends. */
        @Override
        public void stopped() {
            if (removal.mayEnd(clocks.bootNanos())) {
                endCleanly();
            }
        }
    }

    private final class FromConsensus implements ConsensusListener {
        private final AtomicReference<@Nullable PeerId> logged = new AtomicReference<>();

        /** A follower whose leader is late finds the same one again and again. */
        @Override
        public void leaderChanged(PeerId leader) {
            if (!leader.equals(logged.getAndSet(leader))) {
                LOG.info("{} is the consensus leader", leader);
            }
        }

        @Override
        public void failed(String reason) {
            if (removal.isDone()) {
                endCleanly();
                return;
            }
            LOG.error("{}", reason);
            end(NodeExit.Kind.HALTED, reason);
        }
    }
}

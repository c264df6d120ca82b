package io.genericark.node.checks;

import io.genericark.codec.FormatLevels;
import io.genericark.config.ArkConfig;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.kit.KitReport;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.HealthVerdict.Grade;
import io.genericark.core.state.NodeRole;
import io.genericark.node.common.Ports;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Nodes with real health monitors and gates around the real cluster machine, on one thread and in simulated time. The seed chooses the
 * phases, how long each run of a check takes, and the delays of the log. The service {@code web} runs on {@link #A}.
 */
final class CheckedCluster {
    static final NodeId A = new NodeId("a");
    static final NodeId B = new NodeId("b");
    static final NodeId C = new NodeId("c");
    static final Tag WEB = new Tag("web");

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long SOON_MILLIS = 50;
    private static final long RETRY_MILLIS = 500;
    private static final long URGENT_MILLIS = 15_000;

    final List<String> events = new ArrayList<>();
    final SplittableRandom random;

    /** The checks of each node, from its next tick on. */
    Function<NodeId, Map<String, HealthCheck>> checks = _ -> Map.of();

    long shortestRunMillis = 1;
    long longestRunMillis = 3_000;

    /** The nodes whose runs end at once, whatever those limits. */
    Set<NodeId> quick = Set.of();

    /** The limit of the time to commit a proposal, and of the time until a node sees an entry. */
    long logDelayMillis = 1_000;

    /** Whether nodes check before they confirm a move. If not, they confirm every move at once. */
    boolean isGated = true;

    private final PriorityQueue<Task> agenda =
            new PriorityQueue<>(Comparator.comparingLong(Task::atMillis).thenComparingLong(Task::number));
    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final Duration interval;
    private ClusterState state = ClusterState.EMPTY;
    private long nowMillis;
    private long tasks;

    private record Task(long atMillis, long number, Runnable work) {}

    CheckedCluster(long seed, Duration interval, List<NodeId> members) {
        this.interval = interval;
        random = new SplittableRandom(seed);
        var roles = new TreeMap<NodeId, NodeRole>();
        members.forEach(id -> roles.put(id, NodeRole.VOTER));
        commit(new Command.Form("test", Timing.DEFAULT, roles, 0, FormatLevels.NEWEST));
        members.forEach(this::start);
        commit(new Command.CreateResource(Resource.of(WEB, "systemd:web", "web", new TreeMap<>())));
        commit(new Command.Restore(WEB, A));
        commit(new Command.Report(A, 1, placement().epoch(), WEB, ResourceState.ISP, ""));
    }

    ClusterState state() {
        return state;
    }

    long nowMillis() {
        return nowMillis;
    }

    Placement placement() {
        return state.placementOf(WEB);
    }

    /** Whether the service has been told to stop. */
    boolean hasMoved() {
        return placement().phase() != Phase.PLACED;
    }

    List<Grade> grades() {
        return state.nodes().values().stream()
                .map(node -> node.health().grade())
                .toList();
    }

    void runSeconds(long seconds) {
        runMillis(seconds * 1_000);
    }

    void runMillis(long millis) {
        var until = nowMillis + millis;
        while (!agenda.isEmpty() && agenda.element().atMillis() <= until) {
            var task = agenda.remove();
            nowMillis = task.atMillis();
            task.work().run();
        }
        nowMillis = until;
    }

    void in(long millis, Runnable work) {
        agenda.add(new Task(nowMillis + millis, tasks++, work));
    }

    /** Ends the node's process without a word. */
    void stop(NodeId id) {
        nodes.remove(id);
    }

    /** Starts the node's next incarnation. */
    void start(NodeId id) {
        var node = new Node(id, Objects.requireNonNull(state.nodes().get(id)).incarnation() + 1);
        nodes.put(id, node);
        commit(new Command.Join(id, node.incarnation));
        var kits = new KitReport(new TreeMap<>(), new TreeMap<>());
        in(random.nextLong(2_000), () -> commit(new Command.ReportKits(id, node.incarnation, kits)));
        in(random.nextLong(5_000), node::tick);
        in(random.nextLong(RETRY_MILLIS), node::prepare);
    }

    void commit(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", nowMillis));
        var next = applied.state();
        state = next;
        applied.events().forEach(event -> events.add(event.text()));
        for (var node : nodes.values()) {
            in(random.nextLong(logDelayMillis), () -> node.seen = next.index() > node.seen.index() ? next : node.seen);
        }
    }

    private final class Node implements StrictCheckPort {
        private final NodeId id;
        private final long incarnation;
        private final MoveGate gate;
        private final HealthMonitor monitor;
        private ClusterState seen = ClusterState.EMPTY;
        private long attempt;
        private long attemptMillis;
        private boolean isAskedForTick;

        Node(NodeId id, long incarnation) {
            this.id = id;
            this.incarnation = incarnation;
            gate = new MoveGate(id, this::state, this::propose);
            var settings = new ArkConfig.Health(
                    false, List.of(), 0, List.of(), List.of(), Duration.ofMinutes(30), Duration.ofMinutes(5), interval);
            monitor = new HealthMonitor(
                    id,
                    settings,
                    () -> checks.apply(id),
                    gate,
                    this,
                    run -> in(quick.contains(id) ? 1 : random.nextLong(shortestRunMillis, longestRunMillis + 1), run),
                    () -> nowMillis * NANOS_PER_MILLI,
                    InstantSource.fixed(Instant.EPOCH));
            monitor.askForTicks(this::tickSoon);
        }

        @Override
        public ClusterState state() {
            return seen;
        }

        @Override
        public void propose(Command command) {
            in(random.nextLong(logDelayMillis), () -> commit(command));
        }

        @Override
        public void report(String source, List<Diagnostic> problems) {}

        void tick() {
            if (equals(nodes.get(id))) {
                monitor.tick();
                in(random.nextLong(1_000, 1_063), this::tick);
            }
        }

        private void tickSoon() {
            if (!isAskedForTick) {
                isAskedForTick = true;
                in(SOON_MILLIS, () -> {
                    isAskedForTick = false;
                    if (equals(nodes.get(id))) {
                        monitor.tick();
                    }
                });
            }
        }

        /** What {@code MovePreparations} proposes, again and again, for a kit that has nothing to prepare. */
        void prepare() {
            if (!equals(nodes.get(id))) {
                return;
            }
            in(RETRY_MILLIS, this::prepare);
            var placement = seen.placements().get(WEB);
            var move = placement == null ? null : placement.move();
            if (placement == null || move == null) {
                return;
            }
            if (attempt != move.since()) {
                attempt = move.since();
                attemptMillis = nowMillis;
            }
            Ports.Log log = isGated ? gate : this::propose;
            if (move.awaited().containsKey(id)) {
                var confirmation = new Command.MovePrepared(id, incarnation, WEB, attempt, Message.of(""));
                log.propose(random.nextBoolean() ? confirmation : new Command.Batch(List.of(confirmation)));
            }
            var limit = move.isPreparing() ? URGENT_MILLIS : Placement.pauseMillis(move.retries());
            if (id.equals(placement.owner()) && nowMillis - attemptMillis >= limit) {
                log.propose(new Command.MoveTimeOver(id, incarnation, WEB, attempt));
            }
        }
    }
}

package io.genericark.node.drill;

import io.genericark.build.Version;
import io.genericark.core.Diagnostic;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.drill.agent.DrillAgent;
import io.genericark.core.drill.agent.DrillEffect;
import io.genericark.core.drill.agent.OutageMeter;
import io.genericark.core.machine.DrillChecks;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeView;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.node.checks.RehearsalMonitor;
import io.genericark.node.common.DrillRecord;
import io.genericark.node.common.InjectedCut;
import io.genericark.node.common.NodeContext;
import io.genericark.node.common.NodeLog;
import io.genericark.node.common.Ports;
import io.genericark.node.execution.NodeExecutor;
import io.genericark.process.Services;
import io.genericark.process.Signals;
import io.genericark.systemd.OwnUnit;
import io.genericark.systemd.Systemctl;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that calls the {@link DrillAgent} and performs its effects. It sleeps while no drill runs or is scheduled. */
public final class DrillRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DrillRunner.class);
    private static final long BUSY_MILLIS = 20;
    private static final long SCHEDULE_MILLIS = 1_000;

    /** The exit code of a process that SIGKILL has ended. */
    private static final int KILLED = 137;

    /** Set to 1 by a supervisor other than systemd that restarts the node process. */
    private static final String SUPERVISED = "ARK_SUPERVISED";

    private final NodeContext node;
    private final Supplier<NodeView> view;
    private final NodeExecutor executor;
    private final Ports.Store store;
    private final RehearsalMonitor rehearsals;
    private final DrillRecord record;
    private final DrillAgent agent = new DrillAgent();
    private final Semaphore news = new Semaphore(0);
    private final Thread thread = Thread.ofPlatform().name("drills").daemon().unstarted(this::run);

    // for the drill with this id; 0 for none
    private long id;
    private DrillAgent.Machine machine = new DrillAgent.Machine(Version.TEXT, Set.of(), "");
    private OutageMeter meter = new OutageMeter();
    private @Nullable ProbeLoop probe;

    private DrillRunner(
            NodeContext node,
            Supplier<NodeView> view,
            NodeExecutor executor,
            Ports.Store store,
            RehearsalMonitor rehearsals) {
        this.node = node;
        this.view = view;
        this.executor = executor;
        this.store = store;
        this.rehearsals = rehearsals;
        record = new DrillRecord(node.settings().runDir());
    }

    public static void open(
            NodeContext node,
            Supplier<NodeView> view,
            NodeExecutor executor,
            Ports.Store store,
            RehearsalMonitor rehearsals) {
        var runner = node.open(new DrillRunner(node, view, executor, store, rehearsals));
        node.replicatedState().onState(state -> {
            if (state.drills().open().findAny().isPresent()) {
                runner.news.release();
            }
        });
        runner.thread.start();
    }

    private void run() {
        try {
            write(record::end); // of a drill during which this node has died
            while (true) {
                tick();
                var drills = node.state().drills();
                var millis = agent.isBusy() || drills.running() != null
                        ? BUSY_MILLIS
                        : drills.scheduled().isEmpty() ? Long.MAX_VALUE : SCHEDULE_MILLIS;
                if (news.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
                    news.drainPermits();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            stopProbe();
        }
    }

    private void tick() {
        try {
            var now = view.get();
            follow(now);
            if (probe != null) {
                probe.drainTo(meter);
                probe.drainGaps().forEach(gap -> write(() -> record.add(gap)));
            }
            var clocks = node.clocks();
            agent.step(now, machine, meter, clocks.wallMillis(), clocks.bootNanos())
                    .forEach(this::perform);
        } catch (RuntimeException bug) {
            LOG.error("this node failed at its part of a drill; this is a bug, please report it", bug);
        }
    }

    /** A node that replays its log runs no probe of a drill that is over. */
    private void follow(NodeView now) {
        var run = now.cluster().drills().running();
        if (id != 0 && (run == null || run.drill().id() != id)) {
            stopProbe();
            write(record::end);
            id = 0;
        }
        if (run != null && id == 0 && now.isCurrent()) {
            id = run.drill().id();
            write(() -> record.begin(id));
            machine = examine(now.cluster(), run);
            meter = new OutageMeter();
            if (node.self().equals(run.plan().from()) && run.plan().probe().exists()) {
                probe = new ProbeLoop(run.plan().probe(), node.clocks()::bootNanos);
            }
        }
    }

    /** A change of the {@link DrillRecord}. */
    private interface Recording {
        void run() throws IOException;
    }

    /** The drill goes on without its record. */
    private static void write(Recording recording) {
        try {
            recording.run();
        } catch (IOException e) {
            LOG.warn("the record of the drill is incomplete: {}", e.toString());
        }
    }

    private void stopProbe() {
        if (probe != null) {
            probe.close();
            probe = null;
        }
    }

    private DrillAgent.Machine examine(ClusterState state, DrillRun run) {
        var tag = run.plan().tag();
        var unable = EnumSet.noneOf(DrillCase.class);
        if (node.self().equals(run.home()) && run.isPreparing()) {
            if (run.cases().contains(DrillCase.KILL_NODE) && !isSupervised()) {
                unable.add(DrillCase.KILL_NODE);
            }
            if (run.cases().contains(DrillCase.KILL_SERVICE)
                    && executor.processesOf(tag).isEmpty()) {
                unable.add(DrillCase.KILL_SERVICE);
            }
        }
        var tags = new TreeSet<>(Hierarchies.of(state, tag).members());
        run.cases().stream()
                .flatMap(kind -> DrillChecks.affected(state, kind, run.home()).stream())
                .forEach(hierarchy -> tags.addAll(hierarchy.members()));
        return new DrillAgent.Machine(
                Version.TEXT,
                unable,
                rehearsals.worst(tags).map(Diagnostic::text).orElse(""));
    }

    private boolean isSupervised() {
        return "1".equals(System.getenv(SUPERVISED))
                || System.getProperty(Services.OWN_NAME) != null
                || OwnUnit.isRestarted(new Systemctl(node.settings().systemctl()));
    }

    private void perform(DrillEffect effect) {
        switch (effect) {
            // its start would count as an outage; the agent repeats the command
            case DrillEffect.Propose(Command.DrillReady _)
            when executor.kitHosts().isStarting() -> {}
            case DrillEffect.Propose(Command command) -> node.log().propose(command);
            case DrillEffect.Post(NodeEvent event) -> node.events().post(event);
            case DrillEffect.CutHeartbeats(long until) -> cut(node.heartbeatCut(), "the heartbeats", until);
            case DrillEffect.CutStore(long until) -> cut(node.storeCut(), "the connection to the store", until);
            case DrillEffect.ReadStore(String which) -> store.read(which);
            case DrillEffect.KillService(Tag tag) -> {
                var processes = executor.processesOf(tag);
                LOG.warn("drill {} kills the processes of {}: {}", id, tag, processes);
                processes.forEach(pid -> Signals.process(pid, Signals.Signal.KILL));
            }
            case DrillEffect.KillNode() -> {
                LOG.warn("drill {} kills this node process", id);
                NodeLog.flush();
                Runtime.getRuntime().halt(KILLED);
            }
        }
    }

    private void cut(InjectedCut cut, String what, long untilNanos) {
        var millis = TimeUnit.NANOSECONDS.toMillis(untilNanos - node.clocks().bootNanos());
        if (millis > 0) {
            LOG.warn("drill {} cuts {} of this node, for {} ms at most", id, what, millis);
        } else {
            LOG.info("the drill no longer cuts {} of this node", what);
        }
        cut.until(untilNanos);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}

package io.genericark.benchmark;

import io.genericark.codec.Codec;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.history.HistoryMachine;
import io.genericark.core.history.OpenOperations;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.Backlog;
import io.genericark.core.node.Effect;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeMachine;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.QuorumLoss;
import io.genericark.core.node.ReportBatches;
import io.genericark.core.node.StepResult;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The CPU time of the core when one node takes over many resources, each a hierarchy of its own, which is the most work for their number. Log,
 * network and kits answer at once. Prints Markdown.
 */
public final class CoreScale {
    private static final int TRIALS = 5;
    private static final int IDLE_STEPS = 200;
    private static final NodeId OWNER = node(1);
    private static final NodeId SUCCESSOR = node(2);

    private final Deque<NodeEvent> events = new ArrayDeque<>();
    private ClusterState state = ClusterState.EMPTY;
    private OpenOperations history = OpenOperations.NONE;
    private NodeView view;
    private long commands;
    private long logBytes;
    private long applyNanos;

    private record Trial(
            long lossNanos, long commandNanos, long takeoverNanos, long stepNanos, long logBytes, long snapshotBytes) {}

    private CoreScale(int nodes, int resources) {
        var members = new TreeMap<NodeId, NodeRole>();
        for (var i = 1; i <= nodes; i++) {
            members.put(node(i), NodeRole.VOTER);
        }
        apply(new Command.Form("scale", Timing.DEFAULT, members));
        members.keySet().forEach(id -> apply(new Command.Join(id, 1)));
        for (var i = 0; i < resources; i++) {
            var tag = new Tag("resource-" + i);
            apply(new Command.CreateResource(Resource.of(tag, "kit", tag.value(), new TreeMap<>())));
            apply(new Command.Restore(tag, OWNER));
            apply(new Command.Report(OWNER, 1, state.epoch(), tag, ResourceState.ISP, ""));
        }
        var first = NodeView.started(SUCCESSOR, 1, Timing.DEFAULT, QuorumLoss.RELEASE, Safeguard.ALL, 0);
        view = first.view();
        events.add(new NodeEvent.StateApplied(state));
        take(first);
        settle();
    }

    private CoreScale(CoreScale prepared) {
        state = prepared.state;
        history = prepared.history;
        view = prepared.view;
    }

    public static void main(String[] args) {
        median(3, 100); // warms the JVM up
        System.out.println("| nodes | resources | decide a loss, ms | apply a log entry, ms | one step of a node, ms"
                + " | whole takeover, ms | its log, kB | snapshot, kB |");
        System.out.println("|---|---|---|---|---|---|---|---|");
        for (var size : new int[][] {{3, 10}, {3, 100}, {5, 100}, {9, 100}, {3, 1_000}}) {
            var trial = median(size[0], size[1]);
            System.out.printf(
                    "| %d | %d | %.2f | %.2f | %.2f | %.0f | %d | %d |%n",
                    size[0],
                    size[1],
                    trial.lossNanos() / 1e6,
                    trial.commandNanos() / 1e6,
                    trial.stepNanos() / 1e6,
                    trial.takeoverNanos() / 1e6,
                    trial.logBytes() / 1_000,
                    trial.snapshotBytes() / 1_000);
        }
    }

    private static Trial median(int nodes, int resources) {
        var prepared = new CoreScale(nodes, resources);
        return Stream.generate(() -> new CoreScale(prepared).takeOver())
                .limit(TRIALS)
                .sorted(Comparator.comparingLong(Trial::takeoverNanos))
                .toList()
                .get(TRIALS / 2);
    }

    private Trial takeOver() {
        var began = cpuNanos();
        apply(new Command.ReportDeath(OWNER, 1));
        var loss = cpuNanos() - began;
        commands = 0;
        logBytes = 0;
        applyNanos = 0;
        events.add(new NodeEvent.StateApplied(state));
        settle();
        var takeover = cpuNanos() - began;
        if (!state.resources().keySet().stream()
                .allMatch(tag -> state.statusOf(tag, SUCCESSOR).state() == ResourceState.ISP)) {
            throw new IllegalStateException(SUCCESSOR + " has not taken everything over");
        }
        began = cpuNanos();
        for (var i = 0; i < IDLE_STEPS; i++) {
            take(NodeMachine.step(view, new NodeEvent.Woke(), 0));
        }
        var step = (cpuNanos() - began) / IDLE_STEPS;
        return new Trial(loss, applyNanos / commands, takeover, step, logBytes, Codec.encodeState(state).length);
    }

    /** The clock of the successor stands still, so one acknowledged round gives it a lease for the whole trial. */
    private void settle() {
        while (!events.isEmpty()) {
            var backlog = Backlog.merged(events);
            events.clear();
            backlog.forEach(event -> take(NodeMachine.step(view, event, 0)));
        }
    }

    private void take(StepResult next) {
        view = next.view();
        for (var effect : ReportBatches.of(next.effects(), ReportBatches.FEWEST)) {
            if (effect instanceof Effect.Release release) {
                events.add(new NodeEvent.ReleaseFinished(release.number(), ActionResult.OK));
            } else if (effect instanceof Effect.SendHeartbeat heartbeat) {
                events.add(new NodeEvent.AckReceived(heartbeat.to(), 1, heartbeat.round(), state.votersVersion()));
            } else if (effect instanceof Effect.StartAction start) {
                events.add(new NodeEvent.ActionFinished(start.order().actionId(), ActionResult.OK));
            } else if (effect instanceof Effect.Propose propose) {
                apply(propose.command());
                events.add(new NodeEvent.StateApplied(state));
            }
        }
    }

    private void apply(Command command) {
        var submission = new Submission(command, SUCCESSOR.value(), 0);
        var began = cpuNanos();
        var result = ClusterMachine.apply(state, state.index() + 1, submission);
        history = HistoryMachine.apply(history, new AppliedCommand(state, submission, result))
                .open();
        state = result.state();
        applyNanos += cpuNanos() - began;
        commands++;
        logBytes += Codec.encode(submission).length;
    }

    private static NodeId node(int number) {
        return new NodeId("node-" + number);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}

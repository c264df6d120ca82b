package io.genericark.core.drill.agent;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.command.Command;
import io.genericark.core.command.Command.DrillMeasured.Confidence;
import io.genericark.core.drill.Drill;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.health.DrillProblems;
import io.genericark.core.machine.DrillChecks;
import io.genericark.core.node.Activity;
import io.genericark.core.node.NodeView;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of one node process in drills: says when it is ready for a step, injects faults ({@link FaultInjection}), measures outages if it is the
 * observer, and reports what is due or takes too long. Level-triggered, without clock or I/O; for one thread, which calls {@link #step}
 * often while {@link #isBusy}.
 */
public final class DrillAgent {
    private static final long MILLI = 1_000_000;
    private static final long RETRY_NANOS = 500 * MILLI;

    /** A probe has this long to work before the first fault. */
    private static final long PROBE_NANOS = 10_000 * MILLI;

    /** The observer reports a timeout before the others, because only it knows what the probe says. */
    private static final long GRACE_NANOS = 2_000 * MILLI;

    private final List<DrillEffect> effects = new ArrayList<>();
    private final FaultInjection injection = new FaultInjection(effects);
    private final SortedMap<String, Long> proposed = new TreeMap<>();
    private @Nullable Progress progress;

    /**
     * What a node has found out about itself for a drill.
     *
     * @param version the version of ark that it runs
     * @param unable the cases that it cannot inject
     * @param rehearsal the problem that its last rehearsal of the service has found; empty if there was none
     */
    public record Machine(String version, Set<DrillCase> unable, String rehearsal) {}

    /** What this process has seen of one step. */
    private static final class Progress {
        final long step;
        final long firstNanos;
        DrillRun.Stage stage;
        long stageNanos;

        /** When the step was last seen waiting; empty if this process has missed its beginning. */
        OptionalLong beganNanos = OptionalLong.empty();

        OptionalLong servedNanos = OptionalLong.empty();
        boolean wasDown;

        Progress(DrillRun run, long now) {
            step = run.since();
            firstNanos = now;
            stage = run.stage();
            stageNanos = now;
        }
    }

    public boolean isBusy() {
        return progress != null || injection.isActive();
    }

    /**
     * @param meter of the probe of the running drill, if this node is its observer
     * @param wallMillis only for the windows of scheduled drills
     */
    public List<DrillEffect> step(NodeView view, Machine machine, OutageMeter meter, long wallMillis, long now) {
        proposed.values().removeIf(at -> now - at >= RETRY_NANOS);
        injection.step(view, now).ifPresent(command -> propose(command, now));
        var run = view.cluster().drills().running();
        if (run == null) {
            progress = null;
        } else {
            var seen = follow(view, run, meter, now);
            if (view.isCurrent()) {
                answer(view, run, seen, machine, meter, now).ifPresent(command -> propose(command, now));
            }
        }
        if (keepsSchedule(view)) {
            view.cluster()
                    .drills()
                    .open()
                    .flatMap(drill -> due(drill, run, wallMillis).stream())
                    .forEach(command -> propose(command, now));
        }
        var all = List.copyOf(effects);
        effects.clear();
        return all;
    }

    private Progress follow(NodeView view, DrillRun run, OutageMeter meter, long now) {
        var seen = progress == null || progress.step != run.since() ? new Progress(run, now) : progress;
        progress = seen;
        if (seen.stage != run.stage()) {
            seen.stage = run.stage();
            seen.stageNanos = now;
        }
        if (run.stage() == DrillRun.Stage.WAITING) {
            seen.beganNanos = OptionalLong.of(now);
            if (!run.ready().contains(view.self())) { // afterwards the step may have begun, unknown to this node
                meter.reset();
            }
            return seen;
        }
        var state = view.cluster();
        var tag = run.plan().tag();
        if (!seen.wasDown && DrillChecks.isAboutToMove(state, tag)) {
            seen.beganNanos = OptionalLong.of(now);
            return seen;
        }
        var isServed = DrillChecks.isServed(state, tag);
        seen.wasDown |= !isServed || state.placementOf(tag).epoch() != run.epoch();
        seen.servedNanos = isServed && run.stage() == DrillRun.Stage.RECOVERING
                ? OptionalLong.of(seen.servedNanos.orElse(now))
                : OptionalLong.empty();
        return seen;
    }

    private static Optional<Command> answer(
            NodeView view, DrillRun run, Progress seen, Machine machine, OutageMeter meter, long now) {
        var observes = view.self().equals(run.plan().from());
        var probeFails =
                observes && run.plan().probe().exists() && !meter.isSteady(seen.servedNanos.orElse(seen.firstNanos));
        var waited = now - seen.stageNanos;
        var objection = run.isPreparing() ? objection(view, run, machine) : Optional.<Message>empty();
        if (objection.isPresent()) {
            return Optional.of(new Command.DrillStuck(run.since(), run.stage(), objection.get()));
        }
        if (waited >= run.limitMillis() * MILLI + (observes ? 0 : GRACE_NANOS)
                || (run.isPreparing() && probeFails && waited >= PROBE_NANOS)) {
            var why = awaited(view, run, probeFails ? Optional.of(meter.failure()) : Optional.empty());
            return Optional.of(new Command.DrillStuck(
                    run.since(), run.stage(), Message.of("after {}, {}", DurationText.text(waited / MILLI), why)));
        }
        if (run.stage() == DrillRun.Stage.WAITING) {
            var waitsForProbe = probeFails && run.step() != DrillCase.RETURN;
            return !run.ready().contains(view.self()) && !waitsForProbe && isReady(view, run)
                    ? Optional.of(
                            new Command.DrillReady(view.self(), view.incarnation(), run.since(), machine.version()))
                    : Optional.empty();
        }
        var isMeasured = observes
                && !probeFails
                && seen.beganNanos.isPresent()
                && seen.servedNanos.isPresent()
                && DrillChecks.outage(view.cluster(), run).isEmpty();
        return isMeasured
                ? Optional.of(new Command.DrillMeasured(
                        run.since(), outageNanos(run, seen, meter) / MILLI, confidence(run, seen, meter)))
                : Optional.empty();
    }

    private static Confidence confidence(DrillRun run, Progress seen, OutageMeter meter) {
        return run.plan().probe().exists() && seen.wasDown && !meter.hasNoticed()
                ? Confidence.DOUBTFUL
                : Confidence.PLAUSIBLE;
    }

    /** Without a probe, the outage lasts from the order of the fault until the cluster has the service in service. A cut need not cause one. */
    private static long outageNanos(DrillRun run, Progress seen, OutageMeter meter) {
        if (run.plan().probe().exists()) {
            return meter.longestNanos();
        }
        return seen.wasDown || run.step().failsResource()
                ? seen.servedNanos.orElseThrow() - seen.beganNanos.orElseThrow()
                : 0;
    }

    private static Optional<Message> objection(NodeView view, DrillRun run, Machine machine) {
        var tag = run.plan().tag();
        if (!machine.rehearsal().isEmpty()) {
            return Optional.of(Message.of(
                    "the last rehearsal on {} found a problem: {}. Next: ark doctor {} --deep",
                    view.self(),
                    Message.unstructured(machine.rehearsal()),
                    tag));
        }
        return run.plan().cases().stream()
                .filter(kind ->
                        view.self().equals(run.home()) && machine.unable().contains(kind))
                .findFirst()
                .map(kind -> kind == DrillCase.KILL_NODE
                        ? Message.of(
                                "nothing would restart the node process of {}. Next: run it with systemd and"
                                        + " Restart=always, or let its supervisor set ARK_SUPERVISED=1",
                                view.self())
                        : Message.of(
                                "{} has started no process for {} that it could kill. Next: use the case failed-check",
                                view.self(),
                                tag))
                .or(() -> DrillProblems.degradation(view.cluster(), run.plan().warnings()));
    }

    /**
     * Whether this node is ready for the next step. Warnings of nodes do not count, because they may follow from the last fault for a long
     * time.
     */
    private static boolean isReady(NodeView view, DrillRun run) {
        var state = view.cluster();
        var hasKits = view.kits() == null
                ? state.kits().served().isEmpty()
                : view.kits().equals(state.kits().reported(view.self(), view.incarnation()));
        var needsKits = run.step() != DrillCase.RETURN || run.homes().containsValue(view.self());
        return view.activity() == Activity.HOLDING
                && (hasKits || !needsKits)
                && (state.store() == null || view.store().isWorking() || isUrgent(state, run))
                && degradation(state, run).isEmpty();
    }

    /** A return after a failure, or during an outage, does not even wait for the store. */
    private static boolean isUrgent(ClusterState state, DrillRun run) {
        return run.step() == DrillCase.RETURN
                && (run.verdict() != DrillResult.PASSED || !DrillChecks.isServed(state, run));
    }

    /** The problem of the cluster that keeps the next step from beginning. None holds up the return, which may be what ends it. */
    private static Optional<Message> degradation(ClusterState state, DrillRun run) {
        return run.step() == DrillCase.RETURN
                ? Optional.empty()
                : DrillProblems.degradation(state, DrillPlan.NodeWarnings.IGNORE);
    }

    private static Message awaited(NodeView view, DrillRun run, Optional<String> probeFailure) {
        var state = view.cluster();
        var probe = probeFailure.map(
                why -> Message.of("the probe on {} gets no answer: {}", view.self(), Message.unstructured(why)));
        return switch (run.stage()) {
            case WAITING ->
                degradation(state, run)
                        .or(() -> probe)
                        .or(() -> DrillChecks.awaited(state, run))
                        .orElse(Message.of("the step has not begun"));
            case INJECTING ->
                Message.of("the fault {} has not taken effect", run.step().word());
            case RECOVERING ->
                DrillChecks.outage(state, run)
                        .or(() -> probe)
                        .orElse(Message.of(
                                "{} has not measured the outage", run.plan().from()));
        };
    }

    /** Whether this node reports when scheduled drills are due. One wall clock decides: that of the first node that has joined. */
    private static boolean keepsSchedule(NodeView view) {
        return view.activity() == Activity.HOLDING
                && view.cluster().nodes().values().stream()
                        .filter(node -> node.presence() == MembershipState.JOINED)
                        .limit(1)
                        .anyMatch(node -> node.id().equals(view.self()));
    }

    private static Optional<Command> due(Drill drill, @Nullable DrillRun run, long wallMillis) {
        var plan = drill.plan();
        if (!plan.isScheduled() || wallMillis < plan.atMillis()) {
            return Optional.empty();
        }
        if (wallMillis - plan.atMillis() < plan.windowMillis()) {
            return run == null ? Optional.of(new Command.DrillDue(drill.id())) : Optional.empty();
        }
        var isEnding = run != null && run.drill().id() == drill.id() && !run.hasCaseLeft();
        return isEnding ? Optional.empty() : Optional.of(new Command.DrillWindowClosed(drill.id()));
    }

    /** Proposes at most one command of each type within a retry interval, because its times and reasons may change with every call. */
    private void propose(Command command, long now) {
        var step = progress == null ? 0 : progress.step;
        if (proposed.putIfAbsent(command.getClass().getSimpleName() + step, now) == null) {
            effects.add(new DrillEffect.Propose(command));
        }
    }
}

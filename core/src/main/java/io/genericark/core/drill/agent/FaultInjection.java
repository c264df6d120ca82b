package io.genericark.core.drill.agent;

import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.node.Activity;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeView;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Injects the fault of a step on the node that has the service. Not thread-safe.
 *
 * <p>A fault is injected at most once: only by the incarnation that the step names, which a restarted process never has, and only once in this
 * process. A cut ends with its step, and at a time of this node's own clock even if the log says nothing more.
 */
final class FaultInjection {
    /** The others have this long to commit the loss, after their promises. */
    private static final long MARGIN_NANOS = 10_000_000_000L;

    private final List<DrillEffect> effects;
    private @Nullable Fault fault;
    private long lastStep;

    /** @param attempts the recoveries that each resource had used before */
    private record Fault(long step, DrillCase kind, long atNanos, long untilNanos, SortedMap<Tag, Integer> attempts) {}

    FaultInjection(List<DrillEffect> effects) {
        this.effects = effects;
    }

    boolean isActive() {
        return fault != null;
    }

    /** Injects or ends the fault of the present step. Returns the command to propose, at every call until the log has it. */
    Optional<Command> step(NodeView view, long now) {
        var run = view.cluster().drills().running();
        if (fault != null && (run == null || run.since() != fault.step())) {
            end(view, fault, now);
            fault = null;
        }
        if (run == null || run.stage() != DrillRun.Stage.INJECTING) {
            return Optional.empty();
        }
        if (run.since() > lastStep && view.self().equals(run.home()) && mayInject(view, run, now)) {
            lastStep = run.since();
            fault = begin(view, run, now);
        }
        if (fault != null && fault.kind() == DrillCase.FAILED_CHECK) {
            effects.add(new DrillEffect.Post(
                    new NodeEvent.CheckFailedForDrill(run.plan().tag(), fault.atNanos())));
        }
        if (fault == null || fault.kind() != DrillCase.CUT_STORE) {
            return Optional.empty();
        }
        if (view.store().isWorking()) {
            if (now < fault.untilNanos()) {
                readStore(view);
            }
            return Optional.empty();
        }
        return now >= fault.untilNanos() - MARGIN_NANOS
                ? Optional.of(new Command.DrillStoreWasCut(run.since()))
                : Optional.empty();
    }

    /**
     * Whether this node may inject the fault now. A node that replays its log, or is far behind, sees steps that are over. One that misses
     * a peer may be in a real failure.
     */
    private static boolean mayInject(NodeView view, DrillRun run, long now) {
        var lately = 2 * view.timing().heartbeatNanos();
        var isNamed = view.incarnation() == run.incarnation()
                && view.activity() == Activity.HOLDING
                && view.peers().values().stream().allMatch(peer -> peer.heardWithin(lately, now));
        return isNamed || !view.safeguards().contains(Safeguard.DRILL_FAULT_NAMES_INCARNATION);
    }

    private Fault begin(NodeView view, DrillRun run, long now) {
        var tag = run.plan().tag();
        var until = now + 2 * view.timing().promiseNanos() + MARGIN_NANOS;
        var attempts = new TreeMap<Tag, Integer>();
        Hierarchies.of(view.cluster(), tag)
                .members()
                .forEach(member -> attempts.put(member, view.local(member).attempts()));
        switch (run.step()) {
            case KILL_SERVICE -> effects.add(new DrillEffect.KillService(tag));
            case KILL_NODE -> effects.add(new DrillEffect.KillNode());
            case CUT_HEARTBEATS -> effects.add(new DrillEffect.CutHeartbeats(until));
            case CUT_STORE -> effects.add(new DrillEffect.CutStore(until));
            case FAILED_CHECK, SWITCHOVER, RETURN -> {}
        }
        return new Fault(run.since(), run.step(), now, until, attempts);
    }

    private void end(NodeView view, Fault over, long now) {
        switch (over.kind()) {
            case FAILED_CHECK, KILL_SERVICE ->
                over.attempts()
                        .forEach((tag, before) ->
                                effects.add(new DrillEffect.Post(new NodeEvent.DrillFaultEnded(tag, before))));
            case CUT_HEARTBEATS -> effects.add(new DrillEffect.CutHeartbeats(now));
            case CUT_STORE -> {
                effects.add(new DrillEffect.CutStore(now));
                readStore(view);
            }
            case KILL_NODE, SWITCHOVER, RETURN -> {}
        }
    }

    private void readStore(NodeView view) {
        var store = view.cluster().store();
        if (store != null) {
            effects.add(new DrillEffect.ReadStore(store.id()));
        }
    }
}

package io.genericark.core.health;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.fencing.FailedStops;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.rules.fencing.FencingNeed;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Fence;
import io.genericark.core.state.Fencing;
import io.genericark.core.state.FencingCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the problems of fencing: failed checks, lost nodes that are not confirmed off, and hierarchies that wait for that. */
public final class FencingProblems {
    private FencingProblems() {}

    /** Failed checks, and lost nodes that are not off yet and for which no hierarchy reports that it waits. */
    static List<Problem> of(ClusterView view) {
        var fencing = view.state().fencing();
        if (fencing == null) {
            return List.of();
        }
        var problems = new ArrayList<Problem>();
        fencing.fences().forEach((id, fence) -> {
            var node = view.state().nodes().get(id);
            if (fence.state() == Fence.State.NEEDED
                    && node != null
                    && !Fences.isAwaited(view.state(), id)
                    && (fence.attempt() != null || FencingNeed.of(view.state(), id) != FencingNeed.NONE)) {
                problems.add(Problem.warning(
                        Kind.STATE,
                        "fence " + id,
                        id,
                        Message.of(MessageId.FENCING_PENDING, id, progress(view, id, fence)),
                        next(view.state(), id)));
            }
        });
        view.state()
                .nodes()
                .keySet()
                .forEach(id -> FailedStops.cause(view.state(), id)
                        .ifPresent(tag -> problems.add(failedStop(view.state(), id, tag))));
        checks(view.state(), fencing).stream()
                .filter(each -> each.severity() != Severity.INFO)
                .forEach(problems::add);
        return problems;
    }

    private static Problem failedStop(ClusterState state, NodeId id, Tag tag) {
        var keep = Remedies.blockAfterFailedStop(tag, state.policies().rules().failoverOf(tag));
        var first =
                FailedStops.remaining(state, id).stream().map(Hierarchy::name).toList();
        return Problem.warning(
                        Kind.STATE,
                        "shutdown " + id,
                        id,
                        FailedStops.announcement(id),
                        Advice.steps("to call that off: {}", keep))
                .withWhy(first.isEmpty() ? Problem.NONE : Message.of("first {} must move away", Message.words(first)));
    }

    /** What the active nodes found when they checked whether they could shut the others down; INFO for what they could not check. */
    public static List<Problem> checks(ClusterState state, Fencing fencing) {
        var found = new ArrayList<Problem>();
        for (var node : state.nodes().values()) {
            // a wrong target stops fencing until the node has checked again, even if it was restarted since
            var check = FencedNodes.hasWrongTarget(state, node.id())
                    ? fencing.checks().get(node.id())
                    : fencing.check(node);
            if (check != null && node.presence().mayAct()) {
                check.problems()
                        .forEach(each ->
                                found.add(Problem.found("fencing " + node.id() + " " + each.what(), node.id(), each)));
            }
        }
        return found;
    }

    /** The problem of a hierarchy that waits for a lost node to be off; empty when it does not wait. */
    public static Optional<Problem> waiting(ClusterView view, Hierarchy hierarchy) {
        var fencing = view.state().fencing();
        var node = Fences.awaited(view.state(), hierarchy);
        if (node == null || fencing == null) {
            return Optional.empty();
        }
        var fence = fencing.fences().get(node.id());
        if (fence != null && fence.attempt() == null && FencingNeed.of(view.state(), node.id()) == FencingNeed.NONE) {
            return Optional.empty(); // something else keeps it from the other nodes
        }
        return Optional.of(Problem.error(
                Kind.OUTAGE,
                "unfenced " + hierarchy.name(),
                hierarchy.name(),
                Message.of(
                        MessageId.FENCING_BLOCKS_START,
                        hierarchy.name(),
                        node.id(),
                        fence == null ? "" : Message.of(": {}", progress(view, node.id(), fence))),
                next(view.state(), node.id())));
    }

    /** The problem of a lost node, with what fencing has done to its machine, or why it does nothing. */
    static Problem lost(ClusterState state, NodeId id, Message cause) {
        var fencing = state.fencing();
        var by = fencing == null ? null : fencing.poweredOffBy().get(id);
        var fence = fencing == null ? null : fencing.fences().get(id);
        var reasons = new ArrayList<Message>();
        if (!cause.equals(Problem.NONE)) {
            reasons.add(cause);
        }
        if (FailedStops.isPending(state, id)) {
            reasons.add(Message.of("the other nodes keep it out until it is shut down"));
        }
        if (by != null) {
            reasons.add(Message.of("powered off by {}", by));
        } else if (fence != null
                && fence.attempt() == null
                && Fences.isAwaited(state, id)
                && FencingNeed.of(state, id) == FencingNeed.NONE) {
            reasons.add(Message.of("it is not shut down, because no other node would start its services"));
        }
        var next = FailedStops.isPending(state, id)
                ? Advice.of(Remedies.why(id))
                : by == null
                        ? ofSilent(state, id)
                        : Advice.of(Remedies.work(
                                Remedy.Task.START_NODE,
                                id,
                                fencing != null && fencing.settings().startsAgain(id)
                                        ? "wait for {} to boot; if it stays off, start its machine"
                                        : "start the machine of {}",
                                id));
        return Problem.error(Kind.LOST_NODE, "lost " + id, id, Message.of(MessageId.NODE_IS_LOST, id), next)
                .withWhy(Message.joined(reasons));
    }

    /** With a store, the lost node may run behind a cut, and be the only one that clients reach. */
    private static Advice ofSilent(ClusterState state, NodeId id) {
        var usual = Advice.choice(
                "{}; {}",
                Remedies.why(id),
                Remedies.work(Remedy.Task.START_NODE, id, "start ark or its machine again"));
        var holder = state.store() == null ? null : state.store().holder();
        return holder == null || holder.equals(id) || state.node(id).cause().is(MessageId.LAST_WILL)
                ? usual
                : Advice.choice(
                        "{}; {}",
                        usual,
                        Remedies.repair(
                                Message.of("if it runs, and clients reach only it: systemctl stop ark on {}", holder)));
    }

    private static Message progress(ClusterView view, NodeId node, Fence fence) {
        if (fence.attempt() == null && FencedNodes.hasWrongTarget(view.state(), node)) {
            return FencingCheck.wrongTarget(node);
        }
        var parts = new ArrayList<String>();
        var attempt = fence.attempt();
        if (attempt != null) {
            var age = ", " + DurationText.text(view.millisSince(fence.sinceMillis())) + " after the loss";
            parts.add(attempt.by() + " is shutting it down" + (view.hasClock() ? age : ""));
        }
        fence.problems().forEach((by, why) -> parts.add(by + " has tried: " + why));
        return Message.unstructured(parts.isEmpty() ? "no node has begun to shut it down" : String.join("; ", parts));
    }

    private static Advice next(ClusterState state, NodeId node) {
        var confirm = Remedies.confirmLost(state.node(node));
        if (FencedNodes.hasWrongTarget(state, node)) {
            return Advice.choice(
                    "correct its parameters with {}; or {}",
                    Remedies.decide("ark cluster set fencing"),
                    Advice.steps(
                            "{}, then: {}",
                            Remedies.work(Remedy.Task.POWER_OFF, node, "power it off yourself"),
                            confirm));
        }
        return Advice.steps(
                "wait; or, {}: {}",
                Remedies.work(Remedy.Task.POWER_OFF, node, "if you are sure that it is off"),
                confirm);
    }
}

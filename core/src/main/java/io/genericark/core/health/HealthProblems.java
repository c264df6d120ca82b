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
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.placement.ScheduledSwitchover;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.scheduler.Drains;
import io.genericark.core.rules.scheduler.Handovers;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the problems of nodes that are not healthy, and of moves that are scheduled, being prepared, refused, or held up on a sick or
 * drained node. What needs no action has the severity INFO.
 */
public final class HealthProblems {
    private HealthProblems() {}

    static Stream<Problem> of(ClusterView view) {
        var state = view.state();
        var found = new ArrayList<Problem>();
        state.nodes().values().forEach(node -> ofNode(view, node).ifPresent(found::add));
        if (state.nodes().values().stream().anyMatch(node -> node.health().sick())) {
            Hierarchies.all(state)
                    .forEach(hierarchy -> staying(state, hierarchy).ifPresent(found::add));
        }
        state.policies().switchovers().forEach((tag, switchover) -> found.add(scheduled(view, tag, switchover)));
        Hierarchies.withPlacement(state, placement -> placement.move() != null)
                .forEach(hierarchy -> planned(state, hierarchy).ifPresent(found::add));
        for (var node : state.nodes().values()) {
            if (node.mode() == NodeMode.STANDBY) {
                Hierarchies.withPlacement(state, placement -> node.id().equals(placement.owner()))
                        .forEach(hierarchy -> notDrained(state, hierarchy).ifPresent(found::add));
            }
        }
        return found.stream();
    }

    /** The problems of one hierarchy. */
    public static List<Problem> of(ClusterView view, Hierarchy hierarchy) {
        var scheduled = view.state().policies().switchovers().entrySet().stream()
                .filter(each -> hierarchy.members().contains(each.getKey()))
                .map(each -> scheduled(view, each.getKey(), each.getValue()));
        return Stream.of(
                        staying(view.state(), hierarchy).stream(),
                        planned(view.state(), hierarchy).stream(),
                        notDrained(view.state(), hierarchy).stream(),
                        scheduled)
                .flatMap(each -> each)
                .toList();
    }

    /** The problem of an unhealthy node; empty if the node is healthy or does not run. */
    public static Optional<Problem> ofNode(ClusterView view, ClusterNode node) {
        if (!node.presence().mayAct()) {
            return Optional.empty();
        }
        var id = node.id();
        var verdict = node.health().verdict();
        var what = verdict.about(id);
        var key = verdict.grade().word() + " " + id;
        return switch (verdict.grade()) {
            case HEALTHY -> Optional.empty();
            case ANNOUNCED ->
                Optional.of(Problem.warning(
                        Kind.FINDING,
                        key,
                        id,
                        view.hasClock()
                                ? Message.of(
                                        "{}; its services leave {}",
                                        what,
                                        DurationText.in(verdict.leaveMillis() - view.nowMillis()))
                                : what,
                        Advice.steps(
                                "to choose the time yourself: {}", Remedies.decide("ark switchover TAG --at TIME"))));
            case RECOVERING ->
                Optional.of(note(
                        key,
                        id,
                        Message.of(
                                "{}; it gets services only as a last resort, until its checks have passed for a while",
                                what)));
            case SICK ->
                Optional.of(Problem.warning(
                        Kind.FINDING,
                        key,
                        id,
                        what,
                        Advice.of(Remedies.work(
                                Remedy.Task.REPAIR, id, "fix that on {}; the node then recovers by itself", id))));
        };
    }

    private static Optional<Problem> staying(ClusterState state, Hierarchy hierarchy) {
        var name = hierarchy.name();
        return Handovers.whyItStays(state, hierarchy)
                .map(why -> Problem.warning(
                                Kind.STATE,
                                "handover " + name,
                                name,
                                Message.of(
                                        MessageId.STAYS_ON_SICK_NODE,
                                        name,
                                        state.placementOf(name).owner()),
                                Advice.of(leaveSickNode(state, name)))
                        .withWhy(why));
    }

    private static Remedy leaveSickNode(ClusterState state, Tag name) {
        var owner = Objects.requireNonNull(state.placementOf(name).owner());
        var to = target(state, name);
        return to.isPresent()
                ? Remedies.decide("ark switchover {} --to {}", name, to.get())
                : Remedies.work(
                        Remedy.Task.REPAIR, owner, "repair {}; no healthy node can take the service now", owner);
    }

    /** A healthy node to which an operator could move the service. */
    static Optional<NodeId> target(ClusterState state, Tag name) {
        var hierarchy = Hierarchies.of(state, name);
        return state.nodes().values().stream()
                .filter(node -> node.health().grade().isFit())
                .map(ClusterNode::id)
                .filter(id -> !id.equals(state.placementOf(name).owner()))
                .filter(id -> Candidates.obstacleOnRequest(state, hierarchy, id) == null)
                .findFirst();
    }

    /** A service that a drain has left where it is, for another reason than a refusal. */
    public static Optional<Problem> notDrained(ClusterState state, Hierarchy hierarchy) {
        var name = hierarchy.name();
        var placement = state.placementOf(name);
        var id = placement.owner();
        if (id == null
                || placement.phase() != Phase.PLACED
                || placement.move() != null
                || state.node(id).mode() != NodeMode.STANDBY) {
            return Optional.empty();
        }
        var what = Message.of(MessageId.STAYS_ON_DRAINED_NODE, name, id);
        var resume = Remedies.resume(id);
        if (Maintenance.includes(state, hierarchy, id)) {
            var next = Advice.choice(
                    "{}; to end the drain: {}", Maintenance.end(state, hierarchy, state.node(id)), resume);
            return Optional.of(Problem.warning(Kind.STATE, "drain " + name, name, what, next)
                    .withWhy(Message.of("it is in maintenance")));
        }
        var obstacles = state.nodes().values().stream()
                .filter(node -> !node.id().equals(id))
                .flatMap(node ->
                        Drains.obstacle(state, hierarchy, node)
                                .map(why -> Message.of("{}: {}", node.id(), why))
                                .stream())
                .toList();
        var next = Advice.choice(
                "it moves when a node can take it; to end the drain: {}; to stop it: {}",
                resume,
                Remedies.decide("ark node drain {} --force", id));
        return Optional.of(
                Problem.warning(Kind.STATE, "drain " + name, name, what, next).withWhy(Message.joined(obstacles)));
    }

    /**
     * The problem of a move that is being prepared, or was refused. A refusal is a warning while the cluster repeats the move, and if
     * nobody was watching it.
     */
    public static Optional<Problem> planned(ClusterState state, Hierarchy hierarchy) {
        var name = hierarchy.name();
        var placement = state.placementOf(name);
        var move = placement.move();
        if (move == null) {
            return Optional.empty();
        }
        if (move.isPreparing() && move.retries() == 0) {
            var what = Message.of(MessageId.PREPARING_MOVE, name, move.to());
            return Optional.of(note("preparing " + name, name, what).withWhy(move.cause()));
        }
        var anyway = Advice.steps("to move it anyway: {}", Remedies.forceSwitchover(name, move.to()));
        var fix = Remedies.repair(Message.of("fix that"));
        var force = move.kind() == PlannedMove.Kind.STANDBY
                ? Advice.choice(
                        "{}; to end the drain: {}", anyway, Remedies.resume(Objects.requireNonNull(placement.owner())))
                : anyway;
        var isWatched = move.kind() == PlannedMove.Kind.SWITCHOVER
                || move.kind() == PlannedMove.Kind.RESTART
                || move.kind().isOfDrill();
        return Optional.of(new Problem(
                Kind.FINDING,
                "refused move " + name,
                isWatched ? Severity.INFO : Severity.WARNING,
                name.value(),
                Message.of(MessageId.STAYS_AFTER_REFUSED_MOVE, name, placement.owner()),
                RefusalText.of(move.refusals().values()),
                move.kind().isRequest()
                        ? Advice.choice(
                                "{}; {}; to dismiss this: {}",
                                Advice.steps("{}, then {}", fix, Remedies.switchover(name, move.to())),
                                force,
                                Remedies.cancelSwitchover(name))
                        : Advice.choice(
                                "{}; {}",
                                Advice.steps("{}, then wait for the next attempt, or {}", fix, Remedies.clear(name)),
                                force)));
    }

    private static Problem scheduled(ClusterView view, Tag tag, ScheduledSwitchover switchover) {
        var key = "switchover " + tag + " " + switchover.since();
        if (switchover.waits()) {
            var time = view.hasClock()
                    ? Message.of(
                            "{} ({})", switchover.time(), DurationText.in(switchover.atMillis() - view.nowMillis()))
                    : Message.literal(switchover.time());
            return note(key, tag, Message.of(MessageId.SWITCHOVER_SCHEDULED, tag, switchover.to(), time, tag));
        }
        return Problem.warning(
                Kind.FINDING,
                key,
                tag,
                Message.of(
                        MessageId.SCHEDULED_SWITCHOVER_FAILED,
                        tag,
                        switchover.to(),
                        switchover.time(),
                        switchover.failure()),
                Advice.choice(
                        "{}; or, to dismiss this: {}",
                        Remedies.switchover(tag, switchover.to()),
                        Remedies.cancelSwitchover(tag)));
    }

    private static Problem note(String key, Object subject, Message what) {
        return new Problem(Kind.STATE, key, Severity.INFO, subject.toString(), what, Problem.NONE, Advice.NONE);
    }
}

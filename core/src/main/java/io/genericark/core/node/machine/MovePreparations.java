package io.genericark.core.node.machine;

import io.genericark.core.Message;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.ActionResult.Outcome;
import io.genericark.core.node.Activity;
import io.genericark.core.node.Effect;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.Preparation;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import io.genericark.core.state.Scope;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Runs {@code prepareMove} for the planned moves in which this node has a part, and reports the result; see {@code PlannedMoves}. The owner
 * also times each attempt and each pause. Like every action, these run only under a lease, so a target that confirms can act.
 */
final class MovePreparations {
    /** The time beyond the timeout of the actions, for the kit-host to end them and for the answer to be committed. */
    private static final long GRACE_MILLIS = 10_000;

    /** The time that each target of an urgent move gets. */
    private static final long URGENT_NANOS = 15_000_000_000L;

    private MovePreparations() {}

    static void pass(NodeStep step) {
        var over = new TreeMap<>(step.preparations);
        step.preparations.clear();
        if (step.activity != Activity.HOLDING) {
            return; // the release has ended the kit-host
        }
        var scope = step.before.activity() == Activity.HOLDING ? step.changed.plus(over.keySet()) : Scope.ALL;
        for (var hierarchy : scope.withPlacement(step.cluster, p -> p.move() != null)) {
            var placement = step.cluster.placementOf(hierarchy.key());
            var move = Objects.requireNonNull(placement.move());
            var isAwaited = move.awaited().getOrDefault(step.self, 0L) == step.incarnation;
            var isTimed = placement.isOwnedBy(step.self, step.incarnation) && (move.isPreparing() || move.isPaused());
            if (!isAwaited && !isTimed) {
                continue;
            }
            var known = over.get(hierarchy.key());
            var part = known != null && known.since() == move.since() && over.remove(hierarchy.key(), known)
                    ? known
                    : begin(step, hierarchy, move, isAwaited);
            if (move.isPreparing() && (move.kind().isUrgent() || step.wish == NodeView.Wish.STOP)) {
                part = new Preparation(
                        part.since(),
                        Math.min(part.untilNanos(), step.now + URGENT_NANOS),
                        part.running(),
                        part.refusal());
            }
            step.preparations.put(hierarchy.key(), part);
            if (isAwaited && (part.running().isEmpty() || !part.refusal().isEmpty())) {
                step.ask(new Command.MovePrepared(
                        step.self, step.incarnation, hierarchy.key(), move.since(), part.refusal()));
            }
            if (isTimed && step.now >= part.untilNanos()) {
                step.ask(new Command.MoveTimeOver(step.self, step.incarnation, hierarchy.key(), move.since()));
            }
        }
        over.values().forEach(part -> part.running().keySet().forEach(id -> step.emit(new Effect.CancelAction(id))));
    }

    private static Preparation begin(NodeStep step, Hierarchy moving, PlannedMove move, boolean isAwaited) {
        var running = new TreeMap<Long, Tag>();
        var longest = 0L;
        for (var leg :
                SortedMaps.with(move.neighbours(), moving.key(), move.to()).entrySet()) {
            for (var resource : wanted(step, leg.getKey())) {
                longest = Math.max(longest, resource.policy().timeoutMillis(Action.PREPARE_MOVE));
                var runsHere = isOwner(step, resource.tag()) && PausedParts.isToRun(step.cluster, resource.tag());
                if (isAwaited && (leg.getValue().equals(step.self) || runsHere)) {
                    running.put(start(step, resource), resource.tag());
                }
            }
        }
        var millis = move.isPreparing() ? longest + GRACE_MILLIS : Placement.pauseMillis(move.retries());
        return new Preparation(move.since(), step.now + millis * 1_000_000, running, Message.of(""));
    }

    private static List<Resource> wanted(NodeStep step, Tag key) {
        var resources = step.cluster.resources();
        return !resources.containsKey(key)
                ? List.of()
                : Hierarchies.of(step.cluster, key).members().stream()
                        .map(tag -> Objects.requireNonNull(resources.get(tag)))
                        .filter(Resource::wanted)
                        .toList();
    }

    private static long start(NodeStep step, Resource resource) {
        step.emit(new Effect.StartAction(new ActionOrder(
                ++step.lastActionId,
                resource.tag(),
                resource.id(),
                resource.kit(),
                Action.PREPARE_MOVE,
                step.cluster.placementOf(resource.tag()).parametersOn(step.self, resource),
                0,
                step.incarnation,
                resource.policy().timeoutMillis(Action.PREPARE_MOVE),
                0)));
        return step.lastActionId;
    }

    private static boolean isOwner(NodeStep step, Tag tag) {
        return step.self.equals(step.cluster.placementOf(tag).owner());
    }

    /** Takes the answers that are for preparations. */
    static void absorb(NodeStep step, NodeEvent event) {
        if (event instanceof NodeEvent.ActionFinished answer) {
            finished(step, answer.actionId(), answer.result());
        } else if (event instanceof NodeEvent.ActionsFinished(var answers)) {
            answers.forEach(answer -> absorb(step, answer));
        } else if (event instanceof NodeEvent.KitHostDied died) {
            for (var part : List.copyOf(step.preparations.values())) {
                for (var id : part.running().keySet()) {
                    step.emit(new Effect.CancelAction(id)); // it may be waiting for the next kit-host
                    finished(step, id, ActionResult.of(Outcome.POSTPONED, died.reason()));
                }
            }
        }
    }

    private static void finished(NodeStep step, long actionId, ActionResult result) {
        step.preparations.replaceAll((key, part) -> {
            var tag = part.running().get(actionId);
            if (tag == null) {
                return part;
            }
            var refusal = part.refusal().isEmpty() && refuses(step, key, tag, result.outcome())
                    ? Message.of("{} could not prepare {}: {}", step.self, tag, Message.unstructured(result.reason()))
                    : part.refusal();
            return new Preparation(
                    part.since(), part.untilNanos(), SortedMaps.without(part.running(), actionId), refusal);
        });
    }

    /**
     * Whether this outcome of {@code prepareMove} refuses the move. An owner that cannot even call the kit must be able to give its
     * services away.
     */
    private static boolean refuses(NodeStep step, Tag key, Tag tag, Outcome outcome) {
        var isUrgent = step.cluster
                .placementOf(key)
                .preparing()
                .filter(move -> move.kind().isUrgent())
                .isPresent();
        return outcome != Outcome.OK
                && outcome != Outcome.UNSUPPORTED
                && !(isOwner(step, tag) && (outcome == Outcome.POSTPONED || isUrgent));
    }
}

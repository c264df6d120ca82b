package io.genericark.core.rules.scheduler;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.placement.PlannedMove.Kind;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.PausedParts;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first step of every planned move. The hierarchy stays in service until its owner and its target have run {@code prepareMove} and
 * confirmed. A failure meanwhile is handled as at any other time, and ends the move.
 *
 * <pre>
 *                                      a node refuses, is silent, or cannot take it any more
 * switchover, scheduled move, drill    the move ends
 * standby, handover, switchback        the next candidate; after the last one, a pause that doubles
 * stop of the node                     the next candidate; after the last one, it is released anyway
 * </pre>
 *
 * What does not work, or must leave because of its colocation, moves without this step. A switchback waits until it works.
 *
 * <p>Without this step, the cluster would stop a working service only to find that the target cannot start it. A confirmation names its
 * attempt and its incarnation, so a late one cannot confirm another move.
 */
public final class PlannedMoves {
    private PlannedMoves() {}

    /** Whether a planned move of the hierarchy has a first step now. */
    public static boolean applies(ClusterTransaction tx, Hierarchy hierarchy) {
        var placement = tx.placement(hierarchy);
        var owner = placement.owner();
        if (!isEnabled(tx) || owner == null || placement.phase() != Phase.PLACED) {
            return false;
        }
        var state = tx.state();
        return state.anyWanted(hierarchy)
                && PausedParts.isRestInService(state, hierarchy, owner)
                && ColocationConstraints.reasonToLeave(state, hierarchy, owner).isEmpty()
                && hierarchy.members().stream()
                        .noneMatch(tag -> state.statusOf(tag, owner)
                                .remark()
                                .is(MessageId.SERVICE_SILENT, MessageId.SILENT_SERVICE_STAYS));
    }

    /** Whether a move now would go without the first step. One that can wait, waits. */
    static boolean wouldBeUnprepared(ClusterTransaction tx, Hierarchy hierarchy) {
        return isEnabled(tx) && !applies(tx, hierarchy);
    }

    private static boolean isEnabled(ClusterTransaction tx) {
        return tx.has(Feature.PREPARED_MOVES) && tx.keeps(Safeguard.PREPARE_BEFORE_MOVE);
    }

    /** Begins a requested move, in place of any other. */
    public static void request(ClusterTransaction tx, Hierarchy hierarchy, Kind kind, NodeId to, Message cause) {
        tx.placement(hierarchy, p -> p.withMove(null));
        begin(tx, hierarchy, kind, to, cause);
    }

    /** Begins the release for a requested move, and records everything that follows from the choice of its target. */
    public static void carryOut(ClusterTransaction tx, Hierarchy hierarchy, NodeId to, Message cause) {
        tx.placement(hierarchy, p -> p.cleared(to).releasing(to, cause, tx.atMillis));
        AutomaticSwitchback.chosen(tx, hierarchy, to);
        if (tx.has(Feature.PREPARED_MOVES)) {
            AutomaticSwitchback.forgetReturned(tx); // the scheduler may have done that before this choice was made
        }
        Handovers.chosen(tx, hierarchy, to);
        FailoverLimits.requested(tx, hierarchy);
    }

    /** Ends a requested move that has stopped nothing yet, or dismisses its refusal. False if there is none. */
    public static boolean maybeCancel(ClusterTransaction tx, Hierarchy hierarchy) {
        var move = tx.placement(hierarchy).move();
        if (move == null || !move.kind().isRequest()) {
            return false;
        }
        tx.placement(hierarchy, p -> p.withMove(null));
        tx.info(hierarchy.name(), MessageId.SWITCHOVER_CANCELLED, hierarchy.name(), move.to());
        return true;
    }

    /** Dismisses the refusal of a request, and ends the pause of any other move. */
    public static void clear(ClusterTransaction tx, Hierarchy hierarchy) {
        var move = tx.placement(hierarchy).move();
        if (move != null && !move.isPreparing()) {
            tx.placement(hierarchy, p -> p.withMove(move.kind().isRequest() ? null : move.afterPause()));
        }
    }

    public static void prepared(ClusterTransaction tx, Command.MovePrepared c) {
        var hierarchy = current(tx, c.node(), c.incarnation(), c.tag(), c.since());
        var move = Objects.requireNonNull(tx.placement(hierarchy).move());
        if (!move.awaited().containsKey(c.node())) {
            throw RejectedException.stale("{} has reported that already", c.node());
        }
        if (c.refusal().isEmpty()) {
            tx.placement(hierarchy, p -> p.withMove(move.confirmedBy(c.node())));
        } else {
            refuse(tx, hierarchy, move, c.refusal());
        }
    }

    public static void timeOver(ClusterTransaction tx, Command.MoveTimeOver c) {
        var hierarchy = current(tx, c.node(), c.incarnation(), c.tag(), c.since());
        var move = Objects.requireNonNull(tx.placement(hierarchy).move());
        var silent = move.kind().isUrgent() ? move.confirmedBy(c.node()) : move;
        if (move.isPaused()) {
            tx.placement(hierarchy, p -> p.withMove(move.afterPause()));
        } else if (move.awaited().isEmpty()) {
            throw RejectedException.stale("{} does not wait for that time any more", c.tag());
        } else if (silent.awaited().isEmpty()) {
            tx.placement(hierarchy, p -> p.withMove(silent));
        } else {
            refuse(
                    tx,
                    hierarchy,
                    move,
                    Message.of(
                            "{} did not confirm in time",
                            Message.words(silent.awaited().keySet())));
        }
    }

    private static Hierarchy current(ClusterTransaction tx, NodeId node, long incarnation, Tag tag, long since) {
        Preconditions.knownResource(tx, tag);
        Preconditions.currentNode(tx, node, incarnation);
        var hierarchy = Hierarchies.of(tx.before, tag);
        var move = tx.placement(hierarchy).move();
        if (move == null || move.since() != since) {
            throw RejectedException.stale("{} does not wait for that time any more", tag);
        }
        return hierarchy;
    }

    /** Takes a requested move further. True while it keeps the scheduler from moving the hierarchy in another way. */
    static boolean maybeAdvanceRequest(ClusterTransaction tx, Hierarchy hierarchy) {
        var move = tx.placement(hierarchy).preparing().orElse(null);
        if (move == null) {
            return false;
        }
        var obstacle = obstacle(tx, hierarchy, move);
        if (obstacle != null && !move.kind().isRequest() && !isOnline(tx, move.to())) {
            tx.placement(
                    hierarchy,
                    p -> p.withMove(move.refusals().isEmpty() ? null : move.suspended(move.kind(), tx.index)));
            return false;
        }
        if (obstacle != null) {
            refuse(tx, hierarchy, move, obstacle);
            return false;
        }
        if (move.kind().isRequest() && (move.awaited().isEmpty() || !applies(tx, hierarchy))) {
            carryOut(tx, hierarchy, move.to(), move.cause());
            tx.info(hierarchy.name(), MessageId.SERVICE_BEING_STOPPED, hierarchy.name(), move.cause());
        }
        return move.kind().isRequest();
    }

    private static @Nullable Message obstacle(ClusterTransaction tx, Hierarchy hierarchy, PlannedMove move) {
        var state = tx.state();
        var kits = KitCompatibility.of(state, hierarchy, move.to());
        return Optional.ofNullable(Candidates.inability(FencedNodes.assumingFenced(state), hierarchy, move.to()))
                .or(() -> Optional.of(kits.problem()).filter(_ -> kits.fit() == KitCompatibility.Fit.DOWN))
                .map(why -> Message.of("{} cannot take it: {}", move.to(), why))
                .or(() -> move.awaited().entrySet().stream()
                        .filter(node -> !state.isCurrent(node.getKey(), node.getValue()))
                        .findFirst()
                        .map(node -> Message.of("{} is gone", node.getKey())))
                .or(() -> begunMaintenance(tx, hierarchy, move))
                .or(() -> move.awaited().isEmpty() ? strandedNeighbour(state, hierarchy, move) : Optional.empty())
                .orElse(null);
    }

    /** A maintenance that begins during the preparation cancels a requested move, except the return of a drill. */
    private static Optional<Message> begunMaintenance(ClusterTransaction tx, Hierarchy hierarchy, PlannedMove move) {
        if (!move.kind().isRequest() || move.kind() == Kind.RETURN || move.since() == tx.index) {
            return Optional.empty();
        }
        var state = tx.state();
        return Stream.concat(Stream.of(hierarchy.key()), move.neighbours().keySet().stream())
                .filter(key -> isInMaintenance(state, key) && !isInMaintenance(tx.before, key))
                .findFirst()
                .map(key -> Message.of(
                        "the maintenance of {} has begun",
                        Hierarchies.of(state, key).name()));
    }

    private static boolean isInMaintenance(ClusterState state, Tag key) {
        var owner = state.resources().containsKey(key) ? state.placementOf(key).owner() : null;
        return owner != null && Maintenance.includes(state, Hierarchies.of(state, key), owner);
    }

    /** A neighbour that had a target when the move began, and would now stay out of service. */
    private static Optional<Message> strandedNeighbour(ClusterState state, Hierarchy hierarchy, PlannedMove move) {
        var to = Objects.requireNonNull(state.nodes().get(move.to()));
        return ColocationConstraints.stranded(state, hierarchy, to).stream()
                .filter(other -> move.neighbours().containsKey(other.key()))
                .map(Hierarchy::name)
                .sorted()
                .findFirst()
                .map(name -> Message.of("no node could take {} any more", name));
    }

    /** The nodes that the scheduler must not choose for a move of this kind now. */
    static Set<NodeId> skipped(ClusterTransaction tx, Hierarchy hierarchy, Kind kind) {
        var skipped = new TreeMap<NodeId, Long>();
        continued(tx, hierarchy, kind).ifPresent(move -> skipped.putAll(move.skipped()));
        skipped.entrySet().removeIf(node -> !tx.state().isCurrent(node.getKey(), node.getValue()));
        return skipped.keySet();
    }

    /** The earlier move whose refusals count for a move of this kind: one of the same kind, or one that this very command has refused. */
    private static Optional<PlannedMove> continued(ClusterTransaction tx, Hierarchy hierarchy, Kind kind) {
        return Optional.ofNullable(tx.placement(hierarchy).move())
                .filter(move -> move.kind() == kind || (!move.isPreparing() && move.since() == tx.index));
    }

    /** Whether the hierarchy may be released for this move: all nodes have confirmed it, or it needs no preparation. */
    static boolean isConfirmed(ClusterTransaction tx, Hierarchy hierarchy, Kind kind, NodeId to) {
        return !applies(tx, hierarchy)
                || preparing(tx, hierarchy, kind, to)
                        .filter(move -> move.awaited().isEmpty())
                        .isPresent();
    }

    /** Begins the preparation of a move that the scheduler wants, unless it is under way. */
    static void prepare(ClusterTransaction tx, Hierarchy hierarchy, Kind kind, NodeId to, Message cause) {
        if (preparing(tx, hierarchy, kind, to).isEmpty()) {
            begin(tx, hierarchy, kind, to, cause);
        }
    }

    private static Optional<PlannedMove> preparing(ClusterTransaction tx, Hierarchy hierarchy, Kind kind, NodeId to) {
        return tx.placement(hierarchy)
                .preparing()
                .filter(move -> move.kind() == kind && move.to().equals(to));
    }

    /** Suspends a move that has no target left, until its next attempt. False, and without effect, unless a refusal is the reason. */
    static boolean maybeSuspend(ClusterTransaction tx, Hierarchy hierarchy, Kind kind) {
        var move = continued(tx, hierarchy, kind)
                .filter(m ->
                        applies(tx, hierarchy) && m.refusals().keySet().stream().anyMatch(id -> isOnline(tx, id)));
        move.filter(m -> m.isPreparing() || m.kind() != kind)
                .ifPresent(m -> tx.placement(hierarchy, p -> p.withMove(m.suspended(kind, tx.index))));
        return move.isPresent();
    }

    /** Whether a drain of the hierarchy was refused, and it has failed since, so that no node can be asked again. */
    static boolean isRefusedWhileDown(ClusterTransaction tx, Hierarchy hierarchy) {
        var move = tx.placement(hierarchy).move();
        return move != null && move.kind() == Kind.STANDBY && !move.isPreparing() && wouldBeUnprepared(tx, hierarchy);
    }

    /** Drops a move that the scheduler no longer wants. A requested one stays. */
    static void forget(ClusterTransaction tx, Hierarchy hierarchy) {
        var move = tx.placement(hierarchy).move();
        if (move != null && !move.kind().isRequest()) {
            tx.placement(hierarchy, p -> p.withMove(null));
        }
    }

    /**
     * Whether the node is neither drained nor in maintenance. A node that an operator has put aside does not count as having refused a
     * move.
     */
    private static boolean isOnline(ClusterTransaction tx, NodeId id) {
        var node = tx.nodes.get(id);
        return node != null && node.mode() == NodeMode.ONLINE;
    }

    private static void begin(ClusterTransaction tx, Hierarchy hierarchy, Kind kind, NodeId to, Message cause) {
        var earlier = continued(tx, hierarchy, kind);
        var neighbours = neighbours(tx.state(), hierarchy, tx.node(to));
        var nodes = new TreeSet<>(neighbours.values());
        nodes.add(to);
        Stream.concat(Stream.of(hierarchy.key()), neighbours.keySet().stream())
                .forEach(key -> nodes.add(
                        Objects.requireNonNull(tx.state().placementOf(key).owner())));
        var awaited = new TreeMap<NodeId, Long>();
        nodes.forEach(node -> awaited.put(node, tx.node(node).incarnation()));
        var move = new PlannedMove(
                kind,
                PlannedMove.Stage.PREPARING,
                to,
                cause,
                tx.index,
                neighbours,
                awaited,
                earlier.isEmpty() ? new TreeMap<>() : earlier.get().refusals(),
                earlier.isEmpty() ? new TreeMap<>() : earlier.get().skipped(),
                earlier.map(PlannedMove::retries).orElse(0));
        tx.placement(hierarchy, p -> p.withMove(move));
        if (move.retries() == 0) {
            tx.info(hierarchy.name(), MessageId.PREPARING_MOVE, hierarchy.name(), to);
        }
    }

    /** Where the running hierarchies go that this move pulls along or pushes away. */
    private static SortedMap<Tag, NodeId> neighbours(ClusterState state, Hierarchy hierarchy, ClusterNode to) {
        var targets = new TreeMap<Tag, NodeId>();
        ColocationConstraints.consequences(state, hierarchy, to, (trial, other) -> {
            var target = Candidates.best(trial, other, trial.placementOf(other.key()));
            var placement = state.placementOf(other.key());
            target.filter(_ -> placement.phase() == Phase.PLACED
                            && state.isCurrent(Objects.requireNonNull(placement.owner()), placement.incarnation()))
                    .ifPresent(node -> targets.put(other.key(), node));
            return target;
        });
        return targets;
    }

    /**
     * Records that the move to its present target is refused. A reason that has not changed since the last attempt is not announced again.
     */
    private static void refuse(ClusterTransaction tx, Hierarchy hierarchy, PlannedMove move, Message why) {
        var target = tx.nodes.get(move.to());
        tx.placement(
                hierarchy, p -> p.withMove(move.refused(target == null ? 0 : target.incarnation(), why, tx.index)));
        if (!why.equals(move.refusals().get(move.to()))) {
            tx.warning(hierarchy.name(), MessageId.MOVE_REFUSED, hierarchy.name(), move.to(), why);
        }
    }

    /** The node for which the resource is being prepared: by the move of its own hierarchy, or by that of a neighbour. */
    public static Optional<NodeId> target(ClusterState state, Tag tag) {
        return moving(state, tag)
                .flatMap(Placement::preparing)
                .map(move -> move.neighbours().isEmpty()
                        ? move.to()
                        : move.neighbours()
                                .getOrDefault(Hierarchies.of(state, tag).key(), move.to()));
    }

    /** The placement for whose move the resource is being prepared: that of its own hierarchy, or that of a neighbour. */
    public static Optional<Placement> moving(ClusterState state, Tag tag) {
        var own =
                Optional.of(state.placementOf(tag)).filter(it -> it.preparing().isPresent());
        if (own.isPresent() || state.policies().rules().colocations().isEmpty()) {
            return own;
        }
        var key = Hierarchies.of(state, tag).key();
        return state.placements().values().stream()
                .filter(placement -> placement
                        .preparing()
                        .filter(move -> move.neighbours().containsKey(key))
                        .isPresent())
                .findFirst();
    }

    /** Begins the moves of this node's drain anew, because a target may accept a forced drain that it has refused before. */
    public static void askAgain(ClusterTransaction tx, NodeId drained) {
        tx.placements = tx.placements.mapped(p -> {
            var move = p.move();
            return move != null && move.kind() == Kind.STANDBY && drained.equals(p.owner()) ? p.withMove(null) : p;
        });
    }
}

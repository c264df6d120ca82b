package io.genericark.core.rules.scheduler;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Feature;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.PausedParts;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Chooses where the hierarchies of a drained node move. Unless it is {@link Drain#FORCED}, a drain leaves no service without a node, for as
 * long as it lasts. Otherwise routine work on one node would cause an outage whenever the other nodes happen to be unable to take over.
 *
 * <pre>
 * no other node can take the hierarchy              it stays, and is recovered where it is
 * its move would leave a neighbour without a node   the next target; after the last one, it stays
 * its last target goes away during the release      it starts on the drained node again
 * </pre>
 *
 * A drain of either kind moves a hierarchy in maintenance only when it is typed, and never at a later attempt.
 */
public final class Drains {
    private Drains() {}

    static boolean isSafe(ClusterTransaction tx, ClusterNode node) {
        return node.mode() == NodeMode.STANDBY
                && node.drain() == Drain.SAFE
                && tx.has(Feature.SAFE_DRAINS)
                && tx.keeps(Safeguard.DRAIN_STRANDS_NOTHING);
    }

    static boolean waitsForMaintenance(ClusterTransaction tx, Hierarchy hierarchy, ClusterNode owner) {
        if (!Maintenance.holdsMoves(tx) || !Maintenance.includes(tx, hierarchy, owner.id())) {
            return false;
        }
        var before = tx.before.nodes().get(owner.id());
        var isTyped = before == null || before.mode() != NodeMode.STANDBY || before.drain() != owner.drain();
        var move = tx.placement(hierarchy).move();
        var isUnderWay = move != null
                && move.kind() == PlannedMove.Kind.STANDBY
                && (move.isPreparing() || move.since() == tx.index)
                && Maintenance.isOfResource(tx.before, hierarchy);
        return !isTyped && !isUnderWay;
    }

    /**
     * The best node that the hierarchy can move to without leaving a neighbour without a node. While it is down, no node is asked, so none
     * that has refused is chosen.
     */
    static Optional<NodeId> target(ClusterTransaction tx, Hierarchy hierarchy, PlannedMove.Kind kind) {
        var state = tx.state();
        var placement = tx.placement(hierarchy);
        var passedOver = new TreeSet<>(PlannedMoves.skipped(tx, hierarchy, kind));
        passedOver.add(Objects.requireNonNull(placement.owner()));
        if (PlannedMoves.isRefusedWhileDown(tx, hierarchy)) {
            passedOver.addAll(
                    Objects.requireNonNull(placement.move()).refusals().keySet());
        }
        state.nodes().values().stream()
                .filter(node -> stranded(state, hierarchy, node).isPresent())
                .forEach(node -> passedOver.add(node.id()));
        return Candidates.best(tx, hierarchy, placement, passedOver);
    }

    /** Why a safe drain does not move the hierarchy to this node; empty when it would. */
    public static Optional<Message> obstacle(ClusterState state, Hierarchy hierarchy, ClusterNode to) {
        var failure = state.placementOf(hierarchy.key()).failedOn().get(to.id());
        return Optional.ofNullable(Candidates.obstacleOnRequest(state, hierarchy, to.id()))
                .or(() -> Optional.ofNullable(failure))
                .or(() ->
                        stranded(state, hierarchy, to).map(name -> Message.of("no node could take {} any more", name)));
    }

    /** A wanted neighbour that the move of the hierarchy to this node would leave without a node. */
    private static Optional<Tag> stranded(ClusterState state, Hierarchy hierarchy, ClusterNode to) {
        return ColocationConstraints.stranded(state, hierarchy, to).stream()
                .filter(state::anyWanted)
                .map(Hierarchy::name)
                .findFirst();
    }

    /** The node that has just released the hierarchy for a safe drain. It has never been empty, so no operator works on it yet. */
    static Optional<NodeId> formerOwner(ClusterTransaction tx, Hierarchy hierarchy) {
        var before = tx.before.placementOf(hierarchy.key());
        return Optional.ofNullable(before.owner())
                .filter(id -> before.phase() == Phase.RELEASING
                        && tx.state().isCurrent(id, before.incarnation())
                        && isSafe(tx, tx.node(id))
                        && (!tx.placement(hierarchy).failedOn().containsKey(id)
                                || PausedParts.hasRunInPart(tx.state(), hierarchy, id))
                        && !KitCompatibility.of(tx.state(), hierarchy, id).isObstacle()
                        && Candidates.inability(tx.state(), hierarchy, id, EnumSet.of(NodeMode.STANDBY)) == null);
    }
}

package io.genericark.core.rules.services;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.ReleaseAdvice;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.data.ReplicationCommands;
import io.genericark.core.rules.releases.UnreleasedResources;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.StoreProblems;
import java.util.List;

/**
 * Services that a node in maintenance leaves running when it stops. They have no lease: nothing stops them when their machine is cut off,
 * and nothing starts them elsewhere when it dies.
 *
 * <pre>
 * the node stops ({@link Command.LeaveRunning})                 {@link Phase#UNPROTECTED}: no other node starts them
 * it is back and holds a lease ({@link Command.Adopt})          PLACED there again, under a new epoch
 * it had to stop them itself ({@link Command.Released})         OUT, as {@link Maintenance} says
 * an operator confirms that the machine is off           placed on another node
 * </pre>
 *
 * The end of the maintenance and the loss of the node change nothing: the services may still run.
 *
 * <p>The log keeps such a hierarchy for its node before the guard stops enforcing the lease, and until a lease covers it again. At any
 * moment one of the two keeps it from running on two nodes.
 */
public final class UnprotectedServices {

    private UnprotectedServices() {}

    /** True when the hierarchy can be left running: it is not being released, or its release waits for an operator. */
    public static boolean canBeLeft(Placement placement, ClusterState state) {
        return placement.phase() == Phase.PLACED
                || (state.has(Feature.BLOCK_OUTLASTS_RESTART)
                        && !placement.release().blocked().isEmpty());
    }

    /** Whether the mode of the node lets it leave its services running when it stops. */
    public static boolean mayLeaveRunning(ClusterState state, ClusterNode node) {
        return state.has(Feature.MAINTENANCE_WHILE_DRAINED)
                ? node.hasMaintenance()
                : node.mode() == NodeMode.MAINTENANCE;
    }

    /** What this node left running. */
    public static List<Hierarchy> on(ClusterState state, NodeId node) {
        return Hierarchies.withPlacement(state, placement -> placement.isUnprotectedOn(node));
    }

    private static Message next(ClusterTransaction tx, NodeId node) {
        return ReleaseAdvice.unprotected(tx.node(node)).text();
    }

    public static void leaveRunning(ClusterTransaction tx, Command.LeaveRunning c) {
        var node = Preconditions.currentNode(tx, c.node(), c.incarnation());
        var change = tx.reconfiguration.nodes();
        if (node.presence() != MembershipState.JOINED) {
            throw RejectedException.stale("{} is stopping already", c.node());
        }
        if (!mayLeaveRunning(tx.before, node) || (change != null && c.node().equals(change.removing()))) {
            throw RejectedException.because("{} is not in maintenance, so its resources move", c.node());
        }
        var owned = Hierarchies.all(tx.state()).stream()
                .filter(h -> tx.placement(h).isOwnedBy(c.node(), c.incarnation()))
                .toList();
        for (var hierarchy : owned) {
            if (!canBeLeft(tx.placement(hierarchy), tx.before)) {
                throw RejectedException.because("{} is still being removed on {}", hierarchy.name(), c.node());
            }
        }
        var why = Message.of(MessageId.NODE_STOPPING_UNPROTECTED, c.node());
        tx.node(node.with(MembershipState.LEAVING, why, tx.atMillis));
        tx.addEvent(Severity.INFO, c.node(), why);
        for (var hierarchy : owned) {
            tx.placement(hierarchy, p -> p.unprotected(why, tx.atMillis));
            ReplicationCommands.unchecked(tx, hierarchy);
            tx.warning(hierarchy.name(), MessageId.UNPROTECTED_UNTIL_START, hierarchy.name(), c.node());
        }
    }

    public static void adopt(ClusterTransaction tx, Command.Adopt c) {
        var node = Preconditions.currentNode(tx, c.node(), c.incarnation());
        var left = on(tx.state(), c.node());
        var stops = node.presence() != MembershipState.JOINED && tx.keeps(Safeguard.ADOPTED_BEFORE_STOP);
        if (stops || left.isEmpty()) {
            throw RejectedException.stale("{} has nothing to take over", c.node());
        }
        for (var hierarchy : left) {
            tx.epoch++;
            var epoch = tx.epoch;
            var why = Message.of("{} is back, where it was left running", c.node());
            tx.placement(hierarchy, p -> p.adopted(c.incarnation(), epoch, why, tx.atMillis));
            tx.info(hierarchy.name(), MessageId.PROTECTED_AGAIN, hierarchy.name(), c.node(), epoch);
        }
    }

    /**
     * Records that the node has stopped a hierarchy that the log calls left running. False, and without effect, for any other hierarchy.
     */
    static boolean maybeRecordRelease(ClusterTransaction tx, Command.Released c) {
        Preconditions.knownResource(tx, c.tag());
        var hierarchy = Hierarchies.of(tx.before, c.tag());
        var placement = tx.placement(hierarchy);
        if (!placement.isUnprotectedOn(c.node()) || placement.epoch() != c.epoch()) {
            return false;
        }
        Preconditions.currentNode(tx, c.node(), c.incarnation());
        if (tx.has(Feature.BLOCK_OUTLASTS_RESTART) && tx.keeps(Safeguard.BLOCK_OUTLASTS_RESTART)) {
            UnreleasedResources.keep(tx, hierarchy, c.node(), placement);
        }
        var why = Message.of("{} has stopped it", c.node());
        var out = placement.out(why, tx.atMillis);
        tx.placement(
                hierarchy,
                Maintenance.includes(tx, hierarchy, c.node())
                        ? out.preferring(c.node(), Maintenance.waiting(why, hierarchy, c.node()))
                        : out);
        hierarchy.members().forEach(tag -> tx.status(tag, c.node(), ResourceState.OSU, ""));
        tx.info(hierarchy.name(), MessageId.SERVICE_OUT_OF_SERVICE, hierarchy.name(), c.node());
        return true;
    }

    /**
     * Frees what a node has left running, because an operator has confirmed that its machine is off. False when it has left nothing
     * running.
     */
    public static boolean maybeConfirmOff(ClusterTransaction tx, Command.ConfirmLost c) {
        var left = on(tx.state(), c.node());
        var why = Message.of(MessageId.CONFIRMED_OFF, c.by(), c.node());
        for (var hierarchy : left) {
            tx.placement(hierarchy, p -> p.out(why, tx.atMillis));
            tx.warning(hierarchy.name(), MessageId.UNPROTECTED_SERVICE_GONE, hierarchy.name(), c.node(), why);
        }
        tx.forgetStatuses(c.node());
        return !left.isEmpty();
    }

    /** Refuses to stop or move a hierarchy that was left running, because only its own node can do that. */
    public static void requireProtected(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        var placement = tx.placement(hierarchy);
        var owner = placement.owner();
        if (owner != null && placement.phase() == Phase.UNPROTECTED) {
            throw RejectedException.because(
                    "{} runs unprotected on {}, and only that node can stop or move it. Next: {}",
                    tag,
                    owner,
                    next(tx, owner));
        }
    }

    /** Refuses if the node has left services running: without the node, they would be forgotten. */
    public static void requireNone(ClusterTransaction tx, NodeId node) {
        for (var hierarchy : on(tx.state(), node)) {
            throw RejectedException.because(
                    "{} may still run on {}. Nothing was changed. Next: {}", hierarchy.name(), node, next(tx, node));
        }
    }

    /** The clause that says when the stop of a hierarchy that was left running takes effect; empty for any other. */
    public static Message untilBack(Placement placement) {
        return placement.phase() == Phase.UNPROTECTED
                ? Message.of("; it runs unprotected on {} and stops when ark is started there", placement.owner())
                : Message.of("");
    }

    /**
     * Adds an event if stopping ark on this node would cost the quorum, or the last spare vote. A store that the others cannot use is a
     * missing voter, too.
     */
    public static void warnAboutQuorum(ClusterTransaction tx, NodeId node) {
        var store = tx.store == null ? 0 : 1;
        var voters = tx.nodes.size() + store;
        var others = tx.nodes.values().stream()
                .filter(n -> !n.id().equals(node) && n.presence() == MembershipState.JOINED)
                .filter(n -> n.suspectedBy().isEmpty())
                .toList();
        var unusable = others.stream()
                .filter(_ -> store > 0 && tx.has(Feature.UNUSABLE_STORE_IS_DOWN))
                .flatMap(n -> StoreProblems.of(n).stream())
                .findFirst();
        var running = others.size() + (unusable.isPresent() ? 0 : store);
        if (unusable.isPresent() && running < tx.majority()) {
            tx.warning(
                    node,
                    MessageId.STOP_WOULD_LOSE_QUORUM,
                    node,
                    running,
                    voters,
                    tx.majority(),
                    unusable.get().why(),
                    unusable.get().next());
        } else if (voters > 1 && running < tx.majority()) {
            tx.warning(node, MessageId.STOP_NEEDS_OTHER_VOTERS, node, running, voters);
        } else if (voters > 1 && running == tx.majority()) {
            tx.info(node, MessageId.NO_SPARE_VOTER, node, running, voters);
        }
    }

    /** Warns that what the node has left running stays unprotected, although its maintenance has ended. */
    public static void warnStillUnprotected(ClusterTransaction tx, NodeId node) {
        for (var hierarchy : on(tx.state(), node)) {
            tx.warning(hierarchy.name(), MessageId.STAYS_UNPROTECTED, hierarchy.name(), node, next(tx, node));
        }
    }
}

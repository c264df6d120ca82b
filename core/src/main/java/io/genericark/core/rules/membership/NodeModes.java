package io.genericark.core.rules.membership;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.scheduler.BlockedReleases;
import io.genericark.core.rules.scheduler.PlannedMoves;
import io.genericark.core.rules.services.UnprotectedServices;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import java.util.Objects;

/**
 * What operators allow on each node, and the stop of the whole cluster. Standby, maintenance and the stop each last until their own
 * command ends them. While a node has both modes, the standby applies.
 *
 * <p>These commands only record what is allowed; the scheduler moves and stops the services. The modes end separately, so that the end of a
 * maintenance, as after an upgrade, does not put services on a node that an operator has drained.
 */
public final class NodeModes {
    private NodeModes() {}

    /** Sets the mode of a node. {@code ONLINE} ends both the drain and the maintenance. */
    public static void set(ClusterTransaction tx, Command.SetMode c) {
        var node = Preconditions.knownNode(tx, c.node());
        var isDrained = node.mode() == NodeMode.STANDBY;
        if (isDrained && c.mode() == NodeMode.STANDBY && c.drain() == Drain.FORCED && node.drain() == Drain.SAFE) {
            tx.node(node.withDrain(Drain.FORCED));
            tx.info(c.node(), MessageId.DRAIN_FORCED, c.node());
            if (tx.has(Feature.FORCED_DRAIN_ASKS_AGAIN)) {
                PlannedMoves.askAgain(tx, c.node());
            }
        } else if (node.mode() == c.mode()) {
            throw RejectedException.stale("{} is {} already", c.node(), words(tx, c.node(), c.mode()));
        } else if (isDrained && c.mode() == NodeMode.MAINTENANCE) {
            addMaintenance(tx, node);
        } else {
            var remembers = c.mode() == NodeMode.STANDBY && tx.has(Feature.EXPLICIT_MODES);
            change(tx, node.withDrain(c.drain()), c.mode(), remembers ? node.mode() : NodeMode.ONLINE);
        }
    }

    /** Begins a maintenance on a drained node. A drained node still votes, so it takes its turn for a restart like any other. */
    private static void addMaintenance(ClusterTransaction tx, ClusterNode node) {
        var id = node.id();
        if (!tx.has(Feature.MAINTENANCE_WHILE_DRAINED)) {
            throw RejectedException.because(
                    "{} is drained, so it gives its resources away. Next: ark node resume {}", id, id);
        }
        var both = Message.of(MessageId.MODE_MAINTENANCE_AND_DRAINED);
        if (node.hasMaintenance()) {
            throw RejectedException.stale("{} is {} already", id, Message.of("in maintenance"));
        }
        tx.node(node.with(NodeMode.STANDBY, NodeMode.MAINTENANCE));
        tx.addEvent(Severity.INFO, id, Message.of(MessageId.NODE_MODE_CHANGED, id, both));
        UnprotectedServices.warnAboutQuorum(tx, id);
    }

    public static void end(ClusterTransaction tx, Command.EndMode c) {
        var node = Preconditions.knownNode(tx, c.node());
        if (node.mode() == NodeMode.ONLINE) {
            throw RejectedException.stale("{} is {} already", c.node(), words(tx, c.node(), node.mode()));
        } else if (node.mode() == c.mode()) {
            change(tx, node, node.afterStandby(), NodeMode.ONLINE);
        } else if (c.mode() == NodeMode.MAINTENANCE && node.afterStandby() == c.mode()) {
            tx.node(node.with(node.mode(), NodeMode.ONLINE));
            tx.addEvent(Severity.INFO, c.node(), stays(node));
        } else {
            throw RejectedException.stale("{}", stays(node));
        }
    }

    /** Why the end of the other mode has not put this node online. */
    private static Message stays(ClusterNode node) {
        return Message.of(
                node.mode() == NodeMode.STANDBY ? MessageId.NODE_STAYS_DRAINED : MessageId.NODE_STAYS_IN_MAINTENANCE,
                node.id(),
                node.id());
    }

    private static void change(ClusterTransaction tx, ClusterNode node, NodeMode next, NodeMode afterStandby) {
        var id = node.id();
        tx.node(node.with(next, afterStandby));
        tx.addEvent(Severity.INFO, id, Message.of(MessageId.NODE_MODE_CHANGED, id, words(tx, id, next)));
        if (next == NodeMode.MAINTENANCE) {
            UnprotectedServices.warnAboutQuorum(tx, id);
        }
        if (node.mode() == NodeMode.MAINTENANCE) {
            Maintenance.ended(tx, id);
            UnprotectedServices.warnStillUnprotected(tx, id);
        }
        if (node.mode() == NodeMode.STANDBY) {
            BlockedReleases.callOffAll(tx, placement -> id.equals(placement.owner()));
        }
    }

    private static Message words(ClusterTransaction tx, NodeId node, NodeMode mode) {
        return switch (mode) {
            case ONLINE -> Message.of(MessageId.MODE_ONLINE);
            case STANDBY -> Message.of(MessageId.MODE_DRAINED);
            case MAINTENANCE ->
                Message.of(
                        tx.kits.canLeaveRunning(node)
                                ? MessageId.MODE_MAINTENANCE
                                : MessageId.MODE_MAINTENANCE_ON_WINDOWS);
        };
    }

    /** Stops all services. The resources stay wanted, so the state remembers what to start. */
    public static void stopCluster(ClusterTransaction tx) {
        if (tx.reconfiguration.stopped()) {
            throw RejectedException.stale("the cluster is stopped already");
        }
        tx.reconfiguration = tx.reconfiguration.withStop();
        tx.info(tx.cluster, MessageId.CLUSTER_STOPPED);
    }

    public static void startCluster(ClusterTransaction tx) {
        if (!tx.reconfiguration.stopped()) {
            throw RejectedException.stale("the cluster is not stopped");
        }
        tx.reconfiguration = tx.reconfiguration.withoutStop();
        tx.info(tx.cluster, MessageId.CLUSTER_STARTED);
        BlockedReleases.callOffAll(tx, placement -> Objects.equals(placement.next(), placement.owner()));
        if (tx.has(Feature.START_ON_LAST_OWNER)) {
            Hierarchies.withPlacement(tx.state(), placement -> placement.phase() == Phase.OUT)
                    .forEach(hierarchy -> returnToLastOwner(tx, hierarchy));
        }
    }

    /**
     * Lets the hierarchy start on the node that had it before the cluster was stopped. No operator has chosen that node, so it is passed
     * over if it lacks a kit.
     */
    private static void returnToLastOwner(ClusterTransaction tx, Hierarchy hierarchy) {
        var home = tx.placement(hierarchy).next();
        if (home != null) {
            var fits = !KitCompatibility.of(tx.before, hierarchy, home).isObstacle()
                    || Maintenance.includes(tx, hierarchy, home);
            tx.placement(hierarchy, p -> p.preferring(fits ? home : null, Message.of(MessageId.CLUSTER_STARTED)));
        }
    }
}

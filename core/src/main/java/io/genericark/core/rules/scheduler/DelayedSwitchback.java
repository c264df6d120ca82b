package io.genericark.core.rules.scheduler;

import io.genericark.core.Diagnostic;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Countdowns;
import java.util.Optional;
import java.util.Set;

/**
 * Lets an {@link AutomaticSwitchback} wait until the better node has been back and healthy for the time in its policy. It is healthy while
 * it can take the hierarchy, no node suspects it, and neither its own checks nor preflights report an error there.
 *
 * <p>Any doubt starts the time again. Otherwise a node that comes and goes would pull the service back each time, and drop it again.
 */
final class DelayedSwitchback {
    private DelayedSwitchback() {}

    /** Starts or continues the delay. Returns the node to move back to once it is over; empty while the hierarchy stays. */
    static Optional<NodeId> countDown(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner, Set<NodeId> skipped) {
        var better = AutomaticSwitchback.target(tx, hierarchy, owner, skipped);
        var delay = tx.policies.rules().failoverOf(hierarchy.top()).switchbackDelayMillis();
        return delay == 0
                ? better
                : better.filter(node -> isHealthy(tx, hierarchy, node) && maybeEndDelay(tx, hierarchy, node, delay));
    }

    private static boolean isHealthy(ClusterTransaction tx, Hierarchy hierarchy, NodeId id) {
        var node = tx.node(id);
        return node.suspectedBy().isEmpty()
                && node.problems().stream().noneMatch(DelayedSwitchback::isError)
                && hierarchy.members().stream()
                        .flatMap(tag -> tx.preflights.of(tag, id).stream())
                        .noneMatch(DelayedSwitchback::isError);
    }

    private static boolean isError(Diagnostic problem) {
        return problem.severity() == Severity.ERROR;
    }

    private static boolean maybeEndDelay(ClusterTransaction tx, Hierarchy hierarchy, NodeId node, long millis) {
        var move = tx.placement(hierarchy).move();
        if (move != null
                && move.kind() == PlannedMove.Kind.SWITCHBACK
                && move.to().equals(node)) {
            return true;
        }
        var stage = Countdowns.proceed(tx, hierarchy, node, tx.node(node).incarnation(), millis);
        if (stage == Countdowns.Stage.BEGUN) {
            var name = hierarchy.name();
            tx.info(name, MessageId.SWITCHBACK_PENDING, name, node, millis / 1_000, node, name, node);
        }
        return stage == Countdowns.Stage.OVER;
    }
}

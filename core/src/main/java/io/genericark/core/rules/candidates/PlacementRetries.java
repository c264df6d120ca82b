package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.PartPause.Stage;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Optional;
import java.util.Set;

/**
 * Retries of a hierarchy that failed on every node that can take it: after a pause, which is twice as long each time.
 *
 * <p>The state machine has no clock. The state holds the number of retries, from which the length of the pause follows.
 * Each node times the pause by its own clock, and the node that is tried first reports its end.
 *
 * <p>The report names the epoch and the number of retries, so one pause ends only once. Without retries, a passing fault that has hit every
 * node would keep the service down until an operator comes; without the pause, a lasting one would restart it without end.
 */
public final class PlacementRetries {
    private PlacementRetries() {}

    /** The node that is tried first after the pause; empty when no retry is pending. */
    public static Optional<NodeId> first(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var failed = placement.phase() == Phase.OUT && !placement.failedOn().isEmpty();
        return failed
                        && state.anyWanted(hierarchy)
                        && !FailoverQuestions.isOpen(state, hierarchy)
                        && !Maintenance.holdsRetries(state, hierarchy)
                ? Candidates.best(state, hierarchy, placement.withoutFailures())
                : Optional.empty();
    }

    /**
     * Forgets the failures on a node whose network is back, for each hierarchy that runs nowhere: the network may have caused them. One that
     * another node is starting goes on there, but needs no pause if that fails. The number of retries stays, so the next pause is no shorter.
     */
    public static void networkReturned(ClusterTransaction tx, NodeId node) {
        for (var hierarchy :
                Hierarchies.withPlacement(tx.state(), p -> p.failedOn().containsKey(node))) {
            var state = tx.state();
            var owner = tx.placement(hierarchy).owner();
            var runsNowhere = owner == null
                    ? first(state, hierarchy).isPresent()
                    : !Hierarchies.isInService(state, hierarchy, owner) && !Maintenance.holdsRetries(state, hierarchy);
            if (node.equals(owner)) {
                retryParts(tx, hierarchy, hierarchy.members());
            } else if (runsNowhere) {
                var why = Message.of(MessageId.RETRIED_WITH_NETWORK, hierarchy.name(), node);
                tx.placement(hierarchy, p -> owner == null ? p.cleared(node).withCause(why) : p.cleared(node));
                tx.addEvent(Severity.INFO, hierarchy.name(), why);
            }
        }
    }

    /** Ends the wait of those of these resources that have failed while the rest of their hierarchy runs. */
    public static void retryParts(ClusterTransaction tx, Hierarchy hierarchy, Set<Tag> tags) {
        tx.placement(hierarchy).parts().pauses().forEach((tag, pause) -> {
            if (pause.stage() == Stage.FAILED && tags.contains(tag)) {
                tx.placement(hierarchy, p -> p.withParts(p.parts().with(tag, pause.at(Stage.RETRYING, tx.atMillis))));
            }
        });
    }

    public static void tryAgain(ClusterTransaction tx, Command.TryAgain c) {
        Preconditions.knownResource(tx, c.tag());
        Preconditions.currentNode(tx, c.node(), c.incarnation());
        var hierarchy = Hierarchies.of(tx.before, c.tag());
        var placement = tx.placement(hierarchy);
        var same = placement.epoch() == c.epoch() && placement.retries() == c.retries();
        if ((!same && tx.keeps(Safeguard.RETRY_NAMES_PLACEMENT))
                || first(tx.state(), hierarchy).isEmpty()) {
            throw RejectedException.stale("{} is no longer waiting for a retry", c.tag());
        }
        var name = hierarchy.name();
        var seconds = placement.pauseMillis() / 1_000;
        tx.placement(hierarchy, p -> p.forNextRetry(Message.of("{}; tried again after {} s", p.cause(), seconds)));
        tx.info(name, MessageId.SERVICE_RETRIED, name, seconds);
    }
}

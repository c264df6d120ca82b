package io.genericark.core.rules.fencing;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.placement.FailedStop;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.releases.BlockedStops;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.UnreleasedResource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a node is to be shut down, because it cannot stop a hierarchy with {@link FailedStop#FENCE}.
 *
 * <ol>
 *   <li>Its other hierarchies move away in good order. While one cannot, nothing else happens.
 *   <li>The other voters stop acknowledging it ({@code FailedStopEviction}), so it is lost like a silent node.
 *   <li>{@link Fences} shuts it down, because the hierarchy waits for it.
 * </ol>
 *
 * <p>The node is shut down only if another node could then take the hierarchy, no maintenance is on, and the settings name the right
 * machine. Otherwise the policy would stop healthy services, and gain nothing. The decision is derived from the state each time, so a stop
 * that succeeds in time calls it off.
 */
public final class FailedStops {
    private FailedStops() {}

    /** The resource whose policy asks to shut the node down; empty if none does, or if no service would gain from that. */
    public static Optional<Tag> cause(ClusterState state, NodeId id) {
        var node = state.nodes().get(id);
        if (state.fencing() == null || node == null) {
            return Optional.empty();
        }
        if (node.presence() == MembershipState.LOST) {
            return BlockedStops.withPolicy(state)
                    .filter(tag -> isLeft(state, node, tag))
                    .findFirst()
                    .filter(_ -> !FencedNodes.hasWrongTarget(state, id)
                            && FencingNeed.of(state, id) == FencingNeed.BEFORE_START);
        }
        return BlockedStops.on(state, id)
                .filter(tag -> Candidates.isAnotherLeft(state, Hierarchies.of(state, tag)))
                .findFirst()
                .filter(_ -> mayBeShutDown(state, node));
    }

    public static boolean isPending(ClusterState state, NodeId id) {
        return cause(state, id).isPresent();
    }

    /** Whether the node is to be shut down now: from when it has only blocked hierarchies left, until it is off. */
    public static boolean isFencingDue(ClusterState state, NodeId id) {
        return isPending(state, id) && remaining(state, id).isEmpty();
    }

    /** The hierarchies that have to leave the node before it is shut down. */
    public static List<Hierarchy> remaining(ClusterState state, NodeId id) {
        return Hierarchies.withPlacement(
                state,
                placement -> id.equals(placement.owner())
                        && (placement.phase() != Phase.RELEASING
                                || placement.release().blocked().isEmpty()));
    }

    private static boolean isLeft(ClusterState state, ClusterNode node, Tag tag) {
        return Hierarchies.of(state, tag).members().stream()
                .flatMap(member -> Stream.ofNullable(node.leftovers().get(member)))
                .anyMatch(left -> left.until() == UnreleasedResource.Until.CONFIRMED);
    }

    /** Whether the node may be shut down: not while an operator works on it, or on any of its services. */
    private static boolean mayBeShutDown(ClusterState state, ClusterNode node) {
        return !FencedNodes.hasWrongTarget(state, node.id())
                && !node.hasMaintenance()
                && Hierarchies.withPlacement(state, placement -> node.id().equals(placement.owner())).stream()
                        .noneMatch(hierarchy -> Maintenance.isOfResource(state, hierarchy));
    }

    public static Message announcement(NodeId node) {
        return Message.of(MessageId.FENCING_AFTER_FAILED_STOP, node);
    }

    /** Adds an event when a node is newly to be shut down, whichever command has led to that. */
    public static void announce(ClusterTransaction tx) {
        if (tx.fencing == null) {
            return;
        }
        for (var owner : tx.nodes.keySet()) {
            if (isPending(tx.state(), owner) && !isPending(tx.before, owner)) {
                tx.addEvent(Severity.WARNING, owner, announcement(owner));
            }
        }
    }
}

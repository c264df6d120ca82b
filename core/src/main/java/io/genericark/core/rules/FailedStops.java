package io.genericark.core.rules;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.placement.FailedStop;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.UnreleasedResource;
import java.util.List;
import java.util.Map;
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
            return withPolicy(state)
                    .filter(tag -> isLeft(state, node, tag))
                    .findFirst()
                    .filter(_ ->
                            !Fences.hasWrongTarget(state, id) && FencingNeed.of(state, id) == FencingNeed.BEFORE_START);
        }
        return blockedOn(state, id)
                .filter(tag -> Candidates.isAnotherLeft(state, Hierarchies.of(state, tag)))
                .findFirst()
                .filter(_ -> mayBeShutDown(state, node));
    }

    public static boolean isPending(ClusterState state, NodeId id) {
        return cause(state, id).isPresent();
    }

    /** True from the moment when it has only blocked hierarchies left, until it is off. */
    public static boolean isFencingDue(ClusterState state, NodeId id) {
        return isPending(state, id) && remaining(state, id).isEmpty();
    }

    /** What has to leave the node first. */
    public static List<Hierarchy> remaining(ClusterState state, NodeId id) {
        return Hierarchies.withPlacement(
                state,
                placement -> id.equals(placement.owner())
                        && (placement.phase() != Phase.RELEASING
                                || placement.release().blocked().isEmpty()));
    }

    /** Whether a stop that calls for fencing is blocked on this node. Such a node gets a hierarchy only as a last resort. */
    static boolean hasAny(ClusterState state, NodeId id) {
        return state.fencing() != null && blockedOn(state, id).findAny().isPresent();
    }

    private static Stream<Tag> withPolicy(ClusterState state) {
        return state.policies().rules().failover().entrySet().stream()
                .filter(each -> each.getValue().failedStop() == FailedStop.FENCE)
                .map(Map.Entry::getKey);
    }

    private static boolean isLeft(ClusterState state, ClusterNode node, Tag tag) {
        return Hierarchies.of(state, tag).members().stream()
                .flatMap(member -> Stream.ofNullable(node.leftovers().get(member)))
                .anyMatch(left -> left.until() == UnreleasedResource.Until.CONFIRMED);
    }

    /** A restart or a stop is no reason: the service is not to run on another node then. */
    private static Stream<Tag> blockedOn(ClusterState state, NodeId owner) {
        return withPolicy(state).filter(tag -> {
            var placement = state.placementOf(tag);
            return placement.phase() == Phase.RELEASING
                    && owner.equals(placement.owner())
                    && !owner.equals(placement.next())
                    && placement.release().blocked().keySet().stream().anyMatch(placement.release()::isLeft)
                    && state.anyWanted(Hierarchies.of(state, tag));
        });
    }

    /** Whether the node may be shut down: not while an operator works on it, or on any of its services. */
    private static boolean mayBeShutDown(ClusterState state, ClusterNode node) {
        return !Fences.hasWrongTarget(state, node.id())
                && !node.hasMaintenance()
                && Hierarchies.withPlacement(state, placement -> node.id().equals(placement.owner())).stream()
                        .noneMatch(hierarchy -> Maintenance.isOfResource(state, hierarchy));
    }

    public static Message announcement(NodeId node) {
        return Message.of(MessageId.FENCING_AFTER_FAILED_STOP, node);
    }

    /** Says when a node is to be shut down, whichever command has led to that. */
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

package io.genericark.core.rules.releases;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.FailedStop;
import io.genericark.core.placement.Phase;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the hierarchies with the policy {@code failed-stop=fence} that should move to another node, and that their owner could not stop.
 * {@code FailedStops} decides from that whether the owner is shut down.
 *
 * <p>Such a node is chosen last for any other hierarchy. Otherwise services would move onto a machine that is about to lose its power.
 */
public final class BlockedStops {
    private BlockedStops() {}

    /** Whether a stop that calls for fencing is blocked on this node. Such a node gets a hierarchy only as a last resort. */
    public static boolean hasAny(ClusterState state, NodeId id) {
        return state.fencing() != null && on(state, id).findAny().isPresent();
    }

    /**
     * The resources with the policy whose hierarchy this owner cannot release. A restart or a stop does not count: the service is not to
     * run on another node then.
     */
    public static Stream<Tag> on(ClusterState state, NodeId owner) {
        return withPolicy(state).filter(tag -> {
            var placement = state.placementOf(tag);
            return placement.phase() == Phase.RELEASING
                    && owner.equals(placement.owner())
                    && !owner.equals(placement.next())
                    && placement.release().blocked().keySet().stream().anyMatch(placement.release()::isLeft)
                    && state.anyWanted(Hierarchies.of(state, tag));
        });
    }

    public static Stream<Tag> withPolicy(ClusterState state) {
        return state.policies().rules().failover().entrySet().stream()
                .filter(each -> each.getValue().failedStop() == FailedStop.FENCE)
                .map(Map.Entry::getKey);
    }
}

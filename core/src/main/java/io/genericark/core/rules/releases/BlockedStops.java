package io.genericark.core.rules.releases;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.FailedStop;
import io.genericark.core.placement.Phase;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the stops that are blocked under the policy {@code failed-stop=fence}. */
public final class BlockedStops {
    private BlockedStops() {}

    /** Whether a stop that calls for fencing is blocked on this node. Such a node gets a hierarchy only as a last resort. */
    public static boolean hasAny(ClusterState state, NodeId id) {
        return state.fencing() != null && on(state, id).findAny().isPresent();
    }

    /** A restart or a stop is no reason: the service is not to run on another node then. */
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

package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Objects;

/** With the policy {@code failover=notify}, a hierarchy moves to another node only when an operator asks for that. */
final class NotifyMovesNothing implements Invariant {
    private static final List<String> REQUESTS = List.of("requested", "drained", "approved", "cluster was stopped");

    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        if (after.policies().homes().isEmpty()) {
            return;
        }
        for (var hierarchy : Hierarchies.all(after)) {
            var tag = hierarchy.key();
            var home = before.policies().homes().get(tag);
            var was = before.placementOf(tag);
            var is = after.placementOf(tag);
            if (home != null
                    && (isMoved(was, is, home) || isToMove(was, is, home))
                    && after.nodes().containsKey(home)
                    && Hierarchies.of(before, tag).members().equals(hierarchy.members())
                    && isLimited(before, hierarchy)
                    && isLimited(after, hierarchy)
                    && REQUESTS.stream().noneMatch(is.cause().text()::contains)) {
                throw new Violation(this, world, tag + " moved from " + home + " by itself: " + is);
            }
        }
    }

    /** Placed elsewhere, unless that was decided by an earlier command. */
    private static boolean isMoved(Placement was, Placement is, NodeId home) {
        return is.phase() == Phase.PLACED
                && is.epoch() != was.epoch()
                && !home.equals(is.owner())
                && !Objects.equals(was.next(), is.owner());
    }

    private static boolean isToMove(Placement was, Placement is, NodeId home) {
        return was.phase() == Phase.PLACED
                && is.phase() == Phase.RELEASING
                && is.next() != null
                && !home.equals(is.next());
    }

    private static boolean isLimited(ClusterState state, Hierarchy hierarchy) {
        return FailoverLimits.of(state, hierarchy) == Failover.NOTIFY
                && hierarchy.members().stream().noneMatch(state.policies().requested()::contains);
    }
}

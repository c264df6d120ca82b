package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Fence;
import io.genericark.core.state.MembershipState;

/** A lost node counts as off only if its machine was off after the lost incarnation had started. */
final class ConfirmedOffIsOff implements Invariant {
    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        if (before.fencing() == null) {
            return;
        }
        before.fencing().fences().forEach((id, fence) -> {
            var node = after.nodes().get(id);
            if (fence.state() == Fence.State.NEEDED
                    && !isNeeded(after, id)
                    && node != null
                    && node.presence() == MembershipState.LOST
                    && world.machine(id).offIncarnation() < fence.incarnation()) {
                throw new Violation(this, world, id + " counts as off, and was never off since it was lost");
            }
        });
    }

    private static boolean isNeeded(ClusterState state, NodeId id) {
        var fence = state.fencing() == null ? null : state.fencing().fences().get(id);
        return fence != null && fence.state() == Fence.State.NEEDED;
    }
}

package io.genericark.core.state;

import io.genericark.core.NodeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change of the cluster's nodes that is not finished: one is added, removed or replaced.
 *
 * @param adding the new node; null when there is none, or when it has joined
 * @param role of the new node
 * @param removing the node that leaves for good; null when there is none, or when it is removed
 */
public record NodeChange(
        @Nullable NodeId adding, NodeRole role, @Nullable NodeId removing) {
    /** What has to happen next. */
    public enum Step {
        /** The new node receives the log, and then becomes a voter. */
        ADD,
        /** The new node is a voter and has to join. */
        JOIN,
        /** The old node moves its resources to other nodes and stops. */
        STOP,
        /** The old node has stopped or is lost, and its vote is removed. */
        REMOVE
    }

    /**
     * The next step of the change. A voter that does not run is removed first, because it counts against quorum. Otherwise the new node
     * comes first, so that as many voters run as before.
     */
    public Step next(ClusterState state) {
        var leaving = removing == null ? null : state.nodes().get(removing);
        if (leaving != null && !leaving.presence().mayAct()) {
            return Step.REMOVE;
        }
        var added = adding == null ? null : state.nodes().get(adding);
        if (adding != null && added == null) {
            return Step.ADD;
        }
        return added != null && added.presence() != MembershipState.JOINED ? Step.JOIN : Step.STOP;
    }

    /** True when this incarnation has to stop now. A machine that is added again replays the removal of an earlier one. */
    public boolean stops(ClusterState state, NodeId node, long incarnation) {
        var member = state.nodes().get(node);
        return node.equals(removing)
                && member != null
                && member.incarnation() == incarnation
                && next(state) == Step.STOP;
    }

    public @Nullable NodeChange without(NodeId node) {
        var stillAdding = Objects.equals(adding, node) ? null : adding;
        var stillRemoving = Objects.equals(removing, node) ? null : removing;
        return stillAdding == null && stillRemoving == null ? null : new NodeChange(stillAdding, role, stillRemoving);
    }
}

package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says why the copy of data on a node keeps that node from taking a hierarchy. For a database with a replication policy, the election or
 * the primary's last report decides; for storage that replicates by itself, the logged state of each copy does.
 *
 * <p>No request of an operator overrides such an obstacle, except {@code ark data accept}. A service that started on an old copy would lose
 * writes that its clients were told are safe.
 */
public final class CopyObstacles {
    private CopyObstacles() {}

    /** Why the data on this node does not allow it to take the hierarchy, or null when it does. */
    public static @Nullable Message of(ClusterState state, Hierarchy hierarchy, NodeId node) {
        for (var tag : hierarchy.members()) {
            var obstacle = state.replicationOf(tag).isOn()
                    ? ofReplica(state, tag, node)
                    : state.dataOf(tag).obstacle(tag, node);
            if (obstacle != null) {
                return obstacle;
            }
            var mark = state.marks().get(tag);
            var chosen = mark == null ? null : mark.acceptedOn();
            if (chosen != null
                    && !chosen.equals(node)
                    && Objects.requireNonNull(state.resources().get(tag)).wanted()) {
                return Message.of("an operator has chosen the data of {} on {}", tag, chosen);
            }
        }
        return null;
    }

    /** Why the node's copy keeps it from taking the hierarchy, or null. While there is a primary, that is a forecast from its reports. */
    public static @Nullable Message ofReplica(ClusterState state, Tag tag, NodeId node) {
        var replication = state.replicationOf(tag);
        var election = replication.election();
        if (election != null) {
            return election.refusals().get(node);
        }
        if (state.placementOf(tag).owner() == null || node.equals(replication.primary())) {
            return null;
        }
        if (replication.rebuilds().containsKey(node)) {
            return Message.of("its copy of {} is being replaced", tag);
        }
        return switch (replication.report().standby(node).link()) {
            case FOLLOWING -> null;
            case CATCHING_UP -> Message.of("its copy of {} is still catching up", tag);
            case CONNECTING, DISCONNECTED -> Message.of("its copy of {} does not follow the primary", tag);
        };
    }
}

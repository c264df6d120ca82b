package io.genericark.core.state;

import io.genericark.core.NodeId;
import io.genericark.core.placement.Phase;
import java.util.Optional;

/**
 * The planned end of the quorum: a node stops, and the others are no majority without it. Their leases would run out, and a forced stop
 * drops cached data. So that node first {@linkplain ClusterNode#endsQuorum announces} the end, and keeps its vote until all services have
 * stopped in order. Nothing is placed until enough nodes have joined again.
 */
public final class QuorumEnd {
    private QuorumEnd() {}

    /** Whether the nodes that go on are no majority without this one. The store counts unless they have reported that they cannot use it. */
    public static boolean follows(ClusterState state, NodeId leaving) {
        var staying = state.nodes().values().stream()
                .filter(node -> !node.id().equals(leaving) && node.presence().mayAct() && !node.endsQuorum())
                .toList();
        var hasStore = state.store() != null
                && staying.stream().anyMatch(node -> StoreProblems.of(node).isEmpty());
        return !staying.isEmpty() && staying.size() + (hasStore ? 1 : 0) < state.majority();
    }

    /** Whether this stopping node has yet to announce the end. Its own services go first, unless their stop is blocked. */
    public static boolean isToBeAnnounced(ClusterState state, ClusterNode node) {
        return state.has(Feature.ORDERLY_QUORUM_END)
                && !node.endsQuorum()
                && follows(state, node.id())
                && state.placements().values().stream()
                        .noneMatch(placement -> placement.isOwnedBy(node.id(), node.incarnation())
                                && placement.release().blocked().isEmpty());
    }

    /** The node that has announced the end, as long as no other has made up for it. */
    public static Optional<NodeId> announcedBy(ClusterState state) {
        for (var node : state.nodes().values()) {
            if (node.endsQuorum() && follows(state, node.id())) {
                return Optional.of(node.id());
            }
        }
        return Optional.empty();
    }

    /** Whether this node keeps its vote for a service that is still stopping. A blocked stop would never end. */
    public static boolean holdsBack(ClusterState state, NodeId node) {
        var known = state.nodes().get(node);
        return known != null
                && known.endsQuorum()
                && follows(state, node)
                && state.placements().values().stream()
                        .anyMatch(placement -> placement.phase() == Phase.PLACED
                                || (placement.phase() == Phase.RELEASING
                                        && placement.release().blocked().isEmpty()));
    }
}

package io.genericark.core.replica;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Phase;
import io.genericark.core.replication.Acknowledgers;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import java.util.Optional;

/**
 * What the replicated state asks of a node's copy of a database: to lead, follow, report its position, stop, or wait. When its duty
 * changes, the node acts at once.
 */
public sealed interface Duty {
    /** Nothing: the resource is being restored or removed here, or has no primary to follow yet. */
    record Wait() implements Duty {}

    /** The copy must not run. */
    record Unfollow() implements Duty {}

    /** The copy stops receiving, and the node reports its position. */
    record Report(long election) implements Duty {}

    /**
     * The copy runs as a standby of the primary.
     *
     * @param acknowledges whether it may acknowledge writes
     * @param rebuild the request to replace it; 0 for none
     * @param restart the request to restart it; 0 for none
     */
    record Follow(long term, boolean acknowledges, long rebuild, long restart) implements Duty {}

    /** The copy is the primary, and waits for these acknowledgers. */
    record Lead(long term, Acknowledgers acknowledgers) implements Duty {}

    /**
     * The target of a planned move for which the primary is being removed, if that copy may keep running as a standby. It may not if its
     * node is about to kill it, or if other parameters await its next start. Empty for synchronous replication, where {@code ark data
     * restart} relies on the move to restart the primary.
     */
    static Optional<NodeId> successor(ClusterState state, Tag tag) {
        var placement = state.placementOf(tag);
        var owner = placement.owner() == null ? null : state.nodes().get(placement.owner());
        var mayGoOn = state.replicationOf(tag).policy().mode() == ReplicationPolicy.Mode.ASYNCHRONOUS
                && placement.phase() == Phase.RELEASING
                && owner != null
                && owner.presence() == MembershipState.JOINED
                && !owner.id().equals(placement.next())
                && !placement.restoredWith().containsKey(tag);
        return mayGoOn ? Optional.ofNullable(placement.next()) : Optional.empty();
    }

    static Duty of(ClusterState state, Tag tag, NodeId self) {
        var resource = state.resources().get(tag);
        var replication = state.replicationOf(tag);
        var placement = state.placementOf(tag);
        var owner = placement.owner();
        if (self.equals(owner)) {
            var isServing = replication.isOn()
                    && placement.phase() == Phase.PLACED
                    && state.statusOf(tag, self).state().inService();
            return isServing ? new Lead(replication.term(), replication.acknowledgers()) : new Wait();
        }
        if (resource == null || !replication.isOn() || !resource.priorities().containsKey(self)) {
            return new Unfollow();
        }
        var election = replication.election();
        if (election != null) {
            return new Report(election.id());
        }
        if (!resource.wanted()) { // the primary stops first, so that its standbys get everything
            return owner == null || state.statusOf(tag, owner).state() == ResourceState.OSU
                    ? new Unfollow()
                    : new Wait();
        }
        return owner != null
                        && replication.isIdentified()
                        && state.statusOf(tag, owner).state().inService()
                ? new Follow(
                        replication.term(),
                        replication.witnesses().allows(self),
                        replication.rebuilds().getOrDefault(self, 0L),
                        replication.restartOf(self))
                : new Wait();
    }
}

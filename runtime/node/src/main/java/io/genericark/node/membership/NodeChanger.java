package io.genericark.node.membership;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeChange;
import io.genericark.node.common.MemberAddresses;
import io.genericark.store.voter.PeerId;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * Carries out a change of nodes, on the leader of the log. Repeatable at any point, also by the next leader. Pure.
 *
 * <p>{@link VoterRepair} changes the consensus group first: a new node receives the log there before it is a voter of the cluster, and an old
 * one leaves the group before the cluster forgets it. So a change is finished only when a stopped node does not count against any quorum.
 */
final class NodeChanger {
    private NodeChanger() {}

    /** The nodes that may vote about the log. */
    static SortedSet<NodeId> consensusGroup(ClusterState state) {
        var group = MemberAddresses.members(state);
        var change = state.reconfiguration().nodes();
        var removing = change == null ? null : change.removing();
        if (change != null
                && removing != null
                && change.next(state) == NodeChange.Step.REMOVE
                && mayForget(state, removing)) {
            group.remove(removing);
        }
        return group;
    }

    /**
     * The command that makes the next change of voters, if it is time for one.
     *
     * @param group the peers that keep the log
     * @param following the nodes that have applied it and could join. A voter that does not acknowledge in time costs a small cluster its lease
     */
    static Optional<Command> next(ClusterState state, Set<PeerId> group, Set<NodeId> following) {
        var change = state.reconfiguration().nodes();
        if (change == null) {
            return Optional.empty();
        }
        var adding = change.adding();
        var removing = change.removing();
        return switch (change.next(state)) {
            case ADD ->
                adding != null && group.contains(new PeerId(adding.value())) && following.contains(adding)
                        ? Optional.of(add(state, adding, change))
                        : Optional.empty();
            case REMOVE ->
                removing != null && !group.contains(new PeerId(removing.value())) && mayForget(state, removing)
                        ? Optional.of(new Command.RemoveVoter(removing))
                        : Optional.empty();
            case JOIN, STOP -> Optional.empty();
        };
    }

    /** The next command for adding a node. A store is removed first, because it is the third vote of only two nodes. */
    private static Command add(ClusterState state, NodeId adding, NodeChange change) {
        var store = state.store();
        return store == null ? new Command.AddVoter(adding, change.role()) : new Command.RemoveStore(store.id());
    }

    /** Whether a node has no leftovers that may still run. Those are started on no other node only as long as the cluster knows of them. */
    private static boolean mayForget(ClusterState state, NodeId id) {
        var node = state.nodes().get(id);
        return node != null && node.leftovers().keySet().stream().noneMatch(node::mayRun);
    }
}

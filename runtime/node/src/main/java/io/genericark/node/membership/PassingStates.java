package io.genericark.node.membership;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.node.NodeView;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.StoreProblems;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The states of the membership that end by themselves within seconds, each with the problem that it is when it does not. Pure.
 *
 * @param firstStore where the store of a new cluster is, until it votes
 * @param isFormationExplained whether another problem says why this node is in no cluster
 */
record PassingStates(NodeView view, Optional<String> firstStore, boolean isFormationExplained) {
    /** Whom a state concerns, which decides who reports it. */
    enum Scope {
        NODE,
        CLUSTER,
        /** The state concerns the cluster, but each node may have a reason of its own. */
        AWAITED_STORE
    }

    /** @param overdue its title is the same while the state lasts */
    record State(Scope scope, Diagnostic overdue) {}

    private ClusterState cluster() {
        return view.cluster();
    }

    /** A warning while the store has not been tried, which does not count as ok. Each node reports that by itself, and at once. */
    List<Diagnostic> untriedStore() {
        var silent = silentStore();
        if (silent.isPresent()) {
            return List.of(silent.get());
        }
        return firstStore.stream()
                .map(place -> Diagnostic.warning(
                        StoreProblems.beingAdded(place),
                        Message.EMPTY,
                        Message.of("keep both nodes running, and follow the change: ark history events -f")))
                .toList();
    }

    List<State> all() {
        if (!cluster().isFormed()) {
            return isFormationExplained ? List.of() : List.of(new State(Scope.NODE, noCluster()));
        }
        return Stream.of(
                        awaitedStore().map(overdue -> new State(Scope.AWAITED_STORE, overdue)),
                        silentStore().map(cause -> new State(Scope.NODE, StoreProblems.withLease(cause))),
                        keptVote().map(overdue -> new State(Scope.CLUSTER, overdue)),
                        unconfirmedVoters().map(overdue -> new State(Scope.CLUSTER, overdue)),
                        nodeChange().map(overdue -> new State(Scope.CLUSTER, overdue)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether this is the one node that reports what concerns the whole cluster: the first joined one. */
    boolean isClusterReporter() {
        return joined().findFirst().equals(Optional.of(view.self()));
    }

    private Stream<NodeId> joined() {
        return cluster().nodes().values().stream()
                .filter(node -> node.presence() == MembershipState.JOINED
                        && node.suspectedBy().isEmpty())
                .map(ClusterNode::id);
    }

    private static Diagnostic noCluster() {
        return Diagnostic.error(
                Message.of(MessageId.JOIN_OVERDUE),
                Message.of("this node has not received the cluster's state"),
                Message.of("check that all nodes run and reach each other's TCP port, and read: ark logs"));
    }

    private Optional<Diagnostic> awaitedStore() {
        var chosen = cluster().reconfiguration().store();
        return (chosen == null ? firstStore : Optional.of(chosen.address()))
                .map(
                        place -> Diagnostic.error(
                                Message.of(MessageId.STORE_ADDITION_OVERDUE, place),
                                cluster().store() == null
                                        ? Message.of("no store votes, so no service fails over")
                                        : Message.of("the old store votes until both nodes have written the new one"),
                                chosen == null
                                        ? Message.of(
                                                "check that both nodes run, or name another place: ark cluster store add ADDRESS")
                                        : Message.of(
                                                "check that both nodes run, or name another place: ark cluster store renew ADDRESS")));
    }

    private Optional<Diagnostic> silentStore() {
        return Optional.ofNullable(cluster().store())
                .filter(_ -> view.store().seen() == null && view.store().isWorking())
                .map(store -> Diagnostic.warning(
                        Message.of(MessageId.STORE_NOT_ANSWERED, store.place()),
                        Message.EMPTY,
                        Message.literal("ark cluster quorum")));
    }

    private Optional<Diagnostic> keptVote() {
        var store = cluster().store();
        if (store == null
                || store.holder() == null
                || joined().count() < cluster().nodes().size()) {
            return Optional.empty();
        }
        return Optional.of(Diagnostic.warning(
                Message.of(MessageId.STORE_VOTE_OVERDUE, store.holder()),
                Message.of("a takeover from that node would take longer"),
                Message.literal("ark cluster quorum")));
    }

    /** A warning while no majority has confirmed the last change of the voters, or of the timing. */
    private Optional<Diagnostic> unconfirmedVoters() {
        var confirmed = cluster().votersConfirmed();
        var store = cluster().store();
        var byStore = store != null && confirmed.stream().anyMatch(store::isHeldBy) ? 1 : 0;
        if (confirmed.size() + byStore >= cluster().majority()) {
            return Optional.empty();
        }
        return Optional.of(Diagnostic.warning(
                Message.of(MessageId.VOTER_CHANGE_OVERDUE, cluster().votersVersion()),
                Message.of("until a majority has confirmed it, nodes, store and timing cannot be changed"),
                Message.literal("ark node list")));
    }

    /** A warning about the current step of a node change. Steps that wait for an operator or for services have problems of their own. */
    private Optional<Diagnostic> nodeChange() {
        var change = cluster().reconfiguration().nodes();
        if (change == null) {
            return Optional.empty();
        }
        return switch (change.next(cluster())) {
            case ADD, STOP -> Optional.empty();
            case JOIN ->
                Optional.of(Diagnostic.warning(
                        Message.of(MessageId.NODE_ADDITION_OVERDUE, change.adding()),
                        Message.of("it has the log, but has not joined"),
                        Message.of("ark why {}", change.adding())));
            case REMOVE ->
                Optional.of(Diagnostic.warning(
                        Message.of(MessageId.NODE_REMOVAL_OVERDUE, change.removing()),
                        Message.of("it still counts as a voter, so the cluster survives fewer failures"),
                        Message.of("ark why {}", change.removing())));
        };
    }
}

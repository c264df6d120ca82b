package io.genericark.shell.ui;

import io.genericark.core.state.StoreProblems;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.Optional;

/** The third voter of two nodes. Its details are in the status. */
record StoreRow(State state) {
    enum State {
        ONLINE,
        /** The store has been chosen, but does not vote yet. */
        JOINING,
        /** A node cannot read or write the store, or not quickly enough. */
        FAILED,
        UNKNOWN
    }

    /** The row for the cluster's store; empty if it has none, and none has been chosen. */
    static Optional<StoreRow> of(ClusterSnapshot snapshot) {
        var cluster = snapshot.state();
        var store = cluster.store();
        if (store == null) {
            return Optional.ofNullable(cluster.reconfiguration().store()).map(_ -> new StoreRow(State.JOINING));
        }
        var report = snapshot.report();
        var hasFailed = report.problems().stream().anyMatch(StoreProblems::isUnusable)
                || (snapshot.hasQuorum()
                        && cluster.nodes().values().stream()
                                .filter(node ->
                                        node.presence().mayAct() && !node.id().equals(report.node()))
                                .anyMatch(node -> StoreProblems.of(node).isPresent()));
        if (hasFailed) {
            return Optional.of(new StoreRow(State.FAILED));
        }
        var votes = report.store().votes() > 0 || (snapshot.hasQuorum() && store.holder() != null);
        return Optional.of(new StoreRow(votes ? State.ONLINE : State.UNKNOWN));
    }
}

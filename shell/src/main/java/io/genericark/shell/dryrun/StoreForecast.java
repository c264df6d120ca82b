package io.genericark.shell.dryrun;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command.HasVote;
import io.genericark.core.state.ClusterStore;
import io.genericark.core.state.StoreProblems;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Names;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Which node would get the vote of the store, if the store goes on working as it does now. Pure. */
record StoreForecast(ClusterSnapshot snapshot, ClusterStore store) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Takes the vote for one of the nodes that need it, and returns that node; empty when none can use the store. */
    Optional<NodeId> vote(DryRun dryRun, Collection<NodeId> needing) {
        needing.forEach(node -> obstacle(node).ifPresent(why -> note(dryRun, why)));
        var able = needing.stream()
                .filter(node -> obstacle(node).isEmpty())
                .sorted(Comparator.comparingInt(this::rank))
                .toList();
        if (able.isEmpty()) {
            return Optional.empty();
        }
        take(dryRun, able);
        return Optional.of(able.getFirst());
    }

    private void take(DryRun dryRun, List<NodeId> able) {
        var first = able.getFirst();
        if (store.isHeldBy(first)) {
            note(dryRun, Message.of(MessageId.STORE_VOTE_TAKEN, first));
            return;
        }
        var equals = able.stream().filter(node -> rank(node) == rank(first)).toList();
        if (equals.size() > 1) {
            note(
                    dryRun,
                    Message.of(
                            "any one of {} may get the vote of the store; this assumes {}", Names.of(equals), first));
        }
        if (store.holder() != null) {
            note(
                    dryRun,
                    Message.of(
                            "after {} ms without a write from {}, {} may take the vote of the store",
                            store.timing().promiseNanos(snapshot.state().timing()) / NANOS_PER_MILLI,
                            store.holder(),
                            first));
        }
        dryRun.submit(new HasVote(first, store.id(), store.number() + 1));
    }

    /**
     * A node's place in the race for the vote, lowest first. A holder keeps the vote; a node without services waits, so
     * that an owner gets it.
     */
    private int rank(NodeId node) {
        if (store.isHeldBy(node)) {
            return 0;
        }
        return snapshot.state().placements().values().stream().anyMatch(p -> node.equals(p.owner())) ? 1 : 2;
    }

    /** What the node has reported. The answering node knows it sooner, but does not count a vote that another node has. */
    private Optional<Message> obstacle(NodeId node) {
        var report = snapshot.report();
        var lacksVote = node.equals(report.node())
                && report.store().votes() == 0
                && (store.holder() == null || store.isHeldBy(node));
        return Optional.ofNullable(snapshot.state().nodes().get(node))
                .flatMap(StoreProblems::of)
                .map(StoreProblems.Unusable::why)
                .or(() -> lacksVote
                        ? Optional.of(Message.of(
                                "{} cannot use the store: {}",
                                node,
                                Message.unstructured(report.store().text())))
                        : Optional.empty());
    }

    private static void note(DryRun dryRun, Message text) {
        dryRun.note(new Step(Step.Kind.DECIDED, text));
    }
}

package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.membership.StoreCommands;
import io.genericark.core.rules.membership.VoterChanges;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.StoreChange;
import java.util.TreeSet;

/**
 * Gives two nodes a store while services run, or another one instead of the one that they have.
 *
 * <pre>
 * ChooseStore                     the object exists; both nodes look for it
 * AnswerStore with an objection   dropped, and everything stays as it is
 * AnswerStore of both nodes       the earlier store is removed from the voters
 * ConfirmVoters of both nodes     no lease by the earlier store runs any more
 * AddStore                        submitted by the leader when the new store has a part of the log
 * </pre>
 *
 * From the removal until {@code AddStore}, both nodes are needed: two different stores must never vote for two different nodes.
 */
final class StoreChanges {
    private StoreChanges() {}

    static void choose(ClusterTransaction tx, Command.ChooseStore c) {
        var pending = tx.reconfiguration.store();
        if ((tx.store != null && tx.store.id().equals(c.id()))
                || (pending != null && pending.id().equals(c.id()))) {
            throw RejectedException.stale("the store {} is chosen already", c.address());
        }
        requireTwoNodes(tx);
        tx.reconfiguration = tx.reconfiguration.withStore(new StoreChange(c.id(), c.address(), new TreeSet<>()));
        tx.addEvent(Severity.INFO, tx.cluster, Message.of(MessageId.STORE_CHOSEN, c.address()));
    }

    /** Requires exactly two voting nodes. Both have to look for the new store, and to confirm that the earlier one no longer votes. */
    private static void requireTwoNodes(ClusterTransaction tx) {
        var change = tx.reconfiguration.nodes();
        if (tx.nodes.size() != 2
                || change != null
                || tx.nodes.values().stream().anyMatch(n -> n.role() != NodeRole.VOTER)) {
            throw RejectedException.because(
                    "a store is the third vote of exactly two nodes that can hold resources; the nodes are {}{}. Nothing"
                            + " was changed. Next: ark node list",
                    tx.nodes.keySet(),
                    Message.of(change == null ? "" : ", and a change of them is not finished"));
        }
        tx.nodes.values().stream()
                .filter(n -> n.presence() != MembershipState.JOINED
                        || !n.suspectedBy().isEmpty())
                .findFirst()
                .ifPresent(away -> {
                    throw RejectedException.because(
                            "{} does not take part, and both nodes must find the new store. Nothing was changed. Next:"
                                    + " start ark on {}",
                            away.id(),
                            away.id());
                });
    }

    static void answer(ClusterTransaction tx, Command.AnswerStore answer) {
        Preconditions.currentNode(tx, answer.node(), answer.incarnation());
        var pending = tx.reconfiguration.store();
        if (pending == null
                || !pending.id().equals(answer.id())
                || pending.foundBy().contains(answer.node())) {
            throw RejectedException.stale("{} is not asked about this store", answer.node());
        }
        if (answer.objection().isEmpty()) {
            tx.reconfiguration = tx.reconfiguration.withStore(pending.with(answer.node()));
            tx.info(answer.node(), MessageId.STORE_FOUND, answer.node(), pending.address());
        } else {
            tx.reconfiguration = tx.reconfiguration.withStore(null);
            tx.addEvent(
                    Severity.WARNING,
                    tx.cluster,
                    Message.of(
                            MessageId.STORE_NOT_CHANGED,
                            answer.node(),
                            pending.address(),
                            Message.unstructured(answer.objection())));
        }
    }

    /** Removes the earlier store as soon as the new one can replace it, and ends a change that has become impossible. */
    static void settle(ClusterTransaction tx) {
        var pending = tx.reconfiguration.store();
        if (pending == null) {
            return;
        }
        if (tx.nodes.size() != 2) {
            tx.reconfiguration = tx.reconfiguration.withStore(null);
        } else if (tx.store != null
                && pending.foundBy().containsAll(tx.nodes.keySet())
                && tx.nodes.values().stream().allMatch(n -> n.presence() == MembershipState.JOINED)
                && VoterChanges.isConfirmed(tx)) {
            StoreCommands.dropStore(tx);
        }
    }
}

package io.genericark.core.rules.membership;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.ClusterStore;
import java.util.Collection;

/**
 * Makes the store a voter, and records which node has its vote.
 *
 * <p>The vote itself is in the object, where one write decides. The log may learn late of it: therefore votes are numbered. The store
 * suspects whom the holder of its vote suspects, and confirms a change of voters when the holder has confirmed it.
 *
 * <p>A report about a vote with an older number is rejected. Otherwise the log could count the store for a node that has long given the
 * vote back, and that node could declare the real holder lost.
 */
public final class StoreCommands {
    private StoreCommands() {}

    /** Makes the store a voter. Right after a cluster is formed there is nothing to wait for: no node has a lease before it has joined. */
    public static void add(ClusterTransaction tx, Command.AddStore add) {
        if (tx.store != null) {
            throw RejectedException.stale("the store {} is a voter already", tx.store.place());
        }
        var chosen = tx.reconfiguration.store();
        var isFirst = tx.votersVersion == Membership.FORMED && chosen == null;
        if (!isFirst
                && (chosen == null
                        || !chosen.id().equals(add.store())
                        || !chosen.foundBy().containsAll(tx.nodes.keySet()))) {
            throw RejectedException.stale("the store {} has not been chosen", add.store());
        }
        if (tx.nodes.values().stream().anyMatch(n -> n.incarnation() > 0)) {
            VoterChanges.requireConfirmed(tx);
        }
        tx.store = new ClusterStore(add.store(), add.timing(), null, 0, chosen == null ? null : chosen.address());
        tx.reconfiguration = tx.reconfiguration.withStore(null);
        VoterChanges.nextVersion(tx);
        tx.addEvent(Severity.INFO, tx.cluster, Message.of(MessageId.STORE_ADDED, tx.store.place(), tx.votersVersion));
    }

    public static void remove(ClusterTransaction tx, Command.RemoveStore remove) {
        var store = known(tx, remove.store());
        var members =
                tx.nodes.values().stream().filter(n -> n.presence().mayAct()).count();
        if (members < tx.nodes.size() / 2 + 1) {
            throw RejectedException.because(
                    "without the store {} there would be no quorum: only {} of {} nodes take part. Next: ark status",
                    store.place(),
                    members,
                    tx.nodes.size());
        }
        VoterChanges.requireConfirmed(tx);
        tx.reconfiguration = tx.reconfiguration.withStore(null);
        dropStore(tx);
    }

    /** Removes the store from the voters. From then on, a majority needs both nodes. */
    public static void dropStore(ClusterTransaction tx) {
        var place = tx.store == null ? "" : tx.store.place();
        tx.store = null;
        VoterChanges.nextVersion(tx);
        tx.info(tx.cluster, MessageId.STORE_REMOVED, place, tx.votersVersion);
    }

    public static void takeVote(ClusterTransaction tx, Command.HasVote c) {
        var store = known(tx, c.store());
        Preconditions.knownNode(tx, c.node());
        if (c.number() <= store.number() && tx.keeps(Safeguard.VOTES_ARE_NUMBERED)) {
            throw stale(c.number(), store);
        }
        tx.store = store.with(c.node(), c.number());
        tx.info(c.node(), MessageId.STORE_VOTE_TAKEN, c.node());
    }

    public static void returnVote(ClusterTransaction tx, Command.GivesVote c) {
        var store = known(tx, c.store());
        var held = c.number() == store.number() && store.isHeldBy(c.node());
        if (c.number() <= store.number() && !held) {
            throw stale(c.number(), store);
        }
        tx.store = store.with(null, c.number());
        tx.info(c.node(), MessageId.STORE_VOTE_RETURNED, c.node());
    }

    /** True when the store suspects a node that these voters suspect. */
    static boolean sharesSuspicion(ClusterTransaction tx, Collection<NodeId> suspecting) {
        return tx.store != null && tx.store.holder() != null && suspecting.contains(tx.store.holder());
    }

    /** True when the store has confirmed the last change of voters. */
    static boolean isConfirmed(ClusterTransaction tx) {
        return sharesSuspicion(tx, tx.votersConfirmed);
    }

    private static ClusterStore known(ClusterTransaction tx, String id) {
        if (tx.store == null || !tx.store.id().equals(id)) {
            throw RejectedException.stale("the store {} is not a voter", id);
        }
        return tx.store;
    }

    private static RejectedException stale(long number, ClusterStore store) {
        return RejectedException.stale("vote {} of the store is over: the newest is {}", number, store.number());
    }
}

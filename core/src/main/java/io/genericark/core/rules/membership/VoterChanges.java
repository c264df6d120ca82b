package io.genericark.core.rules.membership;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.rules.services.PreflightCommands;
import io.genericark.core.rules.services.UnprotectedServices;
import io.genericark.core.state.ClusterNode;
import java.util.TreeMap;

/**
 * Changes of the voter set, one voter at a time.
 *
 * <p>Any majority of one set shares a voter with any majority of the next set; for sets further apart this is not certain.
 * Therefore the next change is accepted only after a majority of the new set has confirmed the last one, and a voter
 * confirms only after every promise that it gave under an earlier set has run out (docs/internals/adr/0002).
 *
 * <p>Otherwise a node could hold a lease from a majority of an old set, while a majority of the new set, with no voter in common, declares
 * it lost.
 */
public final class VoterChanges {
    private VoterChanges() {}

    public static void add(ClusterTransaction tx, Command.AddVoter add) {
        if (tx.nodes.containsKey(add.node())) {
            throw RejectedException.because("{} is a voter already", add.node());
        }
        requireNoStore(tx);
        requireConfirmed(tx);
        tx.node(ClusterNode.configured(add.node(), add.role()));
        nextVersion(tx);
        tx.info(add.node(), MessageId.VOTER_ADDED, add.node(), tx.votersVersion);
    }

    public static void remove(ClusterTransaction tx, Command.RemoveVoter remove) {
        var node = Preconditions.knownNode(tx, remove.node());
        if (node.presence().mayAct()) {
            throw RejectedException.because("{} is still running; stop it first", remove.node());
        }
        UnprotectedServices.requireNone(tx, remove.node());
        Fences.requireNoneWaits(node);
        requireNoStore(tx);
        requireConfirmed(tx);
        tx.nodes.remove(remove.node());
        tx.kits = tx.kits.without(remove.node());
        PreflightCommands.forget(tx, remove.node());
        tx.nodes.replaceAll((id, n) -> n.withoutSuspicionsOf(remove.node()));
        tx.resources = tx.resources.mapped(r -> {
            var fewer = new TreeMap<>(r.priorities());
            fewer.remove(remove.node());
            return r.withPriorities(fewer);
        });
        nextVersion(tx);
        tx.info(remove.node(), MessageId.VOTER_REMOVED, remove.node(), tx.votersVersion);
    }

    public static void confirm(ClusterTransaction tx, Command.ConfirmVoters c) {
        Preconditions.currentNode(tx, c.node(), c.incarnation());
        if (c.version() != tx.votersVersion || !tx.votersConfirmed.add(c.node())) {
            throw RejectedException.stale("voters version {} is over or confirmed already", c.version());
        }
        tx.info(
                c.node(),
                MessageId.VOTERS_CONFIRMED,
                c.node(),
                c.version(),
                tx.votersConfirmed.size(),
                tx.nodes.size());
        TimingChanges.finish(tx);
    }

    /**
     * Rejects a change of the nodes while a store votes: the node that stays could not get the vote back from one that has been removed.
     */
    static void requireNoStore(ClusterTransaction tx) {
        if (tx.store != null) {
            throw RejectedException.because(
                    "the store {} is the third vote of exactly these two nodes, and while it votes neither can be removed."
                            + " Nothing was changed. Next: to replace a machine, start ark on the new one under the same"
                            + " name, with an empty state-dir; to remove a node, first: ark cluster store remove",
                    tx.store.place());
        }
    }

    static void requireConfirmed(ClusterTransaction tx) {
        if (!isConfirmed(tx)) {
            throw RejectedException.because(
                    "the last change of {}, version {}, is not yet confirmed by a majority; try again in a few"
                            + " seconds",
                    Message.of(tx.reconfiguration.isUnconfirmed() ? "timing" : "voters"),
                    tx.votersVersion);
        }
    }

    public static boolean isConfirmed(ClusterTransaction tx) {
        var confirmed = tx.votersConfirmed.size() + (StoreCommands.isConfirmed(tx) ? 1 : 0);
        return confirmed >= tx.majority() || !tx.keeps(Safeguard.VOTERS_CONFIRMED);
    }

    /** Begins the next version of the voter set. Acknowledgements of the last one no longer count for a node that has applied this. */
    static void nextVersion(ClusterTransaction tx) {
        tx.votersVersion++;
        tx.votersConfirmed.clear();
    }
}

package io.genericark.core.rules.membership;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.TimingChange;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Changes the cluster's timing while services run.
 *
 * <pre>
 * SetTiming                              proposed; every running node checks it
 * AnswerTiming with an objection         dropped, and the old timing stays
 * AnswerTiming of the last running node  applied, under a new version of the voter set
 * ConfirmVoters of a majority            finished
 * </pre>
 *
 * A lease is as long as the timing of the version that a majority has acknowledged. Until a majority has confirmed that its
 * promises under the last version have run out, promises cover both timings, and guards stay within both (docs/internals/adr/0012).
 *
 * <p>Otherwise a voter that has a shorter timing already could suspect a node whose lease still runs by the longer one, and two nodes would
 * act.
 */
public final class TimingChanges {
    private TimingChanges() {}

    public static void propose(ClusterTransaction tx, Command.SetTiming set) {
        var pending = tx.reconfiguration.timing();
        if (pending != null && pending.proposes(set.timing())) {
            throw RejectedException.stale(
                    "all running nodes are already checking {}", set.timing().words());
        }
        if (set.timing().equals(tx.timing)) {
            withdraw(tx, pending != null && pending.stage() == TimingChange.Stage.PROPOSED);
            return;
        }
        if (tx.store != null) {
            throw RejectedException.because(
                    "the timing cannot be changed while the store {} votes, because its lease depends on it",
                    tx.store.place());
        }
        VoterChanges.requireConfirmed(tx);
        tx.reconfiguration = tx.reconfiguration.withTiming(TimingChange.proposed(tx.timing, set.timing()));
        tx.info(tx.cluster, MessageId.TIMING_PROPOSED, set.timing().words());
    }

    private static void withdraw(ClusterTransaction tx, boolean isProposed) {
        if (!isProposed) {
            throw RejectedException.stale("the cluster already uses {}", tx.timing.words());
        }
        tx.reconfiguration = tx.reconfiguration.withTiming(null);
        tx.info(tx.cluster, MessageId.TIMING_WITHDRAWN, tx.timing.words());
    }

    public static void answer(ClusterTransaction tx, Command.AnswerTiming answer) {
        Preconditions.currentNode(tx, answer.node(), answer.incarnation());
        var pending = tx.reconfiguration.timing();
        if (pending == null
                || !pending.proposes(answer.timing())
                || pending.agreed().contains(answer.node())) {
            throw RejectedException.stale("{} is not asked about this timing", answer.node());
        }
        if (answer.objection().isEmpty()) {
            tx.reconfiguration = tx.reconfiguration.withTiming(pending.agreedBy(answer.node()));
        } else {
            tx.reconfiguration = tx.reconfiguration.withTiming(null);
            tx.warning(
                    tx.cluster,
                    MessageId.TIMING_REFUSED,
                    answer.node(),
                    answer.timing().words(),
                    Message.unstructured(answer.objection()));
        }
    }

    /** Applies the proposed timing as soon as no running node has to be waited for. */
    public static void settle(ClusterTransaction tx) {
        var pending = tx.reconfiguration.timing();
        if (pending == null
                || pending.stage() != TimingChange.Stage.PROPOSED
                || !VoterChanges.isConfirmed(tx)
                || !pending.agreed().containsAll(running(tx))) {
            return;
        }
        tx.timing = pending.to();
        if (tx.keeps(Safeguard.TIMING_HAS_A_VERSION)) {
            VoterChanges.nextVersion(tx);
        }
        tx.reconfiguration = tx.reconfiguration.withTiming(pending.applied());
        tx.info(tx.cluster, MessageId.TIMING_CHANGED, tx.timing.words(), tx.votersVersion);
        finish(tx);
    }

    private static Set<NodeId> running(ClusterTransaction tx) {
        return tx.nodes.values().stream()
                .filter(n -> n.presence().mayAct())
                .map(ClusterNode::id)
                .collect(Collectors.toSet());
    }

    /** Ends the change of timing once a majority has confirmed the version in which it was made. */
    static void finish(ClusterTransaction tx) {
        var pending = tx.reconfiguration.timing();
        if (pending != null && pending.stage() == TimingChange.Stage.UNCONFIRMED && VoterChanges.isConfirmed(tx)) {
            tx.reconfiguration = tx.reconfiguration.withTiming(null);
        }
    }
}

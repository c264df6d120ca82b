package io.genericark.core.node;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.SortedMaps;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The peers whose logs have committed other commands than this node's, as after a restore from an old copy, and the rule that keeps both
 * sides from acting.
 *
 * <p>Such a peer neither gets a vote nor gives one, so the history that has a majority of the voters continues. Both histories can have a
 * majority only if a voter exists twice, such as a store and its copy. Then a node starts nothing while the other one acts; if both act
 * already, the one whose history is not preferred releases everything.
 */
public record Divergence(SortedMap<NodeId, Peer> peers) {
    static final Divergence NONE = new Divergence(new TreeMap<>());

    public Divergence {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    }

    /**
     * One such peer.
     *
     * @param firstActedNanos since when it has reported a lease without a break; {@link Lease#NONE} when it holds none
     * @param lastActedNanos when it last reported one
     * @param hasPrevailed whether it has renewed its lease without this node. Then this node stays out, even when the peer falls silent
     */
    public record Peer(long firstActedNanos, long lastActedNanos, boolean hasPrevailed) {
        private static final Peer IDLE = new Peer(Lease.NONE, Lease.NONE, false);
    }

    /** True for a message of a peer whose history has diverged. What it acknowledges, refuses or reports is about another history. */
    public static boolean isFromDivergedPeer(NodeStep step, NodeEvent event) {
        var peers = step.divergence.peers();
        if (peers.isEmpty() || !step.keeps(Safeguard.DIVERGED_PEER_HAS_NO_VOTE)) {
            return false;
        }
        return (event instanceof NodeEvent.HeartbeatReceived heartbeat && peers.containsKey(heartbeat.from()))
                || (event instanceof NodeEvent.AckReceived ack && peers.containsKey(ack.from()))
                || (event instanceof NodeEvent.NackReceived nack && peers.containsKey(nack.from()))
                || (event instanceof NodeEvent.LastWillReceived will && peers.containsKey(will.from()));
    }

    public static void agrees(NodeStep step, NodeId peer) {
        step.divergence = new Divergence(SortedMaps.without(step.divergence.peers(), peer));
    }

    public static void diverges(NodeStep step, NodeEvent.HistoryDiverges e) {
        var yields = e.acts()
                && (step.activity == Activity.UNPROTECTED || (step.activity == Activity.HOLDING && e.isPreferred()));
        if (yields && step.keeps(Safeguard.ONE_HISTORY_ACTS)) {
            step.releaseAll(Severity.ERROR, e.peer() + " acts by another history of this cluster");
        }
        var before = step.divergence.peers().getOrDefault(e.peer(), Peer.IDLE);
        var next = e.acts() ? acting(step, before) : new Peer(Lease.NONE, Lease.NONE, before.hasPrevailed());
        step.divergence = new Divergence(SortedMaps.with(step.divergence.peers(), e.peer(), next));
    }

    private static Peer acting(NodeStep step, Peer before) {
        var first = mayAct(step, before) ? before.firstActedNanos() : step.now;
        var hasRenewed = step.now - first > longestLeaseNanos(step) && step.activity != Activity.HOLDING;
        return new Peer(first, step.now, before.hasPrevailed() || hasRenewed);
    }

    /** True when this node must not begin to act, although it has a lease. */
    public static boolean holdsBack(NodeStep step) {
        return step.keeps(Safeguard.ONE_HISTORY_ACTS)
                && step.divergence.peers().values().stream()
                        .anyMatch(peer -> peer.hasPrevailed() || mayAct(step, peer));
    }

    private static boolean mayAct(NodeStep step, Peer peer) {
        return peer.lastActedNanos() != Lease.NONE && step.now - peer.lastActedNanos() <= longestLeaseNanos(step);
    }

    private static long longestLeaseNanos(NodeStep step) {
        var store = step.cluster.store();
        return Math.max(
                step.timing.promiseNanos(), store == null ? 0 : store.timing().promiseNanos(step.timing));
    }
}

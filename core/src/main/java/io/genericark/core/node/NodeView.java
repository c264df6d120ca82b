package io.genericark.core.node;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.PersistentMap;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.kit.KitReport;
import io.genericark.core.placement.Countdown;
import io.genericark.core.placement.ReleaseProgress;
import io.genericark.core.state.ClusterState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one node knows, as an immutable value. All times are in nanoseconds of the node's own boot-time clock.
 *
 * @param timing used only until the cluster's own timing is known
 * @param cluster the newest state that this node has applied
 * @param releaseNumber the number of the latest {@link Effect.Release}
 * @param releaseNanos when that was last requested
 * @param aloneSinceNanos for how long a node that should stop has had neither resources nor a lease
 * @param left what that release could not release, with the reason; empty when nothing is left, and while that is unknown
 * @param divergence the peers that have committed other commands than this node
 * @param health what this node and its peers last reported about their logs
 * @param restoredWith the parameters that each resource was last restored with
 * @param votersSinceNanos when this node applied the current version of the voter set
 * @param kits the kits of this node; null until its kit-host has reported them
 * @param pauses the pauses of hierarchies that wait for a retry, by their first member
 * @param releases when the time declared for each release of a lost owner is over; hierarchies that were split may share an
 *     epoch
 * @param countdowns when each decision that waits is due
 * @param preparations the planned moves in which this node has a part, by the first member of their hierarchy
 * @param asked when each request was last sent, to pace repetition
 * @param unprotected what runs here without a lease
 * @param interruptions the outages of resources that the log does not show yet
 * @param wish whether the operator wants this node to stop
 * @param quorumLoss as configured on this node
 * @param safeguards all of them, except in mutation tests
 */
public record NodeView(
        NodeId self,
        long incarnation,
        Timing timing,
        ClusterState cluster,
        Activity activity,
        String activityReason,
        long releaseNumber,
        long releaseNanos,
        OptionalLong aloneSinceNanos,
        SortedMap<Tag, String> left,
        Lease lease,
        StoreState store,
        Divergence divergence,
        SortedMap<NodeId, PeerState> peers,
        SortedMap<NodeId, HealthReport> health,
        SortedMap<Tag, LocalResource> locals,
        SortedMap<Tag, SortedMap<String, String>> restoredWith,
        ActionIndex actions,
        ReconcileQueue queue,
        long lastActionId,
        long votersSinceNanos,
        @Nullable KitReport kits,
        SortedMap<Tag, RetryPause> pauses,
        SortedMap<ReleaseProgress.Awaited, Long> releases,
        SortedMap<Countdown, Long> countdowns,
        SortedMap<Tag, Preparation> preparations,
        Timetable<String> asked,
        UnprotectedState unprotected,
        SignsOfLife signsOfLife,
        SortedMap<Tag, Interruption> interruptions,
        Wish wish,
        QuorumLoss quorumLoss,
        Set<Safeguard> safeguards) {
    public NodeView {
        left = Collections.unmodifiableSortedMap(new TreeMap<>(left));
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        health = Collections.unmodifiableSortedMap(new TreeMap<>(health));
        locals = PersistentMap.copyOf(locals);
        restoredWith = PersistentMap.copyOf(restoredWith);
        interruptions = PersistentMap.copyOf(interruptions);
        pauses = Collections.unmodifiableSortedMap(new TreeMap<>(pauses));
        releases = Collections.unmodifiableSortedMap(new TreeMap<>(releases));
        countdowns = Collections.unmodifiableSortedMap(new TreeMap<>(countdowns));
        preparations = Collections.unmodifiableSortedMap(new TreeMap<>(preparations));
        safeguards = Set.copyOf(safeguards);
    }

    /** What the operator wants of the node process. */
    public enum Wish {
        RUN,
        STOP
    }

    /** A node that has just started: it first releases what an earlier incarnation may have left. */
    public static StepResult started(
            NodeId self, long incarnation, Timing timing, QuorumLoss quorumLoss, Set<Safeguard> safeguards, long now) {
        var turn = new NodeStep(first(self, incarnation, timing, quorumLoss, safeguards, now), now);
        turn.releaseAll(Severity.INFO, Message.of(MessageId.NODE_STARTING, self));
        return turn.end(now);
    }

    /**
     * The view of a node that starts after a stop that left services running: they go on, and this node takes them over.
     *
     * @param index of {@link Effect.LeaveRunning}
     */
    public static StepResult returned(
            NodeId self,
            long incarnation,
            Timing timing,
            QuorumLoss quorumLoss,
            Set<Safeguard> safeguards,
            long index,
            long now) {
        var turn = new NodeStep(first(self, incarnation, timing, quorumLoss, safeguards, now), now);
        turn.activity = Activity.UNPROTECTED;
        turn.unprotected = new UnprotectedState(index, now);
        turn.note(Severity.INFO, MessageId.ADOPTING_SERVICES, self);
        turn.emit(new Effect.LeaveRunning(index));
        return turn.end(now);
    }

    private static NodeView first(
            NodeId self, long incarnation, Timing timing, QuorumLoss quorumLoss, Set<Safeguard> safeguards, long now) {
        return new NodeView(
                self,
                incarnation,
                timing,
                ClusterState.EMPTY,
                Activity.EMPTY_HANDED,
                "",
                0,
                now,
                OptionalLong.empty(),
                new TreeMap<>(),
                Lease.none(now),
                StoreState.unknown(incarnation),
                Divergence.NONE,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                ActionIndex.EMPTY,
                ReconcileQueue.EMPTY,
                0,
                now,
                null,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                Timetable.<String>empty(),
                UnprotectedState.NOTHING,
                SignsOfLife.none(now),
                new TreeMap<>(),
                Wish.RUN,
                quorumLoss,
                safeguards);
    }

    /** True when this incarnation has joined and has neither left nor been lost, as far as this node has applied the log. */
    public boolean isCurrent() {
        return cluster.isCurrent(self, incarnation);
    }

    /** The peers that this node hears, but that do not hear it. They give it no vote. */
    public List<NodeId> oneWayPeers(long now) {
        var lease = cluster.timing().leaseNanos();
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue().heardWithin(lease, now)
                        && peer.getValue().hearing() == Reachability.HEARS_YOU_NOT
                        && !peer.getValue().answeredWithin(lease, now))
                .map(Map.Entry::getKey)
                .toList();
    }

    public LocalResource local(Tag tag) {
        return locals.getOrDefault(tag, LocalResource.OUT);
    }
}

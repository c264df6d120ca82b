package io.genericark.core.rules.data;

import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Phase;
import io.genericark.core.replication.Acknowledgers;
import io.genericark.core.replication.Position;
import io.genericark.core.replication.PrimaryReport;
import io.genericark.core.replication.Replication;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.replication.Standby;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides which standbys a running primary waits for, and applies its reports and the requests to replace a copy. It keeps the promise of
 * {@link Replication} true: the log always knows on which nodes every acknowledged write is.
 *
 * <p>A weaker promise is logged in the same step in which the primary is told of it, and a stronger one only once the primary has reported
 * a floor that covers the earlier writes. A report counts only for the version that its check began with. Otherwise an election could trust
 * a standby that the primary had stopped waiting for, and lose acknowledged writes.
 */
public final class ReplicationCommands {
    private ReplicationCommands() {}

    public static void set(ClusterTransaction tx, Command.SetReplication c) {
        var others = new TreeSet<>(
                Preconditions.knownResource(tx, c.tag()).priorities().keySet());
        var before = tx.replicationOf(c.tag());
        var after =
                (c.policy().mode() == ReplicationPolicy.Mode.OFF ? Replication.NONE : before).withPolicy(c.policy());
        var owner = tx.state().placementOf(c.tag()).owner();
        if (!after.isOn()
                && before.isIdentified()
                && !Set.of(Objects.requireNonNull(before.primary())).containsAll(others)) {
            throw RejectedException.because(
                    "without replication, {} could start on an old copy. First unextend it from all nodes but {}: ark resource unextend {} NODE",
                    c.tag(),
                    before.primary(),
                    c.tag());
        }
        if (after.isOn() && !before.isOn()) {
            tx.data = tx.data.without(c.tag());
            if (owner != null) { // a database that runs is taken over as it is
                others.remove(owner);
                var expected = new PrimaryReport(Position.EMPTY, "", c.policy().among(others), new TreeMap<>());
                after = after.withNewPrimary(owner, tx.epoch, tx.index, null, expected);
            }
        }
        tx.replication(c.tag(), after);
        DataMarks.forgetIfUnused(tx, c.tag());
        tx.info(c.tag(), MessageId.REPLICATION_POLICY_SET, c.tag());
    }

    public static void report(ClusterTransaction tx, Command.ReportReplication c) {
        Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        var before = tx.replicationOf(c.tag());
        if (!c.node().equals(before.primary())
                || (before.version() != c.version() && tx.keeps(Safeguard.PRIMARY_REPORT_NAMES_VERSION))) {
            throw RejectedException.stale("the data of {} has changed since {} checked it", c.tag(), c.node());
        }
        tx.epoch = Math.max(tx.epoch, c.report().position().epoch()); // a running database may bring higher terms
        var kept = c.report().acknowledgers().or(before.acknowledgers());
        var floor = c.floor();
        var isProven = floor != null || !tx.keeps(Safeguard.STRONGER_PROMISE_RAISES_FLOOR);
        var after = before.withGuarantee(
                floor == null ? before.floor() : floor,
                isProven ? kept : before.witnesses().or(kept));
        var waits = before.awaitsFirstCommit() && !c.report().canCommit();
        tx.replication(
                c.tag(), after.reported(c.report(), tx.index, tx.atMillis).withAwaitsFirstCommit(waits));
        c.report()
                .standbys()
                .forEach((node, now) ->
                        announceLink(tx, c.tag(), node, before.report().standby(node), now));
        if (before.awaitsFirstCommit() && !waits) {
            tx.info(c.tag(), MessageId.PRIMARY_CAN_COMMIT, c.tag(), c.node());
        }
    }

    /**
     * Forgets the lag of the standbys. Nothing checks a primary that was left running, so its last report no longer limits what an
     * asynchronous standby lacks. No report will show its first commit, either.
     */
    public static void unchecked(ClusterTransaction tx, Hierarchy hierarchy) {
        for (var tag : hierarchy.members()) {
            var replication = tx.replicationOf(tag);
            if (replication.policy().mode() == ReplicationPolicy.Mode.ASYNCHRONOUS) {
                tx.replication(
                        tag, replication.reported(replication.report().withUnknownStandbys(), tx.index, tx.atMillis));
            }
            if (replication.awaitsFirstCommit()) {
                tx.replication(tag, tx.replicationOf(tag).withAwaitsFirstCommit(false));
            }
        }
    }

    private static void announceLink(ClusterTransaction tx, Tag tag, NodeId node, Standby before, Standby now) {
        var was = before.link();
        if (now.link() == Standby.Link.DISCONNECTED && was != Standby.Link.DISCONNECTED) {
            tx.warning(tag, MessageId.COPY_NOT_FOLLOWING, tag, node);
        } else if (now.isConnected() && !before.isConnected()) {
            tx.info(tag, MessageId.COPY_FOLLOWING, tag, node);
        }
        if (now.stalled() && !before.stalled()) {
            tx.warning(tag, MessageId.COPY_STOPPED_REPLAYING, tag, node);
        }
    }

    public static void rebuild(ClusterTransaction tx, Command.RebuildCopy c) {
        var resource = Preconditions.knownResource(tx, c.tag());
        var replication = tx.replicationOf(c.tag());
        var state = tx.state();
        var owner = state.placementOf(c.tag()).owner();
        if (!replication.isOn()) {
            throw RejectedException.because(
                    "{} has no replication policy, so the cluster cannot replace a copy. Next: ark data", c.tag());
        }
        if (!resource.priorities().containsKey(c.node())) {
            throw RejectedException.because("{} is not extended to {}", c.tag(), c.node());
        }
        if (owner == null || !state.statusOf(c.tag(), owner).state().inService()) {
            throw RejectedException.because(
                    "{} is not in service, so there is no primary to copy. Next: ark why {}", c.tag(), c.tag());
        }
        if (c.node().equals(owner)) {
            throw RejectedException.because(
                    "{} is the primary of {}. To replace its copy, first: ark switchover {} --to NODE",
                    owner,
                    c.tag(),
                    c.tag());
        }
        if (replication.rebuilds().containsKey(c.node())) {
            throw RejectedException.stale("the copy of {} on {} is being replaced already", c.tag(), c.node());
        }
        tx.replication(c.tag(), replication.withRebuilds(SortedMaps.with(replication.rebuilds(), c.node(), tx.index)));
        tx.info(c.tag(), MessageId.REBUILDING_COPY, c.tag(), c.node(), owner);
    }

    public static void rebuilt(ClusterTransaction tx, Command.CopyRebuilt c) {
        var replication = tx.replicationOf(c.tag());
        if (!Objects.equals(replication.rebuilds().get(c.node()), c.request())) {
            throw RejectedException.stale("{} has already reported this about {}", c.node(), c.tag());
        }
        tx.replication(c.tag(), replication.withRebuilds(SortedMaps.without(replication.rebuilds(), c.node())));
        tx.info(c.tag(), MessageId.COPY_REBUILT, c.tag(), c.node());
    }

    /** Tells each primary to wait for the standbys that follow it. The same step weakens the promise, if that takes it. */
    public static void settle(ClusterTransaction tx) {
        for (var entry : tx.replication.entrySet()) {
            var tag = entry.getKey();
            var before = entry.getValue();
            var primary = before.primary();
            if (primary == null || !before.isReported() || !isLeading(tx, tag, primary)) {
                continue;
            }
            var next = acknowledgers(tx, tag, before);
            if (!next.equals(before.acknowledgers())) {
                var witnesses = tx.keeps(Safeguard.WEAKER_PROMISE_IS_LOGGED_FIRST)
                        ? before.witnesses().or(next)
                        : before.witnesses();
                tx.replication(tag, before.withAcknowledgers(next, tx.index).withGuarantee(before.floor(), witnesses));
                if (next.count() == 0 && before.policy().mode() == ReplicationPolicy.Mode.SYNCHRONOUS) {
                    tx.warning(tag, MessageId.PRIMARY_WRITES_ALONE, tag, primary);
                } else if (next.areTooFew() && !before.acknowledgers().areTooFew()) {
                    tx.error(tag, MessageId.TOO_FEW_REPLICAS, tag, tag);
                }
            }
        }
    }

    /**
     * Whether the primary is in service on a current node. A primary that is stopping, or whose node is in doubt, keeps its promise: a
     * weaker one could only prevent a failover.
     */
    private static boolean isLeading(ClusterTransaction tx, Tag tag, NodeId primary) {
        var placement = tx.state().placementOf(tag);
        return placement.phase() == Phase.PLACED
                && tx.state().isCurrent(primary, placement.incarnation())
                && tx.state().statusOf(tag, primary).state().inService();
    }

    /**
     * The standbys that the primary should wait for. Those that may take over are preferred: one that is ahead and may not would block a
     * failover.
     */
    private static Acknowledgers acknowledgers(ClusterTransaction tx, Tag tag, Replication replication) {
        var nodes = Preconditions.knownResource(tx, tag).priorities().keySet();
        var following = tx.nodes.values().stream()
                .filter(node -> nodes.contains(node.id()) && node.presence() == MembershipState.JOINED)
                .filter(node -> canAcknowledge(replication, node.id()))
                .toList();
        var online = following.stream()
                .filter(node -> node.mode() == NodeMode.ONLINE)
                .toList();
        var able = online.stream().filter(node -> isAllowed(tx, tag, node.id())).toList();
        var copies = replication.policy().copies();
        var chosen = able.size() >= copies ? able : online.size() >= copies ? online : following;
        return replication
                .policy()
                .among(chosen.stream().map(ClusterNode::id).collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Whether the definition lets the whole hierarchy fail over to the node. */
    private static boolean isAllowed(ClusterTransaction tx, Tag tag, NodeId node) {
        var state = tx.state();
        var hierarchy = Hierarchies.of(state, tag);
        return FailoverLimits.obstacle(state, hierarchy, node) == null
                && hierarchy.members().stream()
                        .allMatch(member -> Preconditions.knownResource(tx, member)
                                .priorities()
                                .containsKey(node));
    }

    private static boolean canAcknowledge(Replication replication, NodeId node) {
        return !replication.rebuilds().containsKey(node)
                && replication.restartOf(node) == 0
                && switch (replication.report().standby(node).link()) {
                    case FOLLOWING, CONNECTING -> true;
                    case CATCHING_UP -> replication.acknowledgers().nodes().contains(node);
                    case DISCONNECTED -> false;
                };
    }
}

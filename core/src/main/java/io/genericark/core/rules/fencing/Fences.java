package io.genericark.core.rules.fencing;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Fence;
import io.genericark.core.state.Fencing;
import io.genericark.core.state.FencingCheck;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.UnreleasedResource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Shuts lost nodes down, and in mode {@link FencingMode#BEFORE} keeps what they had from starting elsewhere until they are confirmed off.
 *
 * <pre>
 * the owner of a hierarchy is lost   it has a {@link Fence}; with BEFORE the hierarchy waits ({@link UnreleasedResource.Until#OFF})
 * BeginFencing                       an attempt runs; the lost node does not join meanwhile
 * EndFencing, unknown                the next attempt follows, by another node if there is one
 * EndFencing, off                    over: the hierarchy is placed
 * the lost node has joined again     over, too: nothing of its earlier incarnation runs
 * ConfirmLost by an operator         over, too
 * </pre>
 *
 * An attempt begins only while there is a {@link FencingNeed}. * A node acts only under its lease. So an attempt has ended when the node that made it is lost, has left, or was started again.
 *
 * <p>At most one attempt runs for a lost node, and the node does not join while that attempt may still take effect. Otherwise a late
 * power-off would hit the next incarnation, which may own services by then. Only a confirmed power-off, a new incarnation or an operator
 * ends the wait; a failed attempt never does.
 */
public final class Fences {

    /** The reason that is reported when the kit's success confirms nothing. */
    public static final Message STILL_HEARD =
            Message.of("the kit reports that it is off, but its heartbeats still arrive");

    private static final int SILENT_HEARTBEATS = 4;

    private Fences() {}

    /**
     * How long a node must have been silent before a kit's report that it is off counts. If it is still heard twice as long after the report,
     * the report is wrong.
     */
    public static long silenceNanos(Timing timing) {
        return SILENT_HEARTBEATS * timing.heartbeatNanos();
    }

    // ---- queries --------------------------------------------------------------------------------------------------

    /** The node whose turn it is to shut this lost node down; null when no node can. Prefers nodes whose check found no problem. */
    public static @Nullable NodeId fencingNode(ClusterState state, NodeId lost) {
        var fencing = state.fencing();
        var fence = fencing == null ? null : fencing.fences().get(lost);
        if (fencing == null || fence == null) {
            return null;
        }
        var able = state.nodes().values().stream()
                .filter(n -> !n.id().equals(lost) && mayFence(n))
                .sorted(Comparator.comparingInt((ClusterNode n) -> problems(fencing, n))
                        .thenComparing(ClusterNode::id))
                .map(ClusterNode::id)
                .toList();
        return able.isEmpty() ? null : able.get((int) (fence.attempts() % able.size()));
    }

    /** Whether an attempt to shut this node down may begin, as far as the state knows. */
    public static boolean isDue(ClusterState state, NodeId lost, Predicate<Safeguard> keeps) {
        return (!FencedNodes.hasWrongTarget(state, lost) || !keeps.test(Safeguard.FENCE_ONLY_RIGHT_TARGET))
                && (FencingNeed.of(state, lost) != FencingNeed.NONE || !keeps.test(Safeguard.FENCE_ONLY_FOR_TAKEOVER));
    }

    /** Whether a node can shut others down. */
    public static boolean mayFence(ClusterNode node) {
        return node.presence() == MembershipState.JOINED
                && node.role() == NodeRole.VOTER
                && node.suspectedBy().isEmpty();
    }

    private static int problems(Fencing fencing, ClusterNode node) {
        var check = fencing.check(node);
        return check == null || check.problems().isEmpty() ? 0 : 1;
    }

    /**
     * Whether an attempt to shut the node down may still take effect, so that it must not join. If the node that makes the attempt does not
     * answer the others any more, this one may be needed for quorum, and does not wait.
     */
    public static boolean isBeingShutDown(ClusterState state, NodeId id) {
        var fence = state.fencing() == null ? null : state.fencing().fences().get(id);
        var attempt = fence == null ? null : fence.attempt();
        var by = attempt == null ? null : state.nodes().get(attempt.by());
        var store = state.store();
        return attempt != null
                && by != null
                && by.isCurrent(attempt.incarnation())
                && by.suspectedBy().isEmpty()
                && (store == null || !store.isHeldBy(id));
    }

    /** The lost node that has to be confirmed off before the hierarchy is started; null when it waits for none. */
    public static @Nullable ClusterNode awaited(ClusterState state, Hierarchy hierarchy) {
        return state.nodes().values().stream()
                .filter(n -> hierarchy.members().stream().anyMatch(tag -> isAwaited(n, tag)))
                .findFirst()
                .orElse(null);
    }

    /** True when a hierarchy starts on no other node before this one is confirmed off. */
    public static boolean isAwaited(ClusterState state, NodeId id) {
        var node = state.nodes().get(id);
        return node != null && !awaited(node).isEmpty();
    }

    private static boolean isAwaited(ClusterNode node, Tag tag) {
        var leftover = node.leftovers().get(tag);
        return leftover != null && leftover.until() == UnreleasedResource.Until.OFF;
    }

    private static List<Tag> awaited(ClusterNode node) {
        return node.leftovers().keySet().stream()
                .filter(tag -> isAwaited(node, tag))
                .toList();
    }

    // ---- commands -------------------------------------------------------------------------------------------------

    public static void set(ClusterTransaction tx, Command.SetFencing set) {
        var settings = set.settings();
        var before = tx.fencing;
        if (settings == null
                ? before == null
                : before != null && before.settings().equals(settings)) {
            throw RejectedException.stale(
                    "fencing is already {}", Message.of(settings == null ? "off" : "set to this"));
        }
        if (settings == null || settings.mode() != FencingMode.BEFORE) {
            tx.nodes.values().forEach(Fences::requireNoneWaits);
        }
        if (settings == null) {
            Objects.requireNonNull(before).fences().forEach(Fences::requireNoAttempt);
            tx.fencing = null;
            tx.warning(tx.cluster, MessageId.FENCING_OFF);
            return;
        }
        settings.nodeParameters().keySet().forEach(node -> Preconditions.knownNode(tx, node));
        tx.fencing = before == null
                ? new Fencing(settings, new TreeMap<>(), new TreeMap<>(), new TreeMap<>())
                : before.with(settings);
        if (before != null && tx.has(Feature.FENCE_ON_DEMAND)) {
            keepWrongTargets(tx, before, settings);
        }
        tx.info(
                tx.cluster,
                settings.mode() == FencingMode.BEFORE
                        ? MessageId.FENCING_BEFORE_TAKEOVER
                        : MessageId.FENCING_AFTER_TAKEOVER,
                settings.kit());
    }

    /**
     * Keeps the findings of a wrong target across new settings. A node that does not run cannot check again. What it has found stands until
     * its own parameters change.
     */
    private static void keepWrongTargets(ClusterTransaction tx, Fencing before, FencingSettings settings) {
        before.checks().forEach((id, check) -> {
            var node = tx.nodes.get(id);
            if (node != null
                    && !node.presence().mayAct()
                    && FencedNodes.hasWrongTarget(tx.before, id)
                    && before.settings().kit().equals(settings.kit())
                    && before.settings().parametersFor(id).equals(settings.parametersFor(id))) {
                tx.fencing = Objects.requireNonNull(tx.fencing).with(id, check);
            }
        });
    }

    private static void requireNoAttempt(NodeId node, Fence fence) {
        if (fence.attempt() != null) {
            throw RejectedException.because(
                    "{} is being shut down by {}. Next: try again when that has ended; ark status shows it",
                    node,
                    fence.attempt().by());
        }
    }

    /** Rejects the command while a hierarchy waits for this node to be off. It would otherwise be started, or wait for ever. */
    public static void requireNoneWaits(ClusterNode node) {
        var waiting = awaited(node);
        if (!waiting.isEmpty()) {
            throw RejectedException.because(
                    "{} waits until {} is confirmed off. Next: make sure that it is off, then: ark node confirm-lost {}",
                    waiting.getFirst(),
                    node.id(),
                    node.id());
        }
    }

    public static void report(ClusterTransaction tx, Command.ReportFencing c) {
        Preconditions.currentNode(tx, c.node(), c.incarnation());
        var check = new FencingCheck(c.incarnation(), c.problems());
        if (tx.fencing == null || check.equals(tx.fencing.checks().get(c.node()))) {
            throw RejectedException.stale("{} has already reported this about fencing", c.node());
        }
        var before = tx.fencing.checks().get(c.node());
        tx.fencing = tx.fencing.with(c.node(), check);
        for (var problem : c.problems()) {
            if (problem.severity() != Severity.INFO
                    && (before == null || before.problems().stream().noneMatch(problem::isAbout))) {
                tx.warning(c.node(), MessageId.FENCING_NEEDS_ATTENTION, c.node(), problem.message());
            }
        }
    }

    public static void begin(ClusterTransaction tx, Command.BeginFencing c) {
        Preconditions.currentNode(tx, c.by(), c.byIncarnation());
        var fence = tx.fencing == null ? null : tx.fencing.fences().get(c.node());
        if (tx.fencing == null
                || fence == null
                || fence.incarnation() != c.incarnation()
                || fence.attempt() != null
                || fence.attempts() + 1 != c.number()) {
            throw RejectedException.stale("it is not the time for attempt {} to shut {} down", c.number(), c.node());
        }
        if (tx.has(Feature.FENCE_ON_DEMAND) && !isDue(tx.before, c.node(), tx::keeps)) {
            throw RejectedException.stale("{} is not to be shut down any more", c.node());
        }
        tx.fencing = tx.fencing.with(c.node(), fence.begun(new Fence.Attempt(c.by(), c.byIncarnation())));
        if (c.number() == 1) {
            tx.warning(
                    c.node(),
                    MessageId.FENCING_BEGUN,
                    c.by(),
                    c.node(),
                    tx.fencing.settings().kit());
        }
    }

    public static void end(ClusterTransaction tx, Command.EndFencing c) {
        var fence = tx.fencing == null ? null : tx.fencing.fences().get(c.node());
        var isOfThisLoss = fence != null && fence.incarnation() == c.incarnation();
        if (tx.fencing == null || fence == null || !isOfThisLoss) {
            throw RejectedException.stale(
                    "incarnation {} of {} need not be shut down any more", c.incarnation(), c.node());
        }
        var attempt = fence.attempt();
        var isRunning = attempt != null && attempt.isBy(c.by(), c.byIncarnation()) && fence.attempts() == c.number();
        if (!isRunning && c.outcome() != Fence.Outcome.OFF) {
            throw RejectedException.stale("attempt {} to shut {} down is over", c.number(), c.node());
        }
        if (isRunning) {
            tx.fencing = tx.fencing.with(c.node(), fence.ended(c.by(), c.reason()));
        }
        if (fence.state() == Fence.State.CONFIRMED) {
            return;
        }
        if (c.outcome() == Fence.Outcome.OFF) {
            if (tx.has(Feature.FENCE_ON_DEMAND)) {
                tx.fencing = tx.fencing.poweredOff(c.node(), c.by());
            }
            FencedNodes.markOff(tx, c.node());
            tx.warning(c.node(), MessageId.FENCING_SUCCEEDED, c.by(), c.node());
        } else if (!c.reason().equals(fence.problems().get(c.by()))) {
            tx.error(c.node(), MessageId.FENCING_FAILED, c.by(), c.node(), Message.unstructured(c.reason()));
        }
    }

    // ---- what follows from other commands -------------------------------------------------------------------------

    /** Ends fences of nodes that are back, and attempts of nodes that are gone. */
    public static void settle(ClusterTransaction tx) {
        if (tx.fencing == null) {
            return;
        }
        for (var id : tx.fencing.poweredOffBy().keySet()) {
            var node = tx.nodes.get(id);
            if (node == null || node.presence() != MembershipState.LOST) {
                tx.fencing = tx.fencing.poweredOn(id);
            }
        }
        for (var entry : tx.fencing.fences().entrySet()) {
            var fence = entry.getValue();
            var node = tx.nodes.get(entry.getKey());
            var attempt = fence.attempt();
            if (node == null || node.presence() != MembershipState.LOST || node.incarnation() != fence.incarnation()) {
                tx.fencing = tx.fencing.without(entry.getKey());
            } else if (attempt != null && !isCurrent(tx, attempt)) {
                tx.fencing = tx.fencing.with(entry.getKey(), fence.ended());
            } else if (attempt == null && fence.state() == Fence.State.CONFIRMED) {
                tx.fencing = tx.fencing.without(entry.getKey());
            }
        }
    }

    private static boolean isCurrent(ClusterTransaction tx, Fence.Attempt attempt) {
        var by = tx.nodes.get(attempt.by());
        return by != null && by.isCurrent(attempt.incarnation());
    }

    /** Called when the owner of the hierarchy is gone. If it was lost, it has to be shut down, and the next owner may have to wait for that. */
    public static void await(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner, long incarnation) {
        var node = tx.nodes.get(owner);
        if (tx.fencing == null
                || node == null
                || node.presence() != MembershipState.LOST
                || node.incarnation() != incarnation
                || tx.surelyOff.contains(owner)) {
            return;
        }
        var fence = tx.fencing.fences().getOrDefault(owner, Fence.of(incarnation, tx.atMillis));
        tx.fencing = tx.fencing.with(
                owner, tx.has(Feature.FENCE_ON_DEMAND) ? fence.plusResources(hierarchy.members()) : fence);
        if (tx.fencing.settings().mode() == FencingMode.BEFORE && tx.keeps(Safeguard.TAKEOVER_AFTER_FENCING)) {
            var left = new TreeMap<>(node.leftovers());
            var off = new UnreleasedResource(owner + " is lost", UnreleasedResource.Until.OFF);
            hierarchy.members().forEach(tag -> left.merge(tag, off, (known, now) -> known.mayRun() ? known : now));
            tx.node(node.withLeftovers(left));
        }
    }

    public static boolean isNeeded(ClusterTransaction tx, NodeId node) {
        var fence = tx.fencing == null ? null : tx.fencing.fences().get(node);
        return fence != null && fence.state() == Fence.State.NEEDED;
    }

    /** Rejects the join of a node that is being shut down: the attempt could still hit its next incarnation. */
    public static void requireNoAttempt(ClusterTransaction tx, NodeId joining) {
        if (isBeingShutDown(tx.state(), joining)) {
            throw RejectedException.because("{} is being shut down, and joins after that", joining);
        }
    }

    /** Rejects the leave of a node that is shutting another one down: after it has left, its kit could still be running. */
    public static void requireIdle(ClusterTransaction tx, NodeId leaving, long incarnation) {
        if (tx.fencing != null
                && tx.fencing.fences().values().stream()
                        .anyMatch(fence -> isBy(fence.attempt(), leaving, incarnation))) {
            throw RejectedException.because("{} still shuts another node down", leaving);
        }
    }

    private static boolean isBy(Fence.@Nullable Attempt attempt, NodeId node, long incarnation) {
        return attempt != null && attempt.isBy(node, incarnation);
    }
}

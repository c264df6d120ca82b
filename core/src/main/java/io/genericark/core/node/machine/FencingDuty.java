package io.genericark.core.node.machine;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.node.Activity;
import io.genericark.core.node.Effect;
import io.genericark.core.node.FencingOrder;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.NodeView;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.rules.fencing.FencingNeed;
import io.genericark.core.state.Fence;
import io.genericark.core.state.MembershipState;
import java.util.ArrayList;
import java.util.List;

/**
 * Shuts lost nodes down when it is this node's turn; see {@link Fences}. An attempt begins only after the log says so, and only while this
 * node holds a lease. Its result is reported until the log shows it. A node whose heartbeats arrive is not off, whatever the kit says.
 */
final class FencingDuty {
    /** The number of retry intervals that a node waits before it tries once more. */
    private static final int PAUSE_RETRIES = 10;

    /** How long a node that has regained its lease waits before it fences: the other nodes are probably about to return, too. */
    private static final long GRACE_NANOS = 10_000_000_000L;

    private static final String WITHOUT_LEASE = "without-lease";

    private FencingDuty() {}

    static void pass(NodeStep step) {
        if (step.activity != Activity.HOLDING && step.cluster.fencing() != null) {
            step.remember(WITHOUT_LEASE);
        }
        if (step.activity == Activity.LETTING_GO) {
            return; // the kit-host is being ended; until then nothing is known about its attempts
        }
        var orders = orders(step);
        if (!orders.isEmpty() ? step.maybeBeginAttempt("fencing " + orders) : hadAttempt(step)) {
            step.emit(new Effect.Fence(orders));
        }
        if (mayAct(step) && !step.lease.isFrozen() && !step.isRecent(WITHOUT_LEASE, GRACE_NANOS)) {
            begin(step);
        }
    }

    private static boolean mayAct(NodeStep step) {
        var self = step.cluster.nodes().get(step.self);
        return step.activity == Activity.HOLDING
                && step.wish == NodeView.Wish.RUN
                && self != null
                && self.presence() == MembershipState.JOINED;
    }

    /** The attempts of this node that have not ended. */
    private static List<FencingOrder> orders(NodeStep step) {
        var fencing = step.cluster.fencing();
        var orders = new ArrayList<FencingOrder>();
        if (fencing != null) {
            fencing.fences().forEach((node, fence) -> {
                if (isOwn(step, fence)) {
                    orders.add(new FencingOrder(
                            mayAct(step) && fence.state() == Fence.State.NEEDED
                                    ? FencingOrder.Wish.ACT
                                    : FencingOrder.Wish.CANCEL,
                            node,
                            fence.incarnation(),
                            fence.attempts(),
                            fencing.settings().kit(),
                            fencing.settings().parametersFor(node),
                            fencing.settings().timeoutMillis()));
                }
            });
        }
        return orders;
    }

    private static boolean hadAttempt(NodeStep step) {
        var before = step.before.cluster().fencing();
        return before != null && before.fences().values().stream().anyMatch(fence -> isOwn(step, fence));
    }

    private static boolean isOwn(NodeStep step, Fence fence) {
        var attempt = fence.attempt();
        return attempt != null && attempt.isBy(step.self, step.incarnation);
    }

    private static void begin(NodeStep step) {
        var fencing = step.cluster.fencing();
        if (fencing == null) {
            return;
        }
        fencing.fences().forEach((node, fence) -> {
            if (fence.attempt() == null
                    && step.self.equals(Fences.fencingNode(step.cluster, node))
                    && isDue(step, node)) {
                proposeAttempt(step, node, fence);
            }
        });
    }

    /** Proposes the next attempt. A node whose last attempt has failed pauses first. */
    private static void proposeAttempt(NodeStep step, NodeId node, Fence fence) {
        var number = fence.attempts() + 1;
        if (fence.problems().containsKey(step.self)) {
            var pause = "attempt " + number + " to shut down " + node + " " + fence.incarnation();
            step.maybeRemember(pause);
            if (!step.isOlder(pause, PAUSE_RETRIES * step.retryNanos())) {
                return;
            }
        }
        step.ask(new Command.BeginFencing(step.self, step.incarnation, node, fence.incarnation(), number));
    }

    /**
     * Whether to shut the lost node down. One that is still heard ends its services with its lease, and one whose will has arrived has
     * ended them. That is enough unless a service waits for the power-off.
     */
    private static boolean isDue(NodeStep step, NodeId lost) {
        var peer = step.peer(lost);
        var fencesItself = peer.dead() || peer.heardWithin(step.timing.leaseNanos(), step.now);
        return Fences.isDue(step.cluster, lost, step::keeps)
                && !(fencesItself && FencingNeed.of(step.cluster, lost) == FencingNeed.AFTER_START);
    }

    static void ended(NodeStep step, NodeEvent.FencingEnded e) {
        var fencing = step.cluster.fencing();
        var fence = fencing == null ? null : fencing.fences().get(e.node());
        if (fence != null
                && isOwn(step, fence)
                && fence.incarnation() == e.incarnation()
                && fence.attempts() == e.number()
                && step.activity != Activity.LETTING_GO) {
            var silence = Fences.silenceNanos(step.timing);
            if (e.outcome() != Fence.Outcome.OFF || !step.peer(e.node()).heardWithin(silence, step.now)) {
                report(step, e, e.outcome(), e.reason());
                return;
            }
            var heard = "heard after " + e;
            step.maybeRemember(heard);
            if (step.isOlder(heard, 2 * silence)) { // until then, the result is delivered again
                report(step, e, Fence.Outcome.UNKNOWN, Fences.STILL_HEARD.text());
            }
        }
    }

    private static void report(NodeStep step, NodeEvent.FencingEnded e, Fence.Outcome outcome, String reason) {
        step.ask(new Command.EndFencing(
                step.self, step.incarnation, e.node(), e.incarnation(), e.number(), outcome, reason));
    }
}

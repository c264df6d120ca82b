package io.genericark.core.node.lease;

import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.NodeView;

/**
 * Brings the heartbeats of all nodes into phase, so that an idle node wakes once in each interval, and not once for each node. A wake-up
 * with cold CPU caches costs many times as much as the step that follows it.
 *
 * <p>When the heartbeat of a peer arrives in the second half of the interval, this node sends its own at once. So a heartbeat is never later
 * than it would be, and two are at least half an interval apart. A lease counts from the time of sending, whenever that is. Pure.
 *
 * <p>Only the moment of sending changes. A heartbeat that was delayed to match a peer could let the lease run out.
 */
public final class HeartbeatAlignment {
    private HeartbeatAlignment() {}

    /** The view with which to process the event. A frozen node has a shorter interval, and keeps to it. */
    public static NodeView before(NodeView view, NodeEvent event, long now) {
        var lease = view.lease();
        var left = lease.nextHeartbeatNanos() - now;
        if (!(event instanceof NodeEvent.HeartbeatReceived)
                || lease.isFrozen()
                || left <= 0
                || left > view.timing().heartbeatNanos() / 2) {
            return view;
        }
        var step = new NodeStep(view, now);
        step.lease = lease.withNextHeartbeatNanos(now);
        return step.end(now).view();
    }
}

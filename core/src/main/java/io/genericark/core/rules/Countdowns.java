package io.genericark.core.rules;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Countdown;
import io.genericark.core.resource.Hierarchy;

/**
 * Delays decisions. A {@link Countdown} goes on only while every command finds the same reason for it. Otherwise it is forgotten, and the
 * next one starts from the beginning.
 *
 * <p>The replicated machine has no clock, so a node measures the time and reports its end. That report names the log index at which the
 * countdown began. Otherwise a late report could end a later countdown early, and approve a failover or begin a switchback before its time.
 */
public final class Countdowns {
    /** How far a countdown is. */
    public enum Stage {
        BEGUN,
        RUNNING,
        OVER
    }

    private Countdowns() {}

    /** Keeps the countdown of this hierarchy running, or starts it. */
    public static Stage proceed(ClusterTransaction tx, Hierarchy hierarchy, NodeId node, long number, long millis) {
        var key = hierarchy.key();
        var known = tx.before.policies().countdowns().get(key);
        if (known == null || !known.isFor(node, number, millis)) {
            tx.countdowns.put(key, new Countdown(node, number, millis, tx.index, tx.atMillis));
            return Stage.BEGUN;
        }
        if (tx.due.contains(key)) {
            return Stage.OVER;
        }
        tx.countdowns.put(key, known);
        return Stage.RUNNING;
    }

    public static void expire(ClusterTransaction tx, Command.CountdownOver c) {
        Preconditions.currentNode(tx, c.node(), c.incarnation());
        var countdown = tx.before.policies().countdowns().get(c.tag());
        if (countdown == null || countdown.since() != c.since()) {
            throw RejectedException.stale("{} does not wait for that time any more", c.tag());
        }
        tx.due.add(c.tag());
    }
}

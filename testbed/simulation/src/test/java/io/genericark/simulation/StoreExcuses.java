package io.genericark.simulation;

import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.node.lease.StoreStatus;
import java.util.Map;
import java.util.TreeMap;

/**
 * When the store fails a node, and whether that excuses a lost lease. It does if the node has shown the problem beforehand, or if the fault
 * is younger than the detection time. By true time.
 */
final class StoreExcuses {
    /** The time within which an unusable store must be reported, as {@code docs/guides/two-nodes.md} promises. */
    static final long DETECTION_NANOS = 90 * World.SECOND;

    static final long FOR_GOOD = Long.MAX_VALUE / 4;

    private record Trouble(long sinceNanos, long untilNanos, long shownNanos) {}

    private final World world;
    private final Map<NodeId, Trouble> troubles = new TreeMap<>();

    StoreExcuses(World world) {
        this.world = world;
    }

    /** Records that, for this time, requests of this node fail or take longer than the limit. */
    void fails(NodeId node, long forNanos) {
        var now = world.agenda.now();
        var last = troubles.get(node);
        troubles.put(
                node,
                last != null && lasts(last)
                        ? new Trouble(last.sinceNanos(), Math.max(last.untilNanos(), now + forNanos), last.shownNanos())
                        : new Trouble(now, now + forNanos, FOR_GOOD));
    }

    void poll() {
        troubles.replaceAll(
                (node, trouble) -> trouble.shownNanos() == FOR_GOOD && lasts(trouble) && isShownBy(world.machine(node))
                        ? new Trouble(trouble.sinceNanos(), trouble.untilNanos(), world.agenda.now())
                        : trouble);
    }

    /** True when the status of this node says that it cannot count on the store. */
    boolean isShownBy(Machine machine) {
        var process = machine.process();
        return process != null
                && StoreStatus.of(process.view(), machine.clock.read(world.agenda.now()))
                        .problem()
                        .filter(problem -> problem.title().is(MessageId.STORE_UNUSABLE))
                        .isPresent();
    }

    boolean excuses(NodeId node) {
        var trouble = troubles.get(node);
        return trouble != null && lasts(trouble) && !isOverlooked(node);
    }

    /** True when the store has failed this node for longer than the detection time, and the node has not said so before it needed the vote. */
    boolean isOverlooked(NodeId node) {
        var trouble = troubles.get(node);
        var now = world.agenda.now();
        return trouble != null
                && lasts(trouble)
                && now - trouble.sinceNanos() > DETECTION_NANOS
                && trouble.shownNanos() > trouble.sinceNanos() + DETECTION_NANOS;
    }

    /** A lease ends up to a promise after the request that would have saved it. */
    private boolean lasts(Trouble trouble) {
        return world.agenda.now() - trouble.untilNanos() <= world.covering.promiseNanos() + World.SECOND;
    }
}

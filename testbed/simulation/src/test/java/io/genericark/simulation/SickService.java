package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.ActionResult.Outcome;
import io.genericark.core.resource.Tracking;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A service that crashes, hangs, stalls, stays sick on a node or starts slowly, and what its kit answers meanwhile. */
final class SickService {
    private static final long MILLI = 1_000_000;
    private static final long QUICK_NANOS = 50 * MILLI;

    /** For so long, the kit-host waits for a hung process before it kills it. */
    private static final long KILL_NANOS = 3 * World.SECOND;

    /** What is wrong. A stop and a start cure it, unless the node has it, too. */
    enum Ailment {
        FAILS,
        HANGS
    }

    /** @param afterNanos from the order */
    record Answer(long afterNanos, ActionResult result) {}

    /** Whatever starts on the node before this time has the ailment. */
    private record NodeFault(Ailment ailment, long untilNanos) {}

    private record Instance(long readyNanos, @Nullable Ailment ailment) {}

    private final World world;
    private final Tracking tracking;
    private final boolean hasRecover;
    private final Map<NodeId, NodeFault> faults = new HashMap<>();
    private final Map<NodeId, Instance> instances = new HashMap<>();
    private long startNanos;
    private long stalledUntilNanos;
    private long starts;

    SickService(World world, Tracking.Type type, boolean hasRecover, long startNanos) {
        this.world = world;
        this.hasRecover = hasRecover;
        this.startNanos = startNanos;
        var processes = type == Tracking.Type.DAEMON ? Tracking.Processes.SEEN : Tracking.Processes.NONE;
        tracking = new Tracking(processes, true, Tracking.Check.DECLARED_ON, Tracking.Answer.NOT_ASKED).withType(type);
    }

    /** The number of restores and recovers so far. */
    long starts() {
        return starts;
    }

    long startNanos() {
        return startNanos;
    }

    void startsIn(long nanos) {
        startNanos = nanos;
    }

    boolean serves(NodeId node) {
        var instance = instances.get(node);
        return instance != null && instance.ailment == null && instance.readyNanos <= now();
    }

    /** Whether a stop and a start there would cure it. */
    boolean isCurableOn(NodeId node) {
        return faultOf(node) == null;
    }

    void strike(NodeId node, Ailment ailment) {
        instances.computeIfPresent(node, (_, instance) -> new Instance(instance.readyNanos, ailment));
    }

    void strikeNode(NodeId node, Ailment ailment, long nanos) {
        faults.put(node, new NodeFault(ailment, now() + nanos));
        strike(node, ailment);
    }

    /** Its answers wait for this long. */
    void stall(NodeId node, long nanos) {
        instances.computeIfPresent(node, (_, instance) -> new Instance(now() + nanos, instance.ailment));
        stalledUntilNanos = now() + nanos;
    }

    private @Nullable Ailment faultOf(NodeId node) {
        var fault = faults.get(node);
        return fault != null && now() < fault.untilNanos ? fault.ailment : null;
    }

    Answer answer(NodeId node, ActionOrder order) {
        var timeout = order.timeoutMillis() * MILLI;
        return switch (order.action()) {
            case RESTORE -> start(node, QUICK_NANOS, timeout);
            case RECOVER ->
                hasRecover ? start(node, stop(node), timeout) : answer(QUICK_NANOS, Outcome.UNSUPPORTED, "");
            case REMOVE -> answer(stop(node), Outcome.OK, "");
            case QUICK_CHECK, PROBE, DEEP_CHECK -> check(instances.get(node), timeout);
            case PREPARE_MOVE -> answer(QUICK_NANOS, Outcome.UNSUPPORTED, "");
        };
    }

    private long stop(NodeId node) {
        var instance = instances.remove(node);
        return instance != null && instance.ailment == Ailment.HANGS ? KILL_NANOS : QUICK_NANOS;
    }

    /** Only the kit of a daemon returns before the service is ready. */
    private Answer start(NodeId node, long afterNanos, long timeout) {
        starts++;
        instances.put(node, new Instance(now() + afterNanos + startNanos, faultOf(node)));
        var takes = tracking.type() == Tracking.Type.DAEMON ? afterNanos : afterNanos + startNanos;
        return takes < timeout
                ? answer(takes, Outcome.OK, "")
                : answer(timeout, Outcome.TIMED_OUT, "it takes too long");
    }

    private Answer check(@Nullable Instance instance, long timeout) {
        var stall = Math.max(0, stalledUntilNanos - now());
        if (instance != null && (instance.ailment == Ailment.HANGS || stall >= timeout)) {
            return answer(timeout, Outcome.UNANSWERED, "no answer");
        }
        return instance != null && instance.ailment == null && instance.readyNanos <= now() + stall
                ? answer(stall + QUICK_NANOS, Outcome.OK, "")
                : answer(QUICK_NANOS, Outcome.FAILED, "it does not work");
    }

    private Answer answer(long afterNanos, Outcome outcome, String reason) {
        return new Answer(afterNanos, new ActionResult(outcome, reason, "", tracking));
    }

    private long now() {
        return world.agenda.now();
    }
}

package io.genericark.core.node.resources;

import io.genericark.core.Safeguard;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.StopProgress;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Time in which this node stood still, or its kit-host waited for a CPU, does not count against a service. The kit-host may answer that much
 * later, and an action that lost a fifth of its time and then ran out of it has shown nothing:
 *
 * <pre>
 * quickCheck  inconclusive; repeated at once if a decision waits for it
 * restore     Unsure: checked, and repeated if necessary
 * recover     one check decides
 * probe       repeated while the stop has time left
 * remove      forced as usual, because another node may be waiting
 * </pre>
 *
 * Both end after {@link #LONGEST_NANOS}, so a service that really hangs on a busy node is still recovered.
 */
public final class Stalls {
    private static final long LONGEST_NANOS = 180_000_000_000L;

    /** Every machine has shorter ones. */
    private static final long SHORTEST_NANOS = 100_000_000;

    private static final int PART_OF_ACTION = 5;

    private Stalls() {}

    /** A node takes a step at each heartbeat, unless it stands still. */
    public static void notice(NodeStep step) {
        add(step, step.now - step.lease.nextHeartbeatNanos());
    }

    /** The running actions have just lost this much time. */
    public static void add(NodeStep step, long nanos) {
        if (nanos >= SHORTEST_NANOS && step.keeps(Safeguard.STALL_DOES_NOT_COUNT)) {
            for (var tag : step.actions.running().values()) {
                step.locals.computeIfPresent(tag, (_, local) -> local.stalled(nanos, step.now));
            }
        }
    }

    /** The time of an action begins when it can run. The node limits how long it waits for that. */
    public static void waiting(NodeStep step, Set<Long> actionIds) {
        step.actions.running().forEach((id, tag) -> {
            if (actionIds.contains(id)) {
                step.locals.computeIfPresent(tag, (_, local) -> local.waitedUntil(step.now));
            }
        });
    }

    /** When the kit-host should have ended the action. */
    static long deadlineNanos(LocalResource.Running running) {
        return running.deadlineNanos() + Math.min(running.stalledNanos(), LONGEST_NANOS);
    }

    /** The resource after an action that has shown nothing; null if the result counts. */
    static @Nullable LocalResource excuse(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        var running = local.running();
        var since = Math.min(local.excusedNanos(), step.now);
        if (running == null
                || (result.outcome() != ActionResult.Outcome.TIMED_OUT
                        && result.outcome() != ActionResult.Outcome.UNANSWERED)
                || running.stalledNanos() * PART_OF_ACTION <= step.now - running.startedNanos()
                || (step.now - since >= LONGEST_NANOS && step.keeps(Safeguard.STALL_EXCUSE_ENDS))) {
            return null;
        }
        var why =
                "this node was paused or overloaded during " + running.action().word();
        var excused = local.withExcusedNanos(since);
        return switch (running.action()) {
            case QUICK_CHECK ->
                local.isIn() || local.state() instanceof LocalState.Silent
                        ? ActionOutcomes.checkInconclusive(step, resource, excused, why)
                        : excused.idle();
            case RESTORE -> excused.with(new LocalState.Unsure(why));
            case RECOVER -> local.isIn() ? null : Repairs.interrupted(step, excused, why);
            case PROBE -> StoppingService.probed(step, resource, excused, StopProgress.Probe.LOST);
            case REMOVE, DEEP_CHECK, PREPARE_MOVE -> null;
        };
    }

    /** A service that has answered a check may be excused again. */
    static LocalResource answered(LocalResource local, Action action, ActionResult result) {
        var isInService = result.outcome() == ActionResult.Outcome.OK
                || result.outcome() == ActionResult.Outcome.DRIFTED
                || result.outcome() == ActionResult.Outcome.UNSUPPORTED;
        return action == Action.QUICK_CHECK && isInService ? local.withExcusedNanos(LocalResource.NEVER) : local;
    }
}

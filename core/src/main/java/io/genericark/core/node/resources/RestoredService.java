package io.genericark.core.node.resources;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.CheckStreak;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;

/**
 * A restore that reports success is confirmed by a quickCheck before the resource counts as in service.
 *
 * <pre>
 * the check finds it in service, or cannot tell    In
 * it finds it not in service, or gets no answer    checked again shortly, until the time of the restore is over; then Failed or Silent
 * it fails, and the restore's processes have ended  Failed at once, if it has run by its processes before
 * it cannot tell after a check that failed         the same: nothing shows that this has changed
 * </pre>
 */
final class RestoredService {
    private static final long FIRST_PAUSE_NANOS = 250_000_000;
    private static final int DOUBLINGS = 4;

    private RestoredService() {}

    /** The state of a resource after a restore that has reported success. */
    static LocalResource of(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        var running = local.running();
        return running != null && step.keeps(Safeguard.RESTORE_IS_CONFIRMED)
                ? local.with(new LocalState.Restored(
                        running.startedNanos(), running.deadlineNanos(), step.now, result.warning(), Message.EMPTY))
                : local.in(step.now, ActionOutcomes.nextCheck(step, resource), result.warning());
    }

    /** What is not monitored counts as in service without a check. */
    static void confirm(NodeStep step, Resource resource, LocalResource local, Placement placement) {
        if (!(local.state() instanceof LocalState.Restored restored)) {
            return;
        }
        if (!ResourceReconciler.isWatched(step, resource)) {
            step.locals.put(
                    resource.tag(), local.in(step.now, ActionOutcomes.nextCheck(step, resource), restored.warning()));
        } else if (step.hasReached(restored.nextCheckNanos())) {
            ResourceReconciler.start(step, resource, Action.QUICK_CHECK, placement);
        }
    }

    /** Handles a check that did not find a restored resource in service. */
    static LocalResource unconfirmed(
            NodeStep step, Resource resource, LocalResource local, LocalState.Restored restored, ActionResult result) {
        var silent = result.outcome() == ActionResult.Outcome.UNANSWERED;
        var checks =
                silent ? local.streak().withoutAnswer(0, 0) : local.streak().withFailure(0);
        var isRestart = local.repair().isRestart();
        var enough =
                !silent || isRestart || checks.unanswered() >= resource.policy().unansweredToAct();
        // otherwise they may only have asked another program to start the service
        var hasEnded = result.outcome() == ActionResult.Outcome.FAILED
                && result.tracking().processes() == Tracking.Processes.ENDED_EARLY
                && !result.tracking().hasReleaseSteps()
                && step.cluster.trackingOf(resource.tag()).runsByProcesses();
        if (!hasEnded && (step.now < restored.untilNanos() || !enough)) {
            var reason = restored.reason().isEmpty()
                    ? Message.of(MessageId.START_UNCONFIRMED, Message.unstructured(result.reason()))
                    : restored.note();
            var next = step.now + pauseNanos(checks);
            var last = step.now < restored.untilNanos() ? Math.min(next, restored.untilNanos()) : next;
            return local.with(
                    new LocalState.Restored(
                            restored.startedNanos(), restored.untilNanos(), last, restored.warning(), reason),
                    checks);
        }
        if (silent && !isRestart) {
            return SilentService.afterRestore(step, resource, local, checks, result.reason());
        }
        var warning = restored.warning().isEmpty() ? "" : " and warned: " + restored.warning();
        var seconds = Math.round((restored.untilNanos() - restored.startedNanos()) / 1e9);
        var limit = hasEnded || isRestart ? "" : " (restore-timeout is " + seconds + " s)";
        return local.failed(
                Action.RESTORE, "it reported success" + warning + ", but quickCheck fails: " + result.reason() + limit);
    }

    private static long pauseNanos(CheckStreak checks) {
        return FIRST_PAUSE_NANOS << Math.min(checks.failures() + checks.unanswered() - 1, DOUBLINGS);
    }
}

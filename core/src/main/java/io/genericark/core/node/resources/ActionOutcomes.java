package io.genericark.core.node.resources;

import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.StopProgress;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.ResourceStatus;
import java.util.List;
import java.util.TreeMap;

/**
 * What the outcome of an action means for its resource.
 *
 * <pre>
 *                   OK         FAILED                TIMED_OUT, UNKNOWN    UNANSWERED            INDETERMINATE
 * restore           Restored   Failed                Failed                Failed                Unsure: check first
 * quickCheck        In         n in a row: Failed    In with a warning     checked again, Failed In with a warning
 *   when Restored   In         checked again, Failed In with a warning     checked again, Failed In with a warning
 *     and failed    In         checked again, Failed checked again, Failed checked again, Failed checked again, Failed
 *   when Adopted    In         NotIn: restore again  In with a warning     In with a warning     In with a warning
 *   when Unsure     In         NotIn: restore again  NotIn: restore again  NotIn: restore again  NotIn: restore again
 *   when Recovered  In         checked again, Failed In with a warning     checked again, Failed In with a warning
 *   when Silent     In         as when In            Silent                Silent                Silent
 * recover           Recovered  Failed                Failed                Failed                Failed
 *   of a drift      In         In with a warning     In with a warning     In with a warning     In with a warning
 * </pre>
 *
 * The states are those of {@link LocalState}. What follows Restored is in {@link RestoredService}, what follows Failed and Recovered in
 * {@link Repairs}, what follows a missing answer in {@link SilentService}, what follows a remove in {@link StopRule},
 * and what follows a failure during a maintenance in {@link DeferredFailure}. After a quickCheck with the outcome DRIFTED the resource is In
 * with a warning, and a recover follows. After a restore or recover with the outcome NOT_STARTED it has failed, and no remove follows.
 * An action that was cancelled, or whose kit-host ended, leaves it Unsure. A restore, remove or recover that cannot be stopped at its
 * deadline has TIMED_OUT. An action that is POSTPONED leaves the state as it is. A timeout may be excused by {@link Stalls}.
 */
public final class ActionOutcomes {
    private ActionOutcomes() {}

    public static void finished(NodeStep step, List<NodeEvent.ActionFinished> answers) {
        var byTag = new TreeMap<Tag, NodeEvent.ActionFinished>();
        for (var answer : answers) {
            var tag = step.actions.running().get(answer.actionId());
            if (tag != null) {
                byTag.putIfAbsent(tag, answer);
            }
        }
        byTag.forEach((tag, answer) -> {
            var local = step.local(tag).observed(answer.result().tracking());
            var running = local.running();
            var resource = step.cluster.resources().get(tag);
            if (running != null && running.actionId() == answer.actionId() && resource != null) {
                var result = SilentService.whenCutShort(step, resource, local, answer.result());
                var excused = Stalls.excuse(step, resource, local, result);
                var next = excused != null ? excused : after(step, resource, local, running.action(), result);
                step.locals.put(tag, Stalls.answered(Repairs.afterRestart(next), running.action(), result));
            }
        });
    }

    private static LocalResource after(
            NodeStep step, Resource resource, LocalResource local, Action action, ActionResult result) {
        return switch (action) {
            case RESTORE -> restored(step, resource, local, result);
            case REMOVE -> StoppingService.removed(step, resource, local, result);
            case PROBE -> StoppingService.probed(step, resource, local, result);
            case QUICK_CHECK -> checked(step, resource, local, result);
            case PREPARE_MOVE -> local;
            case DEEP_CHECK -> DeepChecks.checked(step, resource, local, result);
            case RECOVER ->
                local.state() instanceof LocalState.In in
                        ? repaired(step, resource, local, in, result)
                        : Repairs.recovered(step, resource, local, result);
        };
    }

    private static LocalResource restored(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        return switch (result.outcome()) {
            case OK -> RestoredService.of(step, resource, local, result);
            case POSTPONED -> local.idle();
            case CANCELLED -> local.with(new LocalState.Unsure("restore was cancelled"));
            case INDETERMINATE ->
                local.attempts() < ResourceReconciler.ATTEMPTS
                        ? local.attempted().with(new LocalState.Unsure(result.reason()))
                        : local.failed(Action.RESTORE, result.reason());
            case NOT_STARTED ->
                local.state() instanceof LocalState.NotIn // a part of an earlier restore may run
                        ? local.failed(Action.RESTORE, result.reason())
                        : local.with(AbandonedRestores.of(step, result));
            case FAILED, DRIFTED, UNKNOWN, UNANSWERED, TIMED_OUT, UNSUPPORTED ->
                local.failed(Action.RESTORE, result.reason());
        };
    }

    private static LocalResource checked(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        var outcome = meaning(resource, result.outcome());
        var inService = outcome == ActionResult.Outcome.OK || outcome == ActionResult.Outcome.DRIFTED;
        if (local.state() instanceof LocalState.Unsure && !inService) {
            return local.with(new LocalState.NotIn("quickCheck after that restore: " + result.reason()));
        }
        if (local.state() instanceof LocalState.Deferred deferred && !inService) {
            return DeferredFailure.unconfirmed(step, resource, local.withCheckedNanos(step.now), deferred);
        }
        if (local.state() instanceof LocalState.Adopted && !inService) {
            return Adoption.unconfirmed(step, resource, local, outcome, result.reason());
        }
        return switch (outcome) {
            case OK -> Repairs.confirmed(step, local).in(step.now, nextCheck(step, resource), warning(local, result));
            case UNSUPPORTED -> local.in(step.now, LocalResource.NEVER, warning(local, result));
            case DRIFTED ->
                Repairs.confirmed(step, local).drifted(step.now, nextCheck(step, resource), result.reason());
            case FAILED, NOT_STARTED, UNANSWERED -> {
                if (local.state() instanceof LocalState.Restored restored) {
                    yield RestoredService.unconfirmed(step, resource, local, restored, result);
                } else if (local.state() instanceof LocalState.Recovered recovered) {
                    yield Repairs.unconfirmed(step, local, recovered, result);
                }
                yield outcome == ActionResult.Outcome.UNANSWERED
                        ? SilentService.unanswered(step, resource, local, result.reason())
                        : checkFailed(step, resource, local, result.reason());
            }
            case CANCELLED, POSTPONED -> local.idle();
            case UNKNOWN, INDETERMINATE, TIMED_OUT ->
                local.state() instanceof LocalState.Restored restored
                                && local.streak().failures() > 0
                        ? RestoredService.unconfirmed(step, resource, local, restored, result)
                        : checkInconclusive(step, resource, local, result.reason());
        };
    }

    /** How an outcome counts. With the policy {@code unanswered=0}, an unanswered check shows nothing. */
    private static ActionResult.Outcome meaning(Resource resource, ActionResult.Outcome outcome) {
        return outcome == ActionResult.Outcome.UNANSWERED && resource.policy().unansweredToAct() == 0
                ? ActionResult.Outcome.UNKNOWN
                : outcome;
    }

    /** The first check after a restore or recover keeps that action's warning, unless it has its own. A missing quickCheck keeps any but the note of a check or a repair. */
    private static String warning(LocalResource local, ActionResult result) {
        if (!result.warning().isEmpty()) {
            return result.warning();
        } else if (local.state() instanceof LocalState.Restored restored) {
            return restored.warning();
        } else if (local.state() instanceof LocalState.Recovered recovered) {
            return recovered.warning();
        }
        return result.outcome() == ActionResult.Outcome.UNSUPPORTED
                        && local.state() instanceof LocalState.In in
                        && in.warning().id() == null
                        && in.drift() == null
                ? in.warning().text()
                : "";
    }

    private static LocalResource checkFailed(NodeStep step, Resource resource, LocalResource local, String why) {
        var enough = resource.policy().failuresToAct();
        var failed = local.checkFailed(step.now, nextCheck(step, resource), enough, why);
        return failed.failures() >= enough ? failed.failed(Action.QUICK_CHECK, why) : failed;
    }

    static LocalResource checkInconclusive(NodeStep step, Resource resource, LocalResource local, String why) {
        return local.state() instanceof LocalState.Silent
                ? SilentService.unchanged(step, resource, local)
                : local.checkInconclusive(step.now, nextCheck(step, resource), why);
    }

    /**
     * Handles the recover of a drifted resource: it is in service whatever the outcome, and the next quickCheck finds what is
     * still wrong.
     */
    private static LocalResource repaired(
            NodeStep step, Resource resource, LocalResource local, LocalState.In before, ActionResult result) {
        var next = nextCheck(step, resource);
        return switch (result.outcome()) {
            case OK -> local.in(step.now, next, result.warning());
            case CANCELLED, POSTPONED -> local.idle();
            case UNSUPPORTED ->
                local.stillDrifted(step.now, next, before.warning().text());
            case FAILED, NOT_STARTED, DRIFTED, UNKNOWN, UNANSWERED, INDETERMINATE, TIMED_OUT ->
                local.stillDrifted(step.now, next, before.reason() + "; recover: " + result.reason());
        };
    }

    public static void kitHostDied(NodeStep step, NodeEvent.KitHostDied died) {
        for (var entry : step.locals.snapshot().entrySet()) {
            var running = entry.getValue().running();
            var resource = step.cluster.resources().get(entry.getKey());
            if (running != null && resource != null && died.interrupted().contains(running.actionId())) {
                var why = "the kit-host ended during " + running.action().word() + ": " + died.reason();
                step.locals.put(entry.getKey(), interrupted(step, resource, entry.getValue(), running.action(), why));
            }
        }
    }

    /** What the action did is unknown. The resource is checked; after a few such interruptions it counts as failed. */
    private static LocalResource interrupted(
            NodeStep step, Resource resource, LocalResource local, Action action, String why) {
        var again = local.attempts() < ResourceReconciler.ATTEMPTS;
        return switch (action) {
            case QUICK_CHECK -> {
                if (local.isIn()
                        || local.state() instanceof LocalState.Restored
                        || local.state() instanceof LocalState.Silent) {
                    yield checkInconclusive(step, resource, local, why);
                } else if (local.state() instanceof LocalState.Deferred deferred) {
                    yield DeferredFailure.unconfirmed(step, resource, local, deferred);
                } else if (local.state() instanceof LocalState.Adopted) {
                    yield again ? local.attempted().with(local.state()) : checkInconclusive(step, resource, local, why);
                }
                yield again
                        ? local.attempted().with(new LocalState.Unsure(why))
                        : local.failed(Action.QUICK_CHECK, why);
            }
            case PREPARE_MOVE -> local;
            case DEEP_CHECK -> DeepChecks.inconclusive(step, local, why);
            case RESTORE ->
                again ? local.attempted().with(new LocalState.Unsure(why)) : local.failed(Action.RESTORE, why);
            case RECOVER ->
                local.state() instanceof LocalState.In in
                        ? local.stillDrifted(step.now, nextCheck(step, resource), in.reason() + "; " + why)
                        : Repairs.interrupted(step, local, why);
            case REMOVE ->
                again
                        ? local.attempted().with(new LocalState.Unsure(why))
                        : StoppingService.removeFailed(step, resource, local, why);
            case PROBE -> StoppingService.probed(step, resource, local, StopProgress.Probe.LOST);
        };
    }

    static long nextCheck(NodeStep step, Resource resource) {
        return step.now + resource.policy().intervalMillis() * 1_000_000;
    }

    /** The state that the operator sees. */
    static ResourceState visible(LocalResource local, ResourceStatus known) {
        return switch (local.state()) {
            case LocalState.Out _ -> known.state() == ResourceState.OSF ? ResourceState.OSF : ResourceState.OSU;
            case LocalState.Restored restored -> restored.reason().isEmpty() ? known.state() : ResourceState.OSU;
            case LocalState.Adopted _ -> known.state();
            case LocalState.NotIn _ -> ResourceState.OSU;
            case LocalState.Unsure _, LocalState.Recovered _, LocalState.Silent _, LocalState.Blocked _ ->
                ResourceState.ILLSTATE;
            case LocalState.In _ -> local.note().isEmpty() ? ResourceState.ISP : ResourceState.ISU;
            // a silent service may still serve others, as on a starved node
            case LocalState.Failed failed ->
                failed.note().is(MessageId.SERVICE_SILENT) ? ResourceState.ILLSTATE : ResourceState.OSF;
            case LocalState.Deferred _, LocalState.NotStarted _, LocalState.GaveWay _ -> ResourceState.OSF;
            case LocalState.Stopping stop -> stop.reason().isEmpty() ? known.state() : ResourceState.OSF;
        };
    }
}

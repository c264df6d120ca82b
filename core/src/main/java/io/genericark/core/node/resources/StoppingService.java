package io.genericark.core.node.resources;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.advice.ReleaseAdvice;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.Effect;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.LocalState.Stopping;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.StopProgress;
import io.genericark.core.node.StopProgress.Probe;
import io.genericark.core.node.StopProgress.Release;
import io.genericark.core.node.StopProgress.Remove;
import io.genericark.core.node.resources.StopRule.Step;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.core.stop.StopContracts;
import io.genericark.core.stop.StopContracts.Failure;

/** One attempt to stop a resource: records what each action shows, and orders what {@link StopRule} asks for next. */
final class StoppingService {
    /** A release step may return a moment before its service has ended. */
    private static final long AFTER_RELEASE_NANOS = 5_000_000_000L;

    private static final long SHORTEST_PAUSE_NANOS = 20_000_000;
    private static final long LONGEST_PAUSE_NANOS = 1_000_000_000;

    private StoppingService() {}

    /** Begins an attempt, or orders its next action when that is due. */
    static void drive(NodeStep step, Resource resource, LocalResource local, Placement placement) {
        var stop = attempt(step, local);
        var next = next(step, resource, local, stop);
        if (next == Step.REMOVE) {
            ResourceReconciler.start(step, resource, Action.REMOVE, placement);
        } else if (next == Step.AWAIT_RELEASE || !step.hasReached(stop.nextProbeNanos())) {
            return;
        } else if (next == Step.PROBE) {
            step.locals.put(resource.tag(), local.with(stop));
            ResourceReconciler.start(step, resource, Action.PROBE, placement);
        } else {
            step.locals.put(resource.tag(), conclude(step, resource, local, stop));
        }
    }

    /** Calls off the stop of a resource that is wanted again, unless its remove has begun. */
    static LocalResource callOff(LocalResource local) {
        return local.state() instanceof Stopping stop
                        && stop.progress().remove() == Remove.PENDING
                        && local.running() == null
                ? local.with(stop.before())
                : local;
    }

    /** The attempt under way, or a new one. */
    private static Stopping attempt(NodeStep step, LocalResource local) {
        if (local.state() instanceof Stopping stop) {
            return stop;
        }
        var isSick = local.state() instanceof LocalState.Failed
                || local.state() instanceof LocalState.NotIn
                || local.streak().failures() + local.streak().unanswered() > 0;
        var progress = isSick ? StopProgress.BEGUN.probed(Probe.FAILED) : StopProgress.BEGUN;
        var reason = local.state() instanceof LocalState.Blocked blocked ? blocked.reason() : "";
        return new Stopping(progress, step.now, step.now, step.now, local.state(), reason, "");
    }

    /** An operator has confirmed that it does not run: only its release steps remain to be discarded. */
    static LocalResource confirmed(NodeStep step, Resource resource, LocalResource local) {
        step.emit(new Effect.ForgetRelease(resource.tag()));
        var stop = attempt(step, local);
        return local.with(
                stop.withProgress(stop.progress().with(Remove.CONFIRMED).with(Release.RUNNING)));
    }

    static LocalResource removed(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        if (result.outcome() == ActionResult.Outcome.POSTPONED) {
            return step.keeps(Safeguard.POSTPONED_REMOVE_IS_REPEATED) ? local.idle() : LocalResource.OUT;
        }
        var stop = attempt(step, local);
        if (result.outcome() == ActionResult.Outcome.FAILED && mayHaveStoppedAnyway(resource, local, result)) {
            return local.with(stop.withProgress(stop.progress().with(Remove.DOUBTFUL))
                    .probing(step.now, step.now)
                    .withWarning(failure(resource, result.reason())));
        } else if (result.outcome() != ActionResult.Outcome.OK) {
            return removeFailed(step, resource, local, result.reason());
        }
        var running = local.running();
        var progress = stop.progress().with(Remove.SUCCEEDED);
        var until = running == null ? step.now : running.deadlineNanos();
        return conclude(
                step,
                resource,
                local,
                stop.withProgress(progress).probing(step.now, until).withWarning(result.warning()));
    }

    private static boolean mayHaveStoppedAnyway(Resource resource, LocalResource local, ActionResult removed) {
        return StopContracts.mayHaveStoppedAnyway(
                resource.policy().checkAfterRemove(),
                local.tracking(),
                removed.detail() == ActionResult.Detail.RETURNED_FAILURE ? Failure.RETURNED : Failure.THROWN);
    }

    static LocalResource removeFailed(NodeStep step, Resource resource, LocalResource local, String reason) {
        var stop = attempt(step, local);
        stop = stop.withProgress(stop.progress().with(Remove.FAILED)).withReason(failure(resource, reason));
        return conclude(step, resource, local, stop);
    }

    static LocalResource probed(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        var seen = switch (result.outcome()) {
            case OK, DRIFTED -> Probe.HEALTHY;
            case FAILED, NOT_STARTED ->
                result.detail() == ActionResult.Detail.STOPPED || !step.keeps(Safeguard.FAILED_IS_NOT_STOPPED)
                        ? Probe.STOPPED
                        : Probe.FAILED;
            case UNANSWERED -> isSilentWhenStopped(step, local) ? Probe.FAILED : Probe.INCONCLUSIVE;
            case UNKNOWN, INDETERMINATE, UNSUPPORTED -> Probe.INCONCLUSIVE;
            case TIMED_OUT, CANCELLED, POSTPONED -> Probe.LOST;
        };
        return probed(step, resource, local, seen);
    }

    /** Silence ends the wait after a remove that has succeeded. After one that has failed, it may as well be a hang. */
    private static boolean isSilentWhenStopped(NodeStep step, LocalResource local) {
        return attempt(step, local).progress().remove() == Remove.SUCCEEDED
                && local.tracking().isSilentWhenStopped();
    }

    static LocalResource probed(NodeStep step, Resource resource, LocalResource local, Probe seen) {
        var stop = attempt(step, local);
        if (stop.progress().remove() == Remove.DOUBTFUL) {
            return conclude(step, resource, local, judged(step, resource, stop, seen));
        }
        var pause = Math.clamp((step.now - stop.sinceNanos()) / 2, SHORTEST_PAUSE_NANOS, LONGEST_PAUSE_NANOS);
        stop = stop.withProgress(stop.progress().probed(seen))
                .withNextProbeNanos(Math.min(step.now + pause, stop.untilNanos()));
        return conclude(step, resource, local, stop);
    }

    /** Turns a doubtful failure into a warning or a failure. */
    private static Stopping judged(NodeStep step, Resource resource, Stopping stop, Probe seen) {
        var next = stop.withProgress(stop.progress().probed(seen));
        return next.progress().remove() == Remove.FAILED
                ? next.withReason(stop.failure()).withWarning("")
                : next.withWarning(stop.failure() + ", but quickCheck finds the service stopped. Next: stop it on "
                        + step.self + " if it runs without answering, and make remove of kit " + resource.kit()
                        + " succeed if the service is already stopped");
    }

    static LocalResource released(
            NodeStep step, Resource resource, LocalResource local, Stopping before, ActionResult result) {
        if (!step.keeps(Safeguard.REMOVED_BEFORE_OUT)) {
            return LocalResource.OUT;
        }
        var release = result.outcome() == ActionResult.Outcome.OK
                ? Release.SUCCEEDED
                : result.outcome() == ActionResult.Outcome.UNKNOWN ? Release.FOUND_NOTHING : Release.FAILED;
        var stop =
                before.withProgress(before.progress().with(release)).probing(step.now, step.now + AFTER_RELEASE_NANOS);
        return conclude(
                step,
                resource,
                local,
                release == Release.FAILED
                        ? stop.withReason(stop.reason() + ", and its forced release failed too: " + result.reason())
                        : stop);
    }

    private static Step next(NodeStep step, Resource resource, LocalResource local, Stopping stop) {
        return new StopRule(StopContracts.of(resource, local.tracking()), step::keeps)
                .next(stop.progress(), step.now < stop.untilNanos() ? StopRule.Time.LEFT : StopRule.Time.OVER);
    }

    /** Does at once what needs no action of the kit. */
    private static LocalResource conclude(NodeStep step, Resource resource, LocalResource local, Stopping stop) {
        return switch (next(step, resource, local, stop)) {
            case PROBE, REMOVE, AWAIT_RELEASE -> local.with(stop);
            case RELEASE -> release(step, resource, local, stop);
            case BLOCKED -> block(step, resource, local, stop);
            case STOPPED -> {
                step.emit(new Effect.Stopped(resource.tag()));
                yield local.stopped(stop.warning());
            }
        };
    }

    private static LocalResource release(NodeStep step, Resource resource, LocalResource local, Stopping stop) {
        var why = stop.progress().remove() == Remove.FAILED
                ? stop.reason()
                : unconfirmed(resource, local, stop.progress());
        step.note(Severity.ERROR, Message.of(MessageId.REMOVING_BY_FORCE, Message.unstructured(why)));
        step.emit(new Effect.ForceRemove(resource.tag(), why));
        return local.with(
                stop.withProgress(stop.progress().with(Release.RUNNING)).withReason(why));
    }

    private static LocalResource block(NodeStep step, Resource resource, LocalResource local, Stopping stop) {
        var why = whyBlocked(resource, local, stop);
        step.note(
                Severity.ERROR,
                Message.of(
                                "{}. Next: {}",
                                Message.unstructured(why),
                                ReleaseAdvice.blocked(step.cluster.node(step.self), resource.tag())
                                        .text())
                        .withNumber(MessageId.RELEASE_BLOCKED.number()));
        var earlier = stop.before() instanceof LocalState.Blocked ? local.attempts() : 0;
        return local.withAttempts(earlier).blocked(step.now + Placement.pauseMillis(earlier) * 1_000_000, why);
    }

    private static String whyBlocked(Resource resource, LocalResource local, Stopping stop) {
        var progress = stop.progress();
        if (progress.release() == Release.FAILED) {
            return stop.reason();
        } else if (progress.remove() == Remove.SUCCEEDED) {
            return unconfirmed(resource, local, progress);
        }
        return stop.reason()
                + (progress.after() == Probe.HEALTHY
                        ? ", and quickCheck still finds the service running"
                        : ", and ark has seen no process of it and has no release step to stop it with");
    }

    /** Why a remove that has reported success does not count. */
    private static String unconfirmed(Resource resource, LocalResource local, StopProgress progress) {
        if (progress.after() == Probe.HEALTHY && local.tracking().type() == Tracking.Type.DAEMON) {
            return failure(
                    resource,
                    "no process of the daemon is left, but its quickCheck passes, so a copy may run that ark has not"
                            + " started (if another program keeps the service, its kit needs type = managed)");
        }
        return failure(
                resource,
                progress.after() == Probe.HEALTHY
                        ? "it reported success, but quickCheck still finds the service running (if the check is meant to"
                                + " stay healthy, as for a route: ark resource set " + resource.tag()
                                + " --policy check-after-remove=off)"
                        : "it reported success, but the kit-host did not run the quickCheck that has to confirm it");
    }

    private static String failure(Resource resource, String reason) {
        return "remove of " + resource.tag() + " failed: " + reason;
    }
}

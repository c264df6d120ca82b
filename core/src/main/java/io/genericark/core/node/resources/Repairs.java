package io.genericark.core.node.resources;

import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.RepairProgress;
import io.genericark.core.node.RepairProgress.Stage;
import io.genericark.core.node.UsualTimes;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The one way to repair a resource, whether its check has failed, it hangs, or its main process has died.
 *
 * <pre>
 * a first failure, or the last repair has helped   the kit's recover; without one, a stop and a start
 * the last repair has not helped                   given up if another node can take it, or else repaired again
 * the repair itself fails                          given up
 * </pre>
 *
 * A repair has helped when a regular check has passed since. No resource gets more than {@link ResourceReconciler#ATTEMPTS} of them before it
 * has been stable. To <i>give up</i> is to ask the cluster for another node, or for a pause and a new start if there is none ({@code PartialServices}).
 */
final class Repairs {
    /** A kit that asks for more than the usual time has declared a slow start. */
    private static final long USUAL_RESTORE_MILLIS = 120_000;

    private static final long SHORTEST_START_MILLIS = 10_000;
    private static final int TIMES_THE_LAST_START = 3;

    /** A kit's recover waits for its own check, unless the service is a daemon. It knows nothing of a probe. */
    private static final long AFTER_RECOVER_MILLIS = 5_000;

    private static final long PAUSE_NANOS = 500_000_000;
    private static final long MILLI = 1_000_000;

    private Repairs() {}

    static void drive(NodeStep step, Resource resource, LocalState.Failed failed, Placement placement) {
        var local = step.local(resource.tag());
        if (!DeferredFailure.mayReact(step, resource)) {
            step.locals.put(resource.tag(), DeferredFailure.of(step, resource, local, failed));
        } else if (!isDue(step, resource, local)) {
            if (failed.note().is(MessageId.SERVICE_SILENT)) { // from now on, the log has it as failed
                step.locals.put(resource.tag(), local.failed(failed.action(), failed.reason()));
            }
            ResourceReconciler.giveUp(step, resource, placement, failed.action(), failed.reason());
        } else if (ResourceReconciler.areChildrenIn(step, resource)) {
            step.locals.put(resource.tag(), local.attempted().withRepair(new RepairProgress(Stage.ON_TRIAL, failed)));
            ResourceReconciler.start(step, resource, Action.RECOVER, placement);
        }
    }

    /** Whether a failed resource is repaired, and not given up. */
    static boolean isDue(NodeStep step, Resource resource, LocalResource local) {
        if (local.repair().stage() == Stage.STOPPING) {
            return true;
        }
        var hasNotHelped = local.repair().stage() != Stage.NONE && step.keeps(Safeguard.FAILED_REPAIR_IS_NOT_REPEATED);
        return local.state() instanceof LocalState.Failed failed
                && (failed.action() == Action.QUICK_CHECK || failed.action() == Action.DEEP_CHECK)
                && resource.policy().localRecovery() == LocalRecovery.ON
                && local.attempts() < ResourceReconciler.ATTEMPTS
                && !(hasNotHelped && hasStandby(step, resource));
    }

    /** An earlier failure there does not count, because that node may have healed. */
    private static boolean hasStandby(NodeStep step, Resource resource) {
        return Candidates.hasAnother(step.cluster, Hierarchies.of(step.cluster, resource.tag()));
    }

    /** A restart whose start fails is a repair that has failed. */
    static LocalResource afterRestart(LocalResource local) {
        var cause = local.repair().cause();
        if (cause == null || local.repair().stage() != Stage.STARTING) {
            return local;
        }
        var reason = failedRestart(local.state().reason(), cause);
        var ended = local.withRepair(RepairProgress.NONE);
        if (local.state() instanceof LocalState.Failed) {
            return ended.failed(Action.RECOVER, reason);
        }
        return local.state() instanceof LocalState.NotStarted
                ? ended.with(new LocalState.NotStarted(Action.RECOVER, reason))
                : local;
    }

    private static String failedRestart(String why, LocalState.Failed cause) {
        return withCause("the restart failed: " + why, cause.action(), cause.reason());
    }

    private static String withCause(String why, Action check, String found) {
        return why + "; " + check.word() + " before that: " + found;
    }

    /** The failed resource gets no further repair. */
    static LocalResource exhausted(LocalResource local) {
        return local.withAttempts(Math.max(local.attempts(), ResourceReconciler.ATTEMPTS));
    }

    /**
     * The members that are to be stopped for a restart. One whose stop is blocked cannot be started again, so its hierarchy is given up.
     */
    static Set<Tag> toStop(NodeStep step, Hierarchy hierarchy, Placement placement) {
        var all = new TreeSet<Tag>();
        for (var tag : hierarchy.members()) {
            var resource = step.cluster.resources().get(tag);
            if (resource == null || !isStopping(step, resource) || placement.phase() != Phase.PLACED) {
                continue;
            }
            var stopped = restartsAlone(step.local(tag)) ? Set.of(tag) : Hierarchies.withAncestors(step.cluster, tag);
            all.addAll(stopped);
            var cause = Objects.requireNonNull(step.local(tag).repair().cause());
            stopped.stream()
                    .map(member -> step.local(member).state())
                    .filter(state -> state instanceof LocalState.Blocked && DeferredFailure.mayReact(step, resource))
                    .findFirst()
                    .ifPresent(blocked -> ResourceReconciler.giveUp(
                            step, resource, placement, Action.RECOVER, failedRestart(blocked.reason(), cause)));
        }
        return all;
    }

    /** A maintenance holds back a restart that has not begun. */
    private static boolean isStopping(NodeStep step, Resource resource) {
        var local = step.local(resource.tag());
        return local.repair().stage() == Stage.STOPPING
                && !(local.state() instanceof LocalState.Deferred)
                && (!(local.state() instanceof LocalState.Failed)
                        || local.running() != null
                        || DeferredFailure.mayReact(step, resource));
    }

    /** Whether it is restarted below the resources that need it. Any other may be in their use, as a file system is. */
    static boolean restartsAlone(LocalResource local) {
        return local.repair().stage() == Stage.STOPPING && isDaemon(local);
    }

    /**
     * The time for a start. One that repairs gets less while a standby is ready, because the service has its whole time there. It gets all of
     * it if it has declared a slow start.
     */
    static long startMillis(NodeStep step, Resource resource, LocalResource local) {
        var whole = resource.policy().timeoutMillis(Action.RESTORE);
        var declared = isDaemon(local) ? Math.max(whole, resource.policy().timeoutMillis(Action.RECOVER)) : whole;
        var last = local.usual().startNanos();
        if (local.repair().stage() == Stage.NONE) {
            return whole;
        } else if (declared > USUAL_RESTORE_MILLIS && step.keeps(Safeguard.SLOW_START_KEEPS_ITS_TIME)) {
            return declared;
        } else if (last == 0 || !hasStandby(step, resource)) {
            return whole;
        }
        return Math.min(whole, Math.max(SHORTEST_START_MILLIS, TIMES_THE_LAST_START * last / MILLI));
    }

    /** Handles the end of a recover. */
    static LocalResource recovered(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        var check = local.state() instanceof LocalState.Failed failed ? failed.action() : Action.QUICK_CHECK;
        var warning = result.warning().isEmpty() ? "" : result.warning() + "; ";
        var reason = withCause(warning + result.reason(), check, local.state().reason());
        return switch (result.outcome()) {
            case OK -> {
                var until = isDaemon(local) || resource.policy().probe().exists()
                        ? step.now + startMillis(step, resource, local) * MILLI
                        : Math.min(
                                step.now + AFTER_RECOVER_MILLIS * MILLI,
                                Objects.requireNonNull(local.running()).deadlineNanos());
                yield local.with(new LocalState.Recovered(
                        until, step.now, "recovered on the same node; verifying", result.warning()));
            }
            case POSTPONED -> local.idle().withRepair(RepairProgress.NONE);
            case CANCELLED -> interrupted(step, local, "recover was cancelled");
            case UNSUPPORTED ->
                wouldStopAPrimary(step, resource, local)
                        ? exhausted(local.idle())
                        : local.idle().withRepair(local.repair().at(Stage.STOPPING));
            case NOT_STARTED -> local.with(new LocalState.NotStarted(Action.RECOVER, reason));
            case FAILED, DRIFTED, UNKNOWN, UNANSWERED, INDETERMINATE, TIMED_OUT -> local.failed(Action.RECOVER, reason);
        };
    }

    /** A daemon is restarted alone. */
    private static boolean wouldStopAPrimary(NodeStep step, Resource resource, LocalResource local) {
        return !isDaemon(local) && PausedParts.wouldStopAPrimary(step.cluster, resource.tag());
    }

    private static boolean isDaemon(LocalResource local) {
        return local.tracking().type() == Tracking.Type.DAEMON;
    }

    /** Handles a recover that was cut short: one check decides. */
    static LocalResource interrupted(NodeStep step, LocalResource local, String why) {
        return local.with(new LocalState.Recovered(step.now, step.now, why, ""));
    }

    /** Handles a check that fails, or gets no answer, after a recover. */
    static LocalResource unconfirmed(
            NodeStep step, LocalResource local, LocalState.Recovered recovered, ActionResult result) {
        var hasEnded = isDaemon(local) && result.detail() == ActionResult.Detail.STOPPED;
        if (hasEnded || step.now >= recovered.untilNanos()) {
            return local.failed(Action.QUICK_CHECK, result.reason() + " (recover did not help)");
        }
        var next = Math.min(step.now + PAUSE_NANOS, recovered.untilNanos());
        return local.with(
                new LocalState.Recovered(recovered.untilNanos(), next, recovered.reason(), recovered.warning()),
                local.streak());
    }

    /** Notes what a healthy check shows: how long the resource takes, and whether its last repair has helped. */
    static LocalResource confirmed(NodeStep step, LocalResource local) {
        var start = local.state() instanceof LocalState.Restored restored
                ? Math.max(1, step.now - restored.startedNanos())
                : local.usual().startNanos();
        var check = step.now - Objects.requireNonNull(local.running()).startedNanos();
        var hasHelped = local.isIn() && local.deep().failures() == 0;
        return local.withUsual(new UsualTimes(start, check))
                .withRepair(hasHelped ? RepairProgress.NONE : local.repair());
    }
}

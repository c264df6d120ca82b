package io.genericark.core.node.resources;

import io.genericark.core.Safeguard;
import io.genericark.core.node.StopProgress;
import io.genericark.core.node.StopProgress.Probe;
import io.genericark.core.node.StopProgress.Release;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.Tracking;
import java.util.function.Predicate;

/**
 * Decides when a resource has stopped on this node. A resource is <i>tracked</i> if ark has seen processes of it here, or has release steps
 * for it. Processes that it has outlived for minutes do not count. Pure.
 *
 * <pre>
 *                   tracked                                          not tracked
 * remove succeeds   Its remaining processes get the rest of          Stopped, unless the check is in use
 *                   remove-timeout, then SIGKILL. Stopped when       and stays healthy.
 *                   they are gone.
 * remove fails      The same release as after a lost lease.          Blocked, unless the check was healthy
 *                   Stopped when no process is left and the steps    before this remove and has failed
 *                   have succeeded, also if there was nothing        after it.
 *                   left to kill.
 * </pre>
 *
 * A check that is in use ({@link Tracking#mayProbe}, {@link Tracking#probesEveryStop}) and stays healthy blocks in every cell; a tracked
 * resource is released first. The kit-host ends the remaining processes before it reports that a remove has succeeded.
 *
 * @param keeps whether a safeguard is in force
 */
record StopRule(Tracking tracking, CheckAfterRemove policy, Predicate<Safeguard> keeps) {

    /** What follows. */
    enum Step {
        PROBE,
        REMOVE,
        RELEASE,
        AWAIT_RELEASE,
        STOPPED,
        BLOCKED
    }

    /** Whether a probe that does not find the service stopped may be repeated. */
    enum Time {
        LEFT,
        OVER
    }

    Step next(StopProgress progress, Time time) {
        if (progress.release() == Release.RUNNING) {
            return Step.AWAIT_RELEASE;
        } else if (progress.release() == Release.FAILED) {
            return Step.BLOCKED;
        }
        return switch (progress.remove()) {
            case PENDING -> needsProbeFirst(progress) ? Step.PROBE : Step.REMOVE;
            case SUCCEEDED -> tracking.probesEveryStop(policy) ? unlessHealthy(progress, time) : Step.STOPPED;
            case FAILED -> afterFailure(progress, time);
            case CONFIRMED -> Step.STOPPED;
        };
    }

    /** The last regular check is too old to show that the service was healthy: a stop often begins because something has just failed. */
    private boolean needsProbeFirst(StopProgress progress) {
        return progress.before() == Probe.NOT_ASKED && !tracking.isTracked() && tracking.mayProbe(policy);
    }

    private Step afterFailure(StopProgress progress, Time time) {
        if (progress.release() == Release.NOT_TRIED && keeps.test(Safeguard.FAILED_REMOVE_IS_RELEASED)) {
            return Step.RELEASE;
        }
        if (isTracked(progress)) {
            return tracking.mayProbe(policy) ? unlessHealthy(progress, time) : Step.STOPPED;
        }
        var wasHealthy = progress.before() == Probe.HEALTHY || !keeps.test(Safeguard.SICK_IS_NOT_STOPPED);
        if (!wasHealthy || !tracking.mayProbe(policy)) {
            return Step.BLOCKED;
        } else if (progress.after() == Probe.FAILED) {
            return Step.STOPPED;
        }
        return progress.after() == Probe.NOT_ASKED || time == Time.LEFT ? Step.PROBE : Step.BLOCKED;
    }

    private Step unlessHealthy(StopProgress progress, Time time) {
        return switch (progress.after()) {
            case NOT_ASKED -> Step.PROBE;
            case FAILED, INCONCLUSIVE -> Step.STOPPED;
            case HEALTHY -> keeps.test(Safeguard.HEALTHY_CHECK_BLOCKS) ? unconfirmed(progress, time) : Step.STOPPED;
            case LOST -> unconfirmed(progress, time);
        };
    }

    /** A release needs no kit-host, so it stands in for a probe that cannot run. */
    private Step unconfirmed(StopProgress progress, Time time) {
        if (time == Time.LEFT) {
            return Step.PROBE;
        } else if (!isTracked(progress)) {
            return Step.BLOCKED;
        } else if (progress.release() == Release.NOT_TRIED) {
            return Step.RELEASE;
        }
        return progress.after() == Probe.LOST ? Step.STOPPED : Step.BLOCKED;
    }

    /** If no kit-host has reported on the resource, what the guard has found is the only observation. */
    private boolean isTracked(StopProgress progress) {
        return tracking.isKnown() ? tracking.isTracked() : progress.release() == Release.SUCCEEDED;
    }
}

package io.genericark.core.node.resources;

import io.genericark.core.Safeguard;
import io.genericark.core.node.StopProgress;
import io.genericark.core.node.StopProgress.Probe;
import io.genericark.core.node.StopProgress.Release;
import io.genericark.core.resource.StopContract;
import io.genericark.core.resource.StopContract.Confirmation;
import io.genericark.core.resource.StopContract.EndedBy;
import java.util.function.Predicate;

/**
 * Decides when a resource has stopped on this node, by its {@link StopContract}. A resource is <i>tracked</i> if the guard can end it: by its
 * processes, or by its release steps. Pure.
 *
 * <pre>
 *                   tracked                                          only its kit can end it
 * remove succeeds   Stopped: the kit-host has ended its remaining    Stopped.
 *                   processes before it reports that.
 * remove fails      The same release as after a lost lease.          Blocked, unless the check fails now and
 *                   Stopped when no process is left and the steps    was healthy before this remove.
 *                   have succeeded, also if there was nothing
 *                   left to kill.
 * </pre>
 *
 * Only a trusted check is called. If it stays healthy, it blocks in every cell; a tracked resource is released first. A failed remove needs
 * no release if the check answers <i>stopped</i>, and blocks nothing if nothing on the node has to end.
 *
 * @param keeps whether a safeguard is in force
 */
record StopRule(StopContract contract, Predicate<Safeguard> keeps) {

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
            case SUCCEEDED ->
                contract.confirmation() == Confirmation.ALWAYS ? unlessHealthy(progress, time) : Step.STOPPED;
            case DOUBTFUL -> Step.PROBE;
            case FAILED -> afterFailure(progress, time);
            case NEEDLESS, CONFIRMED -> Step.STOPPED;
        };
    }

    /** The last regular check is too old to show that the service was healthy: a stop often begins because something has just failed. */
    private boolean needsProbeFirst(StopProgress progress) {
        return progress.before() == Probe.NOT_ASKED && !needsNoKit(progress) && mayProbe();
    }

    private boolean mayProbe() {
        return contract.confirmation() != Confirmation.NEVER;
    }

    private Step afterFailure(StopProgress progress, Time time) {
        if (progress.release() == Release.NOT_TRIED && keeps.test(Safeguard.FAILED_REMOVE_IS_RELEASED)) {
            return Step.RELEASE;
        }
        if (needsNoKit(progress)) {
            return mayProbe() ? unlessHealthy(progress, time) : Step.STOPPED;
        }
        var wasHealthy = progress.before() == Probe.HEALTHY || !keeps.test(Safeguard.SICK_IS_NOT_STOPPED);
        if (!mayProbe() || !wasHealthy) {
            return Step.BLOCKED;
        } else if (progress.after() == Probe.FAILED) {
            return Step.STOPPED;
        }
        return progress.after() == Probe.NOT_ASKED || time == Time.LEFT ? Step.PROBE : Step.BLOCKED;
    }

    private Step unlessHealthy(StopProgress progress, Time time) {
        return switch (progress.after()) {
            case NOT_ASKED -> Step.PROBE;
            case FAILED, STOPPED, INCONCLUSIVE -> Step.STOPPED;
            case HEALTHY -> keeps.test(Safeguard.HEALTHY_CHECK_BLOCKS) ? unconfirmed(progress, time) : Step.STOPPED;
            case LOST -> unconfirmed(progress, time);
        };
    }

    /** A release needs no kit-host, so it stands in for a probe that cannot run. */
    private Step unconfirmed(StopProgress progress, Time time) {
        if (time == Time.LEFT) {
            return Step.PROBE;
        } else if (!needsNoKit(progress)) {
            return Step.BLOCKED;
        } else if (progress.release() == Release.NOT_TRIED) {
            return Step.RELEASE;
        }
        return progress.after() == Probe.LOST ? Step.STOPPED : Step.BLOCKED;
    }

    /** If no kit-host has reported on the resource, what the guard has found is the only observation. */
    private boolean needsNoKit(StopProgress progress) {
        return contract.endedBy() == EndedBy.UNKNOWN
                ? progress.release() == Release.SUCCEEDED
                : contract.isTracked() || contract.endedBy() == EndedBy.NOTHING;
    }
}

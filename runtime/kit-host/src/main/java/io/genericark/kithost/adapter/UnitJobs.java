package io.genericark.kithost.adapter;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import java.time.Duration;
import java.util.List;

/** The job that a timer or a path unit starts. It is meant to end by itself, so a move lets it finish where it can. Blocks meanwhile. */
final class UnitJobs {

    /** The part of the default timeout of {@code remove} in which a job may finish. Clients may be waiting meanwhile. */
    static final Duration GRACE = Duration.ofSeconds(30);

    /** The end of a preparation's time, which is kept for the refusal. */
    private static final Duration MARGIN = Duration.ofSeconds(5);

    private static final long BETWEEN_CHECKS_MILLIS = 500;

    private UnitJobs() {}

    /** Whether what this unit triggers is a job. A socket triggers a daemon, which would never finish. */
    static boolean areStartedBy(String unit) {
        return unit.endsWith(".timer") || unit.endsWith(".path");
    }

    /** Waits for a running job while the service still runs, and refuses the move if that takes too long. */
    static void prepareToLeave(Systemctl systemctl, UnitState trigger) throws KitException {
        KitContext ctx = systemctl.run().ctx();
        for (UnitState job : jobs(systemctl, trigger)) {
            if (!awaitEnd(systemctl, job, ctx.timeLeft().minus(MARGIN))) {
                throw new KitException(
                        KitException.Kind.DENIED,
                        "the job " + job.id() + " is still running",
                        "a move would interrupt it",
                        "try again when it has finished, or end it with `ark resource stop " + ctx.tag()
                                + "`. To wait longer, raise the policy restore-timeout");
            }
        }
    }

    /**
     * Waits for the job of a stopped trigger, as long as that leaves systemd its full time to stop the job. Warns of a last run that has not
     * ended well, because no check follows. Returns whether no run is left to interrupt.
     */
    static boolean letFinish(Systemctl systemctl, UnitState trigger) throws KitException {
        KitContext ctx = systemctl.run().ctx();
        boolean haveEnded = true;
        for (UnitState job : jobs(systemctl, trigger)) {
            UnitState last = job;
            if (isRunning(job)) {
                Duration stop = UnitTimeouts.of(systemctl, job.id()).actions().remove();
                var _ = awaitEnd(systemctl, job, ctx.timeLeft().minus(stop));
                last = systemctl.show(job.id());
            }
            if (isRunning(last)) {
                haveEnded = false;
                ctx.warn("the job " + job.id() + " was stopped before it had finished. Next, on " + ctx.node()
                        + ": journalctl -u " + job.id());
            } else if (last.isFailed()) {
                ctx.warn(failure(systemctl, last));
            }
        }
        return haveEnded;
    }

    static String failure(Systemctl systemctl, UnitState job) {
        return "a run of " + job.id() + " has failed. Next, on "
                + systemctl.run().ctx().node() + ": journalctl -u " + job.id();
    }

    static List<UnitState> jobs(Systemctl systemctl, UnitState trigger) throws KitException {
        return systemctl.show(areStartedBy(trigger.id()) ? trigger.triggered() : List.of());
    }

    private static boolean isRunning(UnitState job) {
        return job.id().endsWith(".service") && !job.isOut() && !job.isExited();
    }

    /** Returns whether the job has ended within this time. */
    private static boolean awaitEnd(Systemctl systemctl, UnitState job, Duration longest) throws KitException {
        if (!isRunning(job)) {
            return true;
        }
        systemctl.run().ctx().log().info("waiting for the job {} to finish", job.id());
        long deadline = System.nanoTime() + longest.toNanos();
        while (System.nanoTime() - deadline < 0) {
            systemctl.run().pause(BETWEEN_CHECKS_MILLIS, "the job " + job.id() + " is still running");
            if (!isRunning(systemctl.show(job.id()))) {
                return true;
            }
        }
        return false;
    }
}

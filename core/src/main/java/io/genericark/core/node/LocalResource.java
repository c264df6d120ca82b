package io.genericark.core.node;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Tracking;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A resource as it is on this node.
 *
 * @param running the action that was started and has not answered
 * @param checkedNanos when an action last showed whether it is in service, or a process of it has exited
 * @param streak the quickChecks since the last healthy one
 * @param attempts actions with an unknown outcome, and repairs, since the resource was last stable
 * @param excusedNanos since when timeouts have not counted because the node stalled; {@link #NEVER} after a healthy check
 * @param tracking as of the kit-host's last answer
 */
@RecordBuilder
public record LocalResource(
        LocalState state,
        @Nullable Running running,
        long checkedNanos,
        CheckStreak streak,
        int attempts,
        LastDeepCheck deep,
        long excusedNanos,
        Tracking tracking,
        RepairProgress repair,
        UsualTimes usual)
        implements LocalResourceBuilder.With {
    /** Never checked, or not checked again. */
    public static final long NEVER = Long.MAX_VALUE;

    public static final LocalResource OUT = new LocalResource(
            new LocalState.Out(""),
            null,
            Lease.NONE,
            CheckStreak.NONE,
            0,
            LastDeepCheck.NONE,
            NEVER,
            Tracking.UNKNOWN,
            RepairProgress.NONE,
            UsualTimes.UNKNOWN);

    public static LocalResource out(String reason) {
        return OUT.with(new LocalState.Out(reason));
    }

    /** Nothing of it runs any more. A restart goes on with what is known about the resource. */
    public LocalResource stopped(String warning) {
        return repair.stage() == RepairProgress.Stage.STOPPING
                ? with(new LocalState.Out(warning)).withRepair(repair.at(RepairProgress.Stage.STARTING))
                : out(warning);
    }

    /** Whether a started action is being cancelled. */
    public enum Pending {
        WORKING,
        CANCELLING
    }

    /**
     * An action that was started and has not answered.
     *
     * @param stalledNanos how much of its time the node stood still or got no CPU
     */
    @RecordBuilder
    public record Running(
            long actionId, Action action, long startedNanos, long deadlineNanos, long stalledNanos, Pending pending)
            implements LocalResourceRunningBuilder.With {}

    /** True when nothing of it can run here: it is not in service, nothing of it was left by a failure, and no action is running. */
    public boolean isOut() {
        return (state instanceof LocalState.Out
                        || state instanceof LocalState.NotStarted
                        || state instanceof LocalState.GaveWay)
                && running == null;
    }

    public boolean isIn() {
        return state instanceof LocalState.In;
    }

    /** The number of quickChecks that failed in a row. */
    public int failures() {
        return streak.failures();
    }

    /** What the operator should know about it; empty when there is nothing to say. */
    public Message note() {
        if (state instanceof LocalState.Restored restored) {
            return restored.note();
        } else if (state instanceof LocalState.Failed failed) {
            return failed.note();
        }
        if (!(state instanceof LocalState.In in)) {
            return state instanceof LocalState.Silent silent ? silent.message() : Message.dynamic(state.reason());
        }
        var warning = in.warning();
        if (deep.warning().isEmpty()) {
            return warning;
        }
        if (warning.id() == null) {
            return Message.dynamic(warning.isEmpty() ? deep.warning() : warning + "; " + deep.warning());
        }
        var values = new ArrayList<>(warning.values()); // the last one is the reason
        values.add(Message.dynamic(values.removeLast() + "; " + deep.warning()));
        return warning.withValues(values);
    }

    /** When the next action is due without another event. */
    long nextActionNanos() {
        return switch (state) {
            case LocalState.In in -> in.nextCheckNanos();
            case LocalState.Restored restored -> restored.nextCheckNanos();
            case LocalState.Recovered recovered -> recovered.nextCheckNanos();
            case LocalState.Silent silent -> silent.nextCheckNanos();
            case LocalState.Deferred deferred -> deferred.nextCheckNanos();
            case LocalState.GaveWay gaveWay -> gaveWay.waitsUntilNanos();
            case LocalState.Blocked blocked -> blocked.nextRemoveNanos();
            case LocalState.Stopping stop -> stop.isReleasing() ? NEVER : stop.nextProbeNanos();
            case LocalState.Out _,
                    LocalState.Unsure _,
                    LocalState.Adopted _,
                    LocalState.NotIn _,
                    LocalState.Failed _,
                    LocalState.NotStarted _ -> NEVER;
        };
    }

    public LocalResource starting(long actionId, Action action, long now, long deadlineNanos) {
        return withRunning(new Running(actionId, action, now, deadlineNanos, 0, Pending.WORKING));
    }

    public LocalResource cancelling() {
        return running == null ? this : withRunning(running.withPending(Pending.CANCELLING));
    }

    /** The running action has lost this much more time, but not more than it has had. */
    public LocalResource stalled(long nanos, long now) {
        return running == null
                ? this
                : withRunning(
                        running.withStalledNanos(Math.min(running.stalledNanos + nanos, now - running.startedNanos)));
    }

    /** The running action has only waited so far, and has all of its time left. */
    public LocalResource waitedUntil(long now) {
        return running == null
                ? this
                : withRunning(running.with()
                        .startedNanos(now)
                        .deadlineNanos(now + running.deadlineNanos - running.startedNanos)
                        .stalledNanos(0)
                        .build());
    }

    public LocalResource idle() {
        return withRunning(null);
    }

    /** Enters a state, with no action running and no failed checks. */
    public LocalResource with(LocalState next) {
        return with(next, CheckStreak.NONE);
    }

    /** Enters a state after a check that was not healthy, with no action running. */
    public LocalResource with(LocalState next, CheckStreak checks) {
        return with().state(next).running(null).streak(checks).build();
    }

    /**
     * Records what the kit-host has observed. A result that does not come from the kit-host has no observations, and the earlier ones stay.
     */
    public LocalResource observed(Tracking next) {
        return next.isKnown() ? withTracking(next) : this;
    }

    public LocalResource in(long now, long nextCheck, String warning) {
        return in(now, nextCheck, Message.dynamic(warning), null, CheckStreak.NONE);
    }

    private LocalResource in(
            long now, long nextCheck, Message warning, LocalState.@Nullable Drift drift, CheckStreak checks) {
        var since = state instanceof LocalState.In in ? in.sinceNanos() : now;
        return with().state(new LocalState.In(since, nextCheck, warning, drift))
                .running(null)
                .checkedNanos(now)
                .streak(checks)
                .repair(repair.isRestart() ? repair.at(RepairProgress.Stage.ON_TRIAL) : repair)
                .build();
    }

    private LocalState.@Nullable Drift drift() {
        return state instanceof LocalState.In in ? in.drift() : null;
    }

    private String warning() {
        return state instanceof LocalState.In in ? in.warning().text() : "";
    }

    /** Marks the resource as in service with a recover pending. Until then, the warning keeps what the last recover said about the same drift. */
    public LocalResource drifted(long now, long nextCheck, String what) {
        var known = drift();
        var warning = known != null && known.what().equals(what) ? warning() : what;
        return in(
                now,
                nextCheck,
                Message.dynamic(warning),
                new LocalState.Drift(what, LocalState.Repair.PENDING),
                CheckStreak.NONE);
    }

    /** Makes the next quickCheck due now. After a bad check the interval stays: it is the time that the policy gives a service to heal. */
    public LocalResource withCheckDue(long now) {
        if (state instanceof LocalState.In in && in.nextCheckNanos() != NEVER && streak.equals(CheckStreak.NONE)) {
            var due = new LocalState.In(in.sinceNanos(), now, in.warning(), in.drift());
            return with().state(due).checkedNanos(now).build();
        }
        return this;
    }

    /** Keeps the resource in service, and schedules the recover that an operator has asked for. */
    public LocalResource withRepairPending(LocalState.In in) {
        var drift = new LocalState.Drift("an operator asked for a repair", LocalState.Repair.PENDING);
        return with(new LocalState.In(in.sinceNanos(), in.nextCheckNanos(), in.warning(), drift), streak);
    }

    /** Keeps the resource in service, and records that the pending recover has started. */
    public LocalResource repairing(LocalState.In in) {
        return withState(in.repairing());
    }

    /** Keeps the resource in service with the drift that a recover did not repair. */
    public LocalResource stillDrifted(long now, long nextCheck, String warning) {
        return in(now, nextCheck, Message.dynamic(warning), drift(), CheckStreak.NONE);
    }

    /** Keeps the resource in service after an inconclusive check. */
    public LocalResource checkInconclusive(long now, long nextCheck, String why) {
        return in(now, nextCheck, Message.of(MessageId.CHECK_INCONCLUSIVE, Message.unstructured(why)), null, streak);
    }

    /** Keeps the resource in service after a check that the service did not answer. Each new warning is an event, so the last one stays. */
    public LocalResource unanswered(long now, long nextCheck, CheckStreak checks, int enough, String why) {
        var note = checks.unanswered() >= enough
                        && state instanceof LocalState.In in
                        && in.warning().is(MessageId.CHECK_UNANSWERED)
                ? in.warning()
                : Message.of(
                        MessageId.CHECK_UNANSWERED,
                        Math.min(checks.unanswered(), enough),
                        enough,
                        Message.unstructured(why));
        return in(now, nextCheck, note, null, checks);
    }

    public LocalResource checkFailed(long now, long nextCheck, int enough, String why) {
        var checks = streak.withFailure(sinceChecked(now));
        var count = reportedFailures(checks.failures(), enough);
        var note = Message.of(MessageId.CHECK_FAILED, count, enough, Message.unstructured(why));
        return in(now, nextCheck, note, null, checks);
    }

    /**
     * The number of failed checks that a warning names. Each new warning is an event, so a long series would push out all other events. If
     * the policy tolerates more than 100 failures, the number is therefore rounded down to a power of ten from the tenth one on.
     */
    public static int reportedFailures(int count, int enough) {
        if (enough <= 100 || count < 10) {
            return count;
        }
        var rounded = 10;
        while (rounded <= count / 10) {
            rounded *= 10;
        }
        return rounded;
    }

    public long sinceChecked(long now) {
        return isIn() && checkedNanos != Lease.NONE ? now - checkedNanos : 0;
    }

    /** How long before the latest bad check the service last showed life, for a report; 0 while it counts as in service. */
    public long silentMillis() {
        return isIn() ? 0 : streak.silentNanos() / 1_000_000;
    }

    public LocalResource failed(Action action, String why) {
        return with(new LocalState.Failed(action, why), streak);
    }

    public LocalResource blocked(long nextRemove, String why) {
        return with(new LocalState.Blocked(nextRemove, why)).attempted();
    }

    public LocalResource attempted() {
        return withAttempts(attempts + 1);
    }
}

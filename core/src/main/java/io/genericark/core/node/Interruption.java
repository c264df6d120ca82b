package io.genericark.core.node;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.PausedParts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A resource has gone out of service on this node, and the log does not show that yet. The node reports it until the log does, even if the
 * resource runs again by then. Otherwise an outage without quorum would leave no difference to report.
 *
 * @param epoch of the placement that was interrupted
 * @param sinceNanos when the resource last showed life
 * @param releasedNanos when the node stopped or released the resource after it had failed; otherwise {@link Lease#NONE}
 * @param isStartLogged whether the log has shown it in service; if not, there is nothing to correct, and the next start only tells the time
 */
public record Interruption(
        long epoch, ResourceState state, Message note, long sinceNanos, long releasedNanos, boolean isStartLogged) {
    private static final long MILLI = 1_000_000;

    /** A resource that was released with all others. */
    public static LocalResource released(NodeStep step) {
        return LocalResource.out("released: " + step.activityReason);
    }

    /** Records that a release has ended everything that was in service here at this time. */
    static void ofAll(NodeStep step, long sinceNanos) {
        for (var tag : List.copyOf(step.interruptions.keySet())) {
            if (ofThisEpoch(step, tag) == null) {
                step.interruptions.remove(tag);
            }
        }
        var note = released(step).note();
        step.locals.forEach((tag, local) -> {
            var known = pending(step, tag);
            if (known != null) {
                step.interruptions.put(tag, known.releasedAt(sinceNanos));
            } else if (local.isIn()) {
                var epoch = step.cluster.placementOf(tag).epoch();
                var isLogged = step.cluster.statusOf(tag, step.self).state().inService();
                step.interruptions.put(
                        tag, new Interruption(epoch, ResourceState.OSU, note, sinceNanos, Lease.NONE, isLogged));
            }
        });
    }

    /** Begins or ends the interruption of a resource that this node owns, by its state here and in the log. */
    public static void track(NodeStep step, Tag tag, Placement placement, ResourceState state) {
        var isToRun = placement.phase() == Phase.PLACED && PausedParts.isToRun(step.cluster, tag);
        var isBelievedToRun =
                isToRun && step.cluster.statusOf(tag, step.self).state().inService();
        var known = ofThisEpoch(step, tag);
        if (isToRun && known != null && known.isStartLogged == isBelievedToRun) {
            if (state == ResourceState.OSU) {
                step.interruptions.put(tag, known.releasedAt(step.now));
            }
            return;
        }
        if (isBelievedToRun && !state.inService()) {
            var local = step.local(tag);
            var since = known != null ? known.sinceNanos : step.now - local.silentMillis() * MILLI;
            step.interruptions.put(
                    tag, new Interruption(placement.epoch(), state, local.note(), since, Lease.NONE, true));
        } else {
            step.interruptions.remove(tag);
        }
    }

    private Interruption releasedAt(long nanos) {
        return state == ResourceState.OSU || releasedNanos != Lease.NONE
                ? this
                : new Interruption(epoch, state, note, sinceNanos, nanos, isStartLogged);
    }

    public static @Nullable Interruption pending(NodeStep step, Tag tag) {
        var interruption = ofThisEpoch(step, tag);
        return interruption != null && interruption.isStartLogged ? interruption : null;
    }

    private static @Nullable Interruption ofThisEpoch(NodeStep step, Tag tag) {
        var interruption = step.interruptions.get(tag);
        return interruption != null
                        && interruption.epoch == step.cluster.placementOf(tag).epoch()
                ? interruption
                : null;
    }

    /** How long ago the resource last showed life, for the report of a failure or of the start after it. */
    public static long silentMillis(NodeStep step, Tag tag) {
        var interruption = ofThisEpoch(step, tag);
        return interruption != null
                ? (step.now - interruption.sinceNanos) / MILLI
                : step.local(tag).silentMillis();
    }

    /** For how long the resource has been in service without the log showing it; 0 unless its report is overdue. */
    public static long servingMillis(NodeStep step, Tag tag) {
        return step.local(tag).state() instanceof LocalState.In in
                        && step.now - in.sinceNanos() >= step.retryNanos()
                        && !step.cluster.statusOf(tag, step.self).state().inService()
                ? (step.now - in.sinceNanos()) / MILLI
                : 0;
    }

    /** How long ago a release ended the resource, if it had failed before and the log shows neither; otherwise 0. */
    public static long releasedMillis(NodeStep step, Tag tag) {
        var interruption = pending(step, tag);
        return interruption != null && interruption.releasedNanos != Lease.NONE
                ? Math.max(1, (step.now - interruption.releasedNanos) / MILLI)
                : 0;
    }

    /** Returns this interruption after a pause that the clock did not count. */
    public Interruption agedBy(long nanos) {
        var released = releasedNanos == Lease.NONE ? Lease.NONE : releasedNanos - nanos;
        return new Interruption(epoch, state, note, sinceNanos - nanos, released, isStartLogged);
    }
}

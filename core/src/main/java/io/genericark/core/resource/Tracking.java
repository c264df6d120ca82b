package io.genericark.core.resource;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * What a node has observed about a resource, and what its kit declares. {@code StopContracts} resolves these facts into the
 * {@link StopContract} that decisions read.
 *
 * @param hasReleaseSteps whether its kit has registered any since its last restore. The default step, its remove, does not count
 * @param whenStopped how the check of a kit without a type has failed before a start, if it has
 * @param hasNothingToRelease whether its kit declares that nothing has to end on a node that fails
 * @param lacksOwnHome only in stored logs; no rule reads it
 * @param releaseMillis how long its release steps may take unless a policy says otherwise; 0 for the cluster's release time
 * @param missesHangs whether its kit cannot notice a hang, because it has no check or only asks whether the service runs
 */
@RecordBuilder
public record Tracking(
        Processes processes,
        boolean hasReleaseSteps,
        Check check,
        Answer whenStopped,
        boolean hasNothingToRelease,
        Type type,
        boolean lacksOwnHome,
        long releaseMillis,
        boolean missesHangs)
        implements TrackingBuilder.With {

    /** Of a kit that declares neither its type nor that it has nothing to release. */
    public Tracking(Processes processes, boolean hasReleaseSteps, Check check, Answer whenStopped) {
        this(processes, hasReleaseSteps, check, whenStopped, false, Type.UNDECLARED, false, 0, false);
    }

    /** No kit-host has reported on the resource. */
    public static final Tracking UNKNOWN = new Tracking(Processes.UNKNOWN, false, Check.NONE, Answer.NOT_ASKED);

    /** What the kit says that it runs. */
    public enum Type {
        UNDECLARED,
        /** The processes that its restore leaves are the service. */
        DAEMON,
        /** Something else on the node keeps the service. */
        MANAGED,
        /** Nothing on the node has to end. */
        EXTERNAL
    }

    /** The processes of the resource that carry its mark. */
    public enum Processes {
        UNKNOWN,
        /** No process was seen, or none that lasted until the resource was healthy. */
        NONE,
        SEEN,
        /** The processes of the last restore have all ended before the resource was healthy. */
        ENDED_EARLY,
        /** Only from version 0.7.0, like {@link #ESCAPED}. Both mean the same as {@link #NONE}. */
        OUTLIVED,
        ESCAPED
    }

    /** What the kit says about calling its check for a stopped service. */
    public enum Check {
        /** The kit has no check. */
        NONE,
        /** The resource is replicated, so a standby runs after the remove. */
        REPLICATED,
        DECLARED_ON,
        DECLARED_OFF,
        /** Undeclared, and also the standby check: the {@code status} of an init script. */
        PROMISED,
        /** Only in stored logs, where it means the same as {@link #DECLARED_OFF}. */
        PRESUMED_OFF,
        UNDECLARED
    }

    /** An answer of the check. {@link #HEALTHY} and {@link #UNKNOWN} come only from version 0.7.0, and mean the same as {@link #NOT_ASKED}. */
    public enum Answer {
        NOT_ASKED,
        HEALTHY,
        FAILED,
        UNANSWERED,
        UNKNOWN
    }

    /** What the log of a cluster can hold whose upgrade from 0.7.0 is not finished. */
    public Tracking beforeLevel11() {
        return withReleaseMillis(0).withMissesHangs(false);
    }

    public boolean isKnown() {
        return processes != Processes.UNKNOWN;
    }

    /** Whether the kit's own remove is the release step, because the kit has registered none. */
    public boolean isReleasedByRemove() {
        return isKnown()
                && !hasReleaseSteps
                && (type == Type.MANAGED || (type == Type.UNDECLARED && !hasNothingToRelease));
    }

    /** Whether the kit has no type, and the processes of its start are taken for the service. */
    public boolean runsByProcesses() {
        return type == Type.UNDECLARED && (processes == Processes.SEEN || processes == Processes.ENDED_EARLY);
    }

    /** Whether the check has been seen to fail for the stopped service. */
    public boolean hasNoticedAStop() {
        return whenStopped == Answer.FAILED || isSilentWhenStopped();
    }

    /** Whether the check times out for the stopped service. */
    public boolean isSilentWhenStopped() {
        return whenStopped == Answer.UNANSWERED;
    }
}

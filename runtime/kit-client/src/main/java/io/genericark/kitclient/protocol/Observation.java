package io.genericark.kitclient.protocol;

/**
 * What a kit-host has observed about a resource, and what the kit declares. The core's {@code Tracking} has the same constants, and explains
 * them.
 *
 * @param whenStopped what the check has answered while the resource was stopped
 */
public record Observation(
        Processes processes, boolean hasReleaseSteps, Check check, Answer whenStopped, boolean hasNothingToRelease) {

    /** Of a kit that does not declare that it has nothing to release. */
    public Observation(Processes processes, boolean hasReleaseSteps, Check check, Answer whenStopped) {
        this(processes, hasReleaseSteps, check, whenStopped, false);
    }

    /** The processes of the resource that carry its mark. */
    public enum Processes {
        NONE,
        SEEN,
        ENDED_EARLY,
        OUTLIVED,
        /** The service has outlived its processes for minutes. */
        ESCAPED
    }

    /** What the kit says about calling its check for a stopped service. */
    public enum Check {
        NONE,
        REPLICATED,
        DECLARED_ON,
        DECLARED_OFF,
        PROMISED,
        PRESUMED_OFF,
        UNDECLARED
    }

    /** An answer of the check. */
    public enum Answer {
        NOT_ASKED,
        HEALTHY,
        FAILED,
        UNANSWERED,
        UNKNOWN
    }
}

package io.genericark.core.resource;

/**
 * What a node has observed about a resource, and what its kit declares. {@code StopRule} decides from it when the resource has stopped.
 *
 * @param hasReleaseSteps whether its kit has registered any since its last restore
 * @param whenStopped what the check has answered while the resource was stopped: before a start, or after a remove
 * @param hasNothingToRelease whether its kit declares that nothing has to end on a node that fails
 */
public record Tracking(
        Processes processes, boolean hasReleaseSteps, Check check, Answer whenStopped, boolean hasNothingToRelease) {

    /** Of a kit that does not declare that it has nothing to release. */
    public Tracking(Processes processes, boolean hasReleaseSteps, Check check, Answer whenStopped) {
        this(processes, hasReleaseSteps, check, whenStopped, false);
    }

    /** No kit-host has reported on the resource. */
    public static final Tracking UNKNOWN = new Tracking(Processes.UNKNOWN, false, Check.NONE, Answer.NOT_ASKED);

    /** The processes of the resource that carry its mark. */
    public enum Processes {
        UNKNOWN,
        /** No process was seen, or none that lasted until the resource was healthy. */
        NONE,
        SEEN,
        /** The processes of the last restore have all ended before the resource was healthy. */
        ENDED_EARLY,
        /** All processes have ended, and the resource is still healthy: something else may have started it again, or the check lags behind. */
        OUTLIVED,
        /** The resource has outlived its processes for longer than a check lags, so their end says nothing about the service. */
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
        /** The contract of the kit's kind promises a check that notices a stop, as that of OCF agents and init scripts does. */
        PROMISED,
        /** The kit declares nothing, but its check asks AWS, or its code moves a route or a record. */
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

    public boolean isKnown() {
        return processes != Processes.UNKNOWN;
    }

    public boolean hasSeenProcesses() {
        return processes == Processes.SEEN || processes == Processes.ENDED_EARLY || processes == Processes.OUTLIVED;
    }

    /** Whether ark can stop the resource without its kit. */
    public boolean isTracked() {
        return hasSeenProcesses() || hasReleaseSteps;
    }

    /** Whether the resource seems to run where neither a kill nor a release step reaches it. */
    public boolean hasEscaped() {
        return (processes == Processes.OUTLIVED || processes == Processes.ESCAPED) && !hasReleaseSteps;
    }

    /** Whether the resource may keep running when the guard has released everything that it can find. */
    public boolean mayOutlastRelease() {
        return isKnown() && !hasNothingToRelease && (!isTracked() || hasEscaped());
    }

    /** Whether the operator or the kit has said if the check confirms a stop. */
    public boolean isDecided(CheckAfterRemove policy) {
        return policy != CheckAfterRemove.AUTO
                || check == Check.DECLARED_ON
                || check == Check.DECLARED_OFF
                || check == Check.REPLICATED;
    }

    /**
     * Whether a healthy answer of the check means that the resource has not stopped. The policy or the kit has declared that, or the check has
     * once noticed a stop. Any other check may always pass, or may start the service itself.
     */
    public boolean isCheckTrusted(CheckAfterRemove policy) {
        return mayProbe(policy)
                && (isDecided(policy) || whenStopped == Answer.FAILED || whenStopped == Answer.UNANSWERED);
    }

    /**
     * Whether a node that does not own the resource may call the check, and may take a healthy answer for a copy that runs there. A check that
     * was healthy where the resource had not been started sees something that the nodes share, such as a DNS record.
     */
    public boolean findsLocalCopy(CheckAfterRemove policy) {
        return isCheckTrusted(policy) && whenStopped != Answer.HEALTHY;
    }

    /** Whether the check may be called for a service that should be stopped. */
    public boolean mayProbe(CheckAfterRemove policy) {
        return switch (check) {
            case NONE, REPLICATED -> false;
            case DECLARED_ON -> policy != CheckAfterRemove.OFF;
            case DECLARED_OFF, PRESUMED_OFF -> policy == CheckAfterRemove.ON;
            case PROMISED, UNDECLARED ->
                policy == CheckAfterRemove.AUTO ? whenStopped != Answer.HEALTHY : policy == CheckAfterRemove.ON;
        };
    }

    /** Whether the check is called after a remove that has succeeded, too. Processes that ark has seen end make that unnecessary. */
    public boolean probesEveryStop(CheckAfterRemove policy) {
        return mayProbe(policy)
                && (check != Check.UNDECLARED || policy == CheckAfterRemove.ON || processes != Processes.SEEN);
    }

    /** A node that got the resource by a move has no answer of its own yet, and takes over that of the last owner. */
    public Tracking inheriting(Tracking lastOwners) {
        var theirs = lastOwners.whenStopped;
        return isKnown() && whenStopped == Answer.NOT_ASKED && theirs != Answer.UNKNOWN
                ? new Tracking(processes, hasReleaseSteps, check, theirs, hasNothingToRelease)
                : this;
    }

    /** What nodes of version 0.5.0 can read. */
    public Tracking withoutReleaseDeclaration() {
        return new Tracking(processes, hasReleaseSteps, check, whenStopped);
    }
}

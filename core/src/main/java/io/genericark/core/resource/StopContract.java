package io.genericark.core.resource;

/**
 * What ends a resource, and what its check proves. Every decision about a stop, or about a copy on another node, reads this value.
 * {@code StopContracts} resolves it.
 *
 * @param isCheckTrusted whether a healthy answer means that the service runs on the node that has asked. No other check is called for a
 *     resource that should be stopped, because it may pass anyway, or start the service
 */
public record StopContract(EndedBy endedBy, boolean isCheckTrusted, Confirmation confirmation) {

    /** What ends the resource if its remove does not. */
    public enum EndedBy {
        /** No kit-host has reported on the resource. */
        UNKNOWN,
        PROCESSES,
        RELEASE_STEPS,
        PROCESSES_AND_STEPS,
        /** Nothing on the node has to end. */
        NOTHING,
        /** Only its remove, which the guard calls when the lease ends. */
        ONLY_KIT
    }

    /** When a stop calls the check. */
    public enum Confirmation {
        NEVER,
        AFTER_FAILED_REMOVE,
        ALWAYS
    }

    /** Whether the guard can stop the resource without its kit. */
    public boolean isTracked() {
        return switch (endedBy) {
            case PROCESSES, RELEASE_STEPS, PROCESSES_AND_STEPS -> true;
            case UNKNOWN, NOTHING, ONLY_KIT -> false;
        };
    }
}

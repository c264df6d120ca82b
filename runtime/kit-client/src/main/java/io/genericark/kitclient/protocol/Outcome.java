package io.genericark.kitclient.protocol;

import io.genericark.api.KitException;

/** How an action ended. */
public enum Outcome {
    /** Restore, remove, recover, plan, trace or preflight reached its goal. */
    OK,
    /** quickCheck or deepCheck saw the resource in service. */
    HEALTHY,
    /** quickCheck or deepCheck saw the resource in service, with a problem that {@code recover} should fix. */
    DRIFTED,
    /** quickCheck or deepCheck saw the resource not in service. */
    FAILED,
    /** quickCheck or deepCheck could not tell, for instance because it threw. */
    UNKNOWN,
    /** quickCheck or deepCheck got no answer from the service itself. */
    UNANSWERED,
    /** See {@link KitException.Kind#TRANSIENT}. */
    TRANSIENT,
    /** See {@link KitException.Kind#INDETERMINATE}. */
    INDETERMINATE,
    /** See {@link KitException.Kind#DENIED}. */
    DENIED,
    /** See {@link KitException.Kind#BROKEN}. */
    BROKEN,
    /** See {@link KitException.Kind#NOT_STARTED}. */
    NOT_STARTED,
    /** A restore has given way to another node, and has written nothing. */
    GAVE_WAY,
    /** A restore has given way to another node after a write whose outcome is unknown. */
    GAVE_WAY_UNSURE,
    /** A restore or remove has to be ordered again: loading its kit or a first check took too much of its time, or the service is still saving. */
    NOT_LOADED,
    /** The action timed out. */
    TIMED_OUT,
    /** The node cancelled the action. */
    CANCELLED,
    /** The kit does not support the action. */
    UNSUPPORTED;

    /** Whether a check with this outcome has found the resource in service. */
    public boolean isInService() {
        return this == HEALTHY || this == DRIFTED;
    }

    /** Whether a start with this outcome has left nothing to remove. */
    public boolean hasLeftNothing() {
        return this == NOT_STARTED || this == GAVE_WAY || this == GAVE_WAY_UNSURE;
    }

    /** The outcome of an action that threw. */
    public static Outcome of(KitException.Kind kind) {
        return switch (kind) {
            case TRANSIENT -> TRANSIENT;
            case INDETERMINATE -> INDETERMINATE;
            case DENIED -> DENIED;
            case BROKEN -> BROKEN;
            case NOT_STARTED -> NOT_STARTED;
        };
    }
}

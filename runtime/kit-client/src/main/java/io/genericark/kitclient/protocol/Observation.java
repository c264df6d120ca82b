package io.genericark.kitclient.protocol;

import io.genericark.api.Ability;
import java.util.Set;

/**
 * What a kit-host has observed about a resource, and what the kit declares. The core's {@code Tracking} and {@code ActionResult} have the
 * same constants, and explain them.
 *
 * @param detail about the action that has just ended
 */
public record Observation(
        Processes processes,
        boolean hasReleaseSteps,
        Check check,
        Answer whenStopped,
        boolean hasNothingToRelease,
        ServiceType type,
        ForcedStop forcedStop,
        Detail detail,
        boolean missesHangs) {

    /** Of a kit whose check can notice a hang. */
    public Observation(
            Processes processes,
            boolean hasReleaseSteps,
            Check check,
            Answer whenStopped,
            boolean hasNothingToRelease,
            ServiceType type,
            ForcedStop forcedStop,
            Detail detail) {
        this(processes, hasReleaseSteps, check, whenStopped, hasNothingToRelease, type, forcedStop, detail, false);
    }

    /** Of a kit that declares neither its type nor that it has nothing to release. */
    public Observation(Processes processes, boolean hasReleaseSteps, Check check, Answer whenStopped) {
        this(
                processes,
                hasReleaseSteps,
                check,
                whenStopped,
                false,
                ServiceType.UNDECLARED,
                ForcedStop.QUICK,
                Detail.NONE);
    }

    public Observation with(Detail next) {
        return new Observation(
                processes,
                hasReleaseSteps,
                check,
                whenStopped,
                hasNothingToRelease,
                type,
                forcedStop,
                next,
                missesHangs);
    }

    public Observation with(ForcedStop next) {
        return new Observation(
                processes, hasReleaseSteps, check, whenStopped, hasNothingToRelease, type, next, detail, missesHangs);
    }

    public Observation missingHangs() {
        return new Observation(
                processes, hasReleaseSteps, check, whenStopped, hasNothingToRelease, type, forcedStop, detail, true);
    }

    /**
     * What the guard does after it has killed the resource's processes.
     *
     * @param millis how long its release steps may take unless a policy says otherwise; 0 for the cluster's release time
     * @param isRemove whether only the kit's own remove ends the service
     */
    public record ForcedStop(long millis, boolean isRemove) {
        public static final ForcedStop QUICK = new ForcedStop(0, false);
    }

    /** What the kit says that it runs. */
    public enum ServiceType {
        UNDECLARED,
        DAEMON,
        MANAGED,
        EXTERNAL;

        public static ServiceType declaredBy(Set<Ability> abilities) {
            if (abilities.contains(Ability.DAEMON)) {
                return DAEMON;
            } else if (abilities.contains(Ability.MANAGED)) {
                return MANAGED;
            }
            return abilities.contains(Ability.EXTERNAL) ? EXTERNAL : UNDECLARED;
        }
    }

    /** What else is known about an action that has not succeeded. */
    public enum Detail {
        NONE,
        STOPPED,
        RETURNED_FAILURE
    }

    /** The processes of the resource that carry its mark. */
    public enum Processes {
        NONE,
        SEEN,
        ENDED_EARLY
    }

    /** What the kit says about calling its check for a stopped service. */
    public enum Check {
        NONE,
        REPLICATED,
        DECLARED_ON,
        DECLARED_OFF,
        PROMISED,
        UNDECLARED;

        /** What these abilities say, unless the resource is replicated. */
        public static Check declaredBy(Set<Ability> abilities) {
            boolean hasCheck = abilities.contains(Ability.QUICK_CHECK);
            if (hasCheck && abilities.contains(Ability.CHECK_AFTER_REMOVE)) {
                return DECLARED_ON;
            } else if (abilities.contains(Ability.NO_CHECK_AFTER_REMOVE) || abilities.contains(Ability.ADDRESS)) {
                return DECLARED_OFF;
            } else if (!hasCheck) {
                return NONE;
            }
            return switch (ServiceType.declaredBy(abilities)) {
                case DAEMON, MANAGED -> DECLARED_ON;
                case EXTERNAL -> DECLARED_OFF;
                case UNDECLARED -> UNDECLARED;
            };
        }
    }

    /** How the check has failed for the stopped service, if it has. */
    public enum Answer {
        NOT_ASKED,
        FAILED,
        UNANSWERED
    }
}

package io.genericark.core.stop;

import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.StopContract;
import io.genericark.core.resource.StopContract.Confirmation;
import io.genericark.core.resource.StopContract.EndedBy;
import io.genericark.core.resource.Tracking;

/**
 * The one place that says what ends a resource, and what its check proves. Pure.
 *
 * <pre>
 * type        is ended by                            a stop calls a trusted check
 * daemon      its processes                          if it has found no process to end
 * managed     its release steps                      always
 * none        the same, and its processes if any     always, unless remove has succeeded and those processes have ended
 * external    nothing                                never
 * </pre>
 *
 * A type makes the check trusted. Without one, it is trusted once it has failed for the stopped service. The kit's {@code checkAfterRemove}
 * overrides that, and the policy {@code check-after-remove} overrides the kit.
 */
public final class StopContracts {
    private StopContracts() {}

    public static StopContract of(Resource resource, Tracking facts) {
        return of(resource.policy().checkAfterRemove(), facts);
    }

    public static StopContract of(CheckAfterRemove policy, Tracking facts) {
        var isTrusted = isTrusted(policy, facts);
        return new StopContract(
                endedBy(facts), isTrusted, isTrusted ? confirmation(policy, facts) : Confirmation.NEVER);
    }

    private static EndedBy endedBy(Tracking facts) {
        if (!facts.isKnown()) {
            return EndedBy.UNKNOWN;
        } else if (facts.type() == Tracking.Type.DAEMON || facts.runsByProcesses()) {
            return facts.hasReleaseSteps() ? EndedBy.PROCESSES_AND_STEPS : EndedBy.PROCESSES;
        } else if (facts.hasReleaseSteps()) {
            return EndedBy.RELEASE_STEPS;
        }
        return facts.type() == Tracking.Type.EXTERNAL ? EndedBy.NOTHING : EndedBy.ONLY_KIT;
    }

    private static boolean isTrusted(CheckAfterRemove policy, Tracking facts) {
        return switch (facts.check()) {
            case NONE, REPLICATED -> false;
            case DECLARED_ON -> policy != CheckAfterRemove.OFF;
            case DECLARED_OFF, PRESUMED_OFF -> policy == CheckAfterRemove.ON;
            case PROMISED, UNDECLARED ->
                policy == CheckAfterRemove.AUTO ? facts.hasNoticedAStop() : policy == CheckAfterRemove.ON;
        };
    }

    /** The end of the service's processes is proof enough, and some checks notice it late. */
    private static Confirmation confirmation(CheckAfterRemove policy, Tracking facts) {
        if (facts.processes() != Tracking.Processes.SEEN || policy == CheckAfterRemove.ON) {
            return Confirmation.ALWAYS;
        } else if (facts.type() == Tracking.Type.DAEMON) {
            return Confirmation.NEVER;
        }
        return facts.check() == Tracking.Check.UNDECLARED ? Confirmation.AFTER_FAILED_REMOVE : Confirmation.ALWAYS;
    }

    /**
     * Whether the check is asked if the service has stopped, before the guard is called for a remove that has failed in time. Many programs
     * fail to stop what has crashed.
     */
    public static boolean mayHaveStoppedAnyway(CheckAfterRemove policy, Tracking facts, Failure failure) {
        var contract = of(policy, facts);
        return contract.isCheckTrusted()
                && switch (facts.type()) {
                    case UNDECLARED -> failure == Failure.RETURNED && !contract.isTracked();
                    case MANAGED -> true;
                    case DAEMON, EXTERNAL -> false;
                };
    }

    /** How a remove has reported its failure. */
    public enum Failure {
        THROWN,
        RETURNED
    }
}

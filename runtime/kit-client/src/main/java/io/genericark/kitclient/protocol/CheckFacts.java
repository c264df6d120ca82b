package io.genericark.kitclient.protocol;

/**
 * What the cluster's log says about the check of a resource.
 *
 * @param policy the policy {@code check-after-remove}
 * @param whenStopped what the last owner knew about the check's answer for the stopped resource
 * @param ranByProcesses whether the service ran by its processes when it was last in service
 */
public record CheckFacts(Policy policy, Observation.Answer whenStopped, boolean ranByProcesses) {
    public static final CheckFacts NONE = new CheckFacts(Policy.AUTO, Observation.Answer.NOT_ASKED, false);

    /** Whether the operator has said that the check confirms a stop. */
    public enum Policy {
        AUTO,
        ON,
        OFF
    }
}

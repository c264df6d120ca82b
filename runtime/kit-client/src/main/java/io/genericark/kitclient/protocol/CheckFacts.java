package io.genericark.kitclient.protocol;

import java.util.Optional;

/**
 * What the cluster's log says about the check of a resource.
 *
 * @param policy the policy {@code check-after-remove}
 * @param whenStopped what the last owner knew about the check's answer for the stopped resource
 * @param ranByProcesses whether the service ran by its processes when it was last in service
 * @param probe what the running service must answer
 * @param hasFailed whether the resource has failed on this node, so that its stop is no planned one
 */
public record CheckFacts(
        Policy policy,
        Observation.Answer whenStopped,
        boolean ranByProcesses,
        Optional<ProbeFacts> probe,
        boolean hasFailed) {
    public static final CheckFacts NONE = new CheckFacts(Policy.AUTO, Observation.Answer.NOT_ASKED, false);

    /** Of a resource without a probe that has not failed. */
    public CheckFacts(Policy policy, Observation.Answer whenStopped, boolean ranByProcesses) {
        this(policy, whenStopped, ranByProcesses, Optional.empty(), false);
    }

    /** Whether the operator has said that the check confirms a stop. */
    public enum Policy {
        AUTO,
        ON,
        OFF
    }
}

package io.genericark.api;

import java.util.Optional;

/** The result of a check. A check that could not be made is {@link Unknown}, not a failure. */
public sealed interface Health {

    /**
     * The resource is in service.
     *
     * @param warning something that needs attention all the same, in one line; the resource is then shown as ISU
     */
    record Healthy(Optional<String> warning) implements Health {}

    /**
     * The resource is in service on this node, but part of it is not in its desired state: clients in another region are routed to
     * the wrong node, or a replica lags behind. Shown as ISU. The runtime calls {@code recover}; its result never causes a failover.
     *
     * @param reason what differs, in one line
     */
    record Drifted(String reason) implements Health {}

    /**
     * The resource is not in service. Leads to local recovery or failover.
     *
     * @param reason what was seen, in one line
     */
    record Failed(String reason) implements Health {}

    /**
     * Nothing of the resource runs on this node. Where it should be in service, this counts like {@link Failed}. But a failed service may
     * still act, so only this answer shows that a {@link Ability#MANAGED} resource has stopped although its {@code remove} has failed.
     *
     * @param reason what was seen, in one line
     * @since 0.7.0
     */
    record Stopped(String reason) implements Health {}

    /**
     * The check could not tell whether the resource is in service. Shown, logged and counted; never causes a failover by itself.
     *
     * @param reason why not, in one line
     */
    record Unknown(String reason) implements Health {}

    /**
     * The service itself did not answer, although nothing else prevented the check. Shown like {@link Unknown}; several in a row (policy
     * {@code unanswered}, 3 by default) lead to recovery on the node, then to a failover. Never use it for an AWS or other remote API that
     * did not answer, or for a service that answered that it is busy: that is {@link Unknown}.
     *
     * @param reason what did not answer, and for how long, in one line
     */
    record Unanswered(String reason) implements Health {}

    /**
     * In service.
     *
     * @return healthy, without warning
     */
    static Health healthy() {
        return new Healthy(Optional.empty());
    }

    /**
     * In service, with something that needs attention.
     *
     * @param warning what needs attention, in one line
     * @return healthy, with warning
     */
    static Health healthy(String warning) {
        return new Healthy(Optional.of(warning));
    }

    /**
     * In service, with something for {@code recover} to fix.
     *
     * @param reason what differs, in one line
     * @return drifted
     */
    static Health drifted(String reason) {
        return new Drifted(reason);
    }

    /**
     * Not in service.
     *
     * @param reason what was seen, in one line
     * @return failed
     */
    static Health failed(String reason) {
        return new Failed(reason);
    }

    /**
     * Nothing of the resource runs on this node.
     *
     * @param reason what was seen, in one line
     * @return stopped
     * @since 0.7.0
     */
    static Health stopped(String reason) {
        return new Stopped(reason);
    }

    /**
     * Could not be checked.
     *
     * @param reason why not, in one line
     * @return unknown
     */
    static Health unknown(String reason) {
        return new Unknown(reason);
    }

    /**
     * The service itself did not answer.
     *
     * @param reason what did not answer, in one line
     * @return unanswered
     */
    static Health unanswered(String reason) {
        return new Unanswered(reason);
    }
}

package io.genericark.core.node;

import io.genericark.core.resource.Tracking;

/**
 * How an action ended.
 *
 * @param reason one sentence; empty when the action succeeded
 * @param warning what the operator should know although the resource is in service
 * @param tracking what the kit-host has observed about the resource by the end of the action
 */
public record ActionResult(
        Outcome outcome, String reason, String warning, Tracking tracking, GaveWay gaveWay, Detail detail) {
    public static final ActionResult OK = new ActionResult(Outcome.OK, "", "");

    public ActionResult(Outcome outcome, String reason, String warning, Tracking tracking, GaveWay gaveWay) {
        this(outcome, reason, warning, tracking, gaveWay, Detail.NONE);
    }

    public ActionResult(Outcome outcome, String reason, String warning, Tracking tracking) {
        this(outcome, reason, warning, tracking, GaveWay.NO);
    }

    public ActionResult(Outcome outcome, String reason, String warning) {
        this(outcome, reason, warning, Tracking.UNKNOWN);
    }

    public static ActionResult of(Outcome outcome, String reason) {
        return new ActionResult(outcome, reason, "");
    }

    /** What else is known about an action that has not succeeded. */
    public enum Detail {
        NONE,
        /** The check has found the service stopped, and not just sick. */
        STOPPED,
        /** The remove of an undeclared kit has returned its failure instead of throwing it. */
        RETURNED_FAILURE
    }

    /** Whether a restore with the outcome NOT_STARTED has only given way to another node. */
    public enum GaveWay {
        NO,
        BEFORE_WRITING,
        /** A write of the kit may have taken effect. */
        AFTER_WRITING
    }

    /** What is known after an action. Unknown means neither failed nor ok. */
    public enum Outcome {
        OK,
        /** A check found the resource in service, with a detail that {@code recover} should repair. */
        DRIFTED,
        FAILED,
        /**
         * Restore or recover failed, and the kit has verified that nothing of the resource runs on this node: there is
         * nothing to remove and nothing to release. It fails again until something changes on this node.
         */
        NOT_STARTED,
        /** A check was inconclusive. */
        UNKNOWN,
        /** The service itself did not answer a check. */
        UNANSWERED,
        /** A request was sent, and it is unknown whether it took effect: run quickCheck first. */
        INDETERMINATE,
        TIMED_OUT,
        CANCELLED,
        /** The kit was not called, because it was not loaded in time. Nothing has changed, and a restore or remove is ordered again. */
        POSTPONED,
        /** The kit has no such action. */
        UNSUPPORTED
    }
}

package io.genericark.node.execution;

import io.genericark.core.node.ActionResult;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Tracking;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;

/** Translates between the kit-host's terms and the core's. */
final class KitActions {
    private KitActions() {}

    static KitAction of(Action action) {
        return switch (action) {
            case RESTORE -> KitAction.RESTORE;
            case REMOVE -> KitAction.REMOVE;
            case QUICK_CHECK, PROBE -> KitAction.QUICK_CHECK;
            case RECOVER -> KitAction.RECOVER;
            case DEEP_CHECK -> KitAction.DEEP_CHECK;
            case PREPARE_MOVE -> KitAction.PREPARE_MOVE;
        };
    }

    /**
     * The core's view of an answer: it distinguishes known failures from unknown ones, and leaves details to the
     * reason.
     */
    static ActionResult result(Action action, FromHost.Finished finished) {
        if (action == Action.PROBE && finished.observation().isEmpty()) { // the kit was not called
            return ActionResult.of(ActionResult.Outcome.POSTPONED, finished.reason());
        }
        var outcome = switch (finished.outcome()) {
            case OK, HEALTHY -> ActionResult.Outcome.OK;
            case DRIFTED -> ActionResult.Outcome.DRIFTED;
            case FAILED, TRANSIENT, DENIED, BROKEN -> ActionResult.Outcome.FAILED;
            case NOT_STARTED, GAVE_WAY, GAVE_WAY_UNSURE -> ActionResult.Outcome.NOT_STARTED;
            case NOT_LOADED -> ActionResult.Outcome.POSTPONED;
            case UNKNOWN -> ActionResult.Outcome.UNKNOWN;
            case UNANSWERED -> ActionResult.Outcome.UNANSWERED;
            case INDETERMINATE -> ActionResult.Outcome.INDETERMINATE;
            case TIMED_OUT -> ActionResult.Outcome.TIMED_OUT;
            case CANCELLED -> ActionResult.Outcome.CANCELLED;
            case UNSUPPORTED -> ActionResult.Outcome.UNSUPPORTED;
        };
        return new ActionResult(
                outcome,
                finished.reason(),
                finished.warning(),
                tracking(finished),
                gaveWay(finished.outcome()),
                finished.observation()
                        .map(seen -> ActionResult.Detail.valueOf(seen.detail().name()))
                        .orElse(ActionResult.Detail.NONE));
    }

    private static ActionResult.GaveWay gaveWay(Outcome outcome) {
        if (outcome == Outcome.GAVE_WAY) {
            return ActionResult.GaveWay.BEFORE_WRITING;
        }
        return outcome == Outcome.GAVE_WAY_UNSURE ? ActionResult.GaveWay.AFTER_WRITING : ActionResult.GaveWay.NO;
    }

    static Tracking tracking(FromHost.Finished finished) {
        return finished.observation()
                .map(seen -> new Tracking(
                        Tracking.Processes.valueOf(seen.processes().name()),
                        seen.hasReleaseSteps(),
                        Tracking.Check.valueOf(seen.check().name()),
                        Tracking.Answer.valueOf(seen.whenStopped().name()),
                        seen.hasNothingToRelease(),
                        Tracking.Type.valueOf(seen.type().name()),
                        false,
                        seen.forcedStop().millis(),
                        seen.missesHangs()))
                .orElse(Tracking.UNKNOWN);
    }
}

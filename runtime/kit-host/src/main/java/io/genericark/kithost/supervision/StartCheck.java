package io.genericark.kithost.supervision;

import io.genericark.api.Ownership;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.Answer;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kitclient.protocol.Observation.Detail;
import io.genericark.kitclient.protocol.Outcome;
import java.util.Set;

/**
 * The calls of the check in one start of a kit without a type. Used by the action's thread; blocks.
 *
 * <pre>
 * before an operator's start       until it has once failed there, which makes it trusted
 * the action returned a failure    that counts, unless the check finds the service running
 * </pre>
 */
record StartCheck(KitCalls calls, SupervisedResource resource) {

    /** Performs the restore or recover. */
    Reply start() throws InterruptedException {
        boolean ranBefore = needsAnswer() && passesWhileStopped();
        Reply reply = calls.call(calls.request().action());
        if (reply.detail() == Detail.RETURNED_FAILURE && !ranBefore) { // a check that has passed before proves nothing
            return afterFailure(reply.reason());
        }
        return ranBefore && reply.outcome().hasLeftNothing() // so it has to be removed
                ? reply.with(
                        reply.outcome() == Outcome.GAVE_WAY_UNSURE ? Outcome.INDETERMINATE : Outcome.BROKEN,
                        reply.reason())
                : reply;
    }

    /** A check that has never failed may be blind, and then only the end of the processes shows a crash. */
    void afterProcessesEnded() {
        if (isUnproven()) {
            warn(
                    "says healthy, although all processes of the start have ended, and it has never noticed a stopped service");
        }
    }

    /** No move waits for the answer. Outside of a cluster, no other node takes over. */
    private boolean needsAnswer() {
        ActionRequest request = calls.request();
        return request.action() == KitAction.RESTORE
                && request.isObserved()
                && request.facts().ownership().cause() == Ownership.Cause.START
                && isUnproven();
    }

    private boolean isUnproven() {
        ActionRequest request = calls.request();
        return request.facts().check().policy() == CheckFacts.Policy.AUTO
                && Set.of(Check.UNDECLARED, Check.PROMISED).contains(Supervision.checkOf(calls))
                && resource.whenStopped(request) == Answer.NOT_ASKED;
    }

    private boolean passesWhileStopped() throws InterruptedException {
        Reply seen = calls.checkWithin(calls.context().timeLeft().dividedBy(4));
        if (seen.hasAskedElsewhere()) {
            return false; // what AWS answers says nothing about this node
        } else if (seen.outcome() == Outcome.FAILED || seen.outcome() == Outcome.UNANSWERED) {
            resource.setWhenStopped(seen.outcome() == Outcome.FAILED ? Answer.FAILED : Answer.UNANSWERED);
        } else if (seen.outcome().isInService()) {
            warn(
                    "said healthy before the service was started: it ran outside of the cluster, or the check cannot notice"
                            + " a dead service, or the check starts it");
        } else if (seen.outcome() == Outcome.UNKNOWN) {
            warn("cannot notice a dead service: for the stopped service its result was unknown (" + seen.reason()
                    + ")");
        }
        return seen.outcome().isInService();
    }

    private Reply afterFailure(String failure) throws InterruptedException {
        if (!calls.checkWithin(calls.timeForCheck()).outcome().isInService()) {
            return Reply.of(Outcome.BROKEN, failure);
        }
        calls.context()
                .warn(failure + ", but quickCheck finds the service running. Next: make "
                        + calls.request().action().word() + " of kit "
                        + calls.request().kit() + " succeed if the service already runs");
        return Reply.OK;
    }

    private void warn(String what) {
        calls.context()
                .warn("quickCheck of " + calls.request().tag() + " " + what + ". Next: make quickCheck of kit "
                        + calls.request().kit() + " fail while the service is stopped");
    }
}

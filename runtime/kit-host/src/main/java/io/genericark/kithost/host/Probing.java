package io.genericark.kithost.host;

import io.genericark.api.Ability;
import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.ProbeFacts;
import io.genericark.kithost.calls.ServiceProbe;
import io.genericark.kithost.calls.StateCheck;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.supervision.Declaration;
import io.genericark.kithost.supervision.KitCalls;
import io.genericark.kithost.supervision.Reply;
import io.genericark.process.FileAccess;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Adds the policy {@code probe} to the checks of a running service, which include those that confirm a start. A check that confirms a stop
 * keeps the kit's own reply, because a service that fails its probe may still run. Used by the action's thread; blocks.
 */
record Probing(KitCalls calls, ActionContext context, Children children) {

    Reply after(Reply reply) throws InterruptedException {
        ActionRequest request = calls.request();
        ProbeFacts probe = request.facts().check().probe().orElse(null);
        boolean isOfRunningService = request.isRegularCheck() || request.isInspection();
        if (probe == null
                || !isOfRunningService
                || !(reply.outcome().isInService() || reply.outcome() == Outcome.UNSUPPORTED)) {
            return reply;
        }
        context.assumeLocalCheck();
        KitCall.Answer seen =
                ask(probe, context.timeLeft().multipliedBy(19).dividedBy(20)); // the rest is for the answer
        if (seen.outcome() != Outcome.HEALTHY) {
            return Reply.of(seen.outcome(), "probe: " + seen.reason());
        }
        return reply.outcome() == Outcome.UNSUPPORTED ? Reply.of(Outcome.HEALTHY, "") : reply;
    }

    /** As a step with processes of its own, so that what a command leaves is killed, and is not taken for the service. */
    private KitCall.Answer ask(ProbeFacts probe, Duration longest) throws InterruptedException {
        Duration timeout = Collections.max(List.of(longest, Duration.ofMillis(1)));
        ActionContext step = context.forStep(KitAction.QUICK_CHECK, timeout);
        step.startClock();
        try {
            step.readParameters(calls.kit());
            var health = new ActionProcesses(children, step, KitAction.QUICK_CHECK, FileAccess.CURRENT.rootDirectory())
                    .during(new ServiceProbe(probe, timeout)::ask);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return KitCall.health(health, step);
        } catch (KitException e) {
            return KitCall.Answer.of(Outcome.UNKNOWN, Reasons.of(e));
        }
    }

    /** Notes whether the kit alone would miss a hang. That follows from declarations, and holds with or without a probe. */
    static Observation completed(Observation seen, RecoveryKit kit) {
        boolean hasService = switch (seen.type()) {
            case DAEMON, MANAGED -> true;
            case EXTERNAL -> false;
            case UNDECLARED -> seen.processes() == Observation.Processes.SEEN;
        };
        boolean hasCheck = kit.abilities().contains(Ability.QUICK_CHECK)
                && Declaration.of(kit).has(KitAction.QUICK_CHECK);
        boolean misses = kit instanceof StateCheck check ? check.missesHangs() : hasService && !hasCheck;
        return misses ? seen.missingHangs() : seen;
    }
}

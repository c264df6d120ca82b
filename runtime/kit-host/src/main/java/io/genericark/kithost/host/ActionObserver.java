package io.genericark.kithost.host;

import io.genericark.api.Ability;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.secrets.Masking;
import io.genericark.kithost.tracking.TrackedResource;
import java.util.Optional;
import java.util.Set;

/** Tells a {@link TrackedResource} of one action, and reads what is known after it. Used by the action's thread; blocks. */
final class ActionObserver {
    private static final Set<KitAction> OBSERVED =
            Set.of(KitAction.RESTORE, KitAction.RECOVER, KitAction.QUICK_CHECK, KitAction.REMOVE);

    /** @param observation empty if the kit was not called, unless the node has to decide on a remove without it */
    record Result(KitCall.Answer answer, Optional<Observation> observation) {}

    private final ActionRequest request;
    private final TrackedResources resources;
    private final TrackedResource tracked;

    ActionObserver(ActionRequest request, TrackedResources resources) {
        this.request = request;
        this.resources = resources;
        this.tracked = resources.of(request);
    }

    /**
     * Whether an action's processes are observed. Only a node decides from observations, and an administrator's trace may
     * run another version of the kit.
     */
    static boolean observes(ActionRequest request) {
        return OBSERVED.contains(request.action())
                && !request.traced()
                && request.facts().ownership().owner().isPresent();
    }

    void before() {
        tracked.inherit(request.facts().check().whenStopped());
        if (request.action() == KitAction.RESTORE) {
            tracked.beforeRestore();
        } else if (request.action() == KitAction.REMOVE) {
            tracked.beforeRemove();
        } else if (isRegularCheck()) {
            tracked.beforeCheck();
        }
    }

    /** @param secrets those that the action has used */
    Result after(KitCall.Answer answer, Optional<RecoveryKit> called, Masking secrets) {
        if (called.isEmpty()) {
            boolean isRemove = request.action() == KitAction.REMOVE;
            return new Result(answer, isRemove ? Optional.of(tracked.observation(Check.NONE)) : Optional.empty());
        }
        Check declared = resources.declaredBy(called.get(), request);
        if (request.action() == KitAction.RESTORE || request.action() == KitAction.RECOVER) {
            tracked.afterStart(secrets);
        } else if (isRegularCheck()) {
            tracked.afterCheck(answer.outcome());
            tracked.runsVersion(() -> resources.version(request));
        } else if (request.action() == KitAction.REMOVE) {
            tracked.afterRemove(answer.outcome());
        } else if (isOwner() && isUndecided(declared)) {
            tracked.afterProbe(answer.outcome(), () -> resources.version(request));
        }
        Set<Ability> abilities = called.get().abilities();
        Observation found = tracked.observation(declared);
        Observation seen = new Observation(
                found.processes(),
                found.hasReleaseSteps(),
                found.check(),
                found.whenStopped(),
                abilities.contains(Ability.NOTHING_TO_RELEASE) || abilities.contains(Ability.ADDRESS));
        return isRegularCheck() && answer.outcome() == Outcome.FAILED && tracked.hasStartEnded(declared)
                ? endedEarly(answer, seen)
                : new Result(answer, Optional.of(seen));
    }

    private Result endedEarly(KitCall.Answer answer, Observation seen) {
        String printed = tracked.lastOutput();
        String reason = answer.reason() + "; all of its processes have ended"
                + (printed.isEmpty() ? "" : ", and printed last: " + printed);
        // once the service has run, the core knows whether it does so by its processes
        boolean waits = request.facts().ownership().lastOwner().isEmpty() && tracked.mayHaveLeftAClient();
        return new Result(
                KitCall.Answer.of(Outcome.FAILED, reason),
                Optional.of(
                        waits
                                ? seen
                                : new Observation(
                                        Observation.Processes.ENDED_EARLY,
                                        seen.hasReleaseSteps(),
                                        seen.check(),
                                        seen.whenStopped(),
                                        seen.hasNothingToRelease())));
    }

    /** On any other node, the answer of a check may be about the owner. */
    private boolean isOwner() {
        return request.facts().ownership().owner().equals(Optional.of(resources.node()));
    }

    private boolean isUndecided(Check declared) {
        return request.facts().check().policy() == CheckFacts.Policy.AUTO
                && (declared == Check.UNDECLARED || declared == Check.PROMISED);
    }

    private boolean isRegularCheck() {
        return request.action() == KitAction.QUICK_CHECK && request.epoch() > 0;
    }
}

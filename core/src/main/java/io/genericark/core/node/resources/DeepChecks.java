package io.genericark.core.node.resources;

import io.genericark.core.node.ActionResult;
import io.genericark.core.node.LastDeepCheck;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;

/**
 * Runs the deepChecks of a resource in service, as often as its policy says. What they find is a warning. Only if the kit says that the
 * resource is not in service, it counts like a failed quickCheck: after a recover it is checked deeply again soon, because a
 * quickCheck may not see the fault.
 */
final class DeepChecks {
    private DeepChecks() {}

    static void drive(NodeStep step, Resource resource, LocalState.In in, Placement placement) {
        var local = step.local(resource.tag());
        var last = local.deep();
        var interval = Math.min(resource.policy().deepCheckMillis(), Policy.LONGEST_MILLIS);
        var pause = last.failures() > 0 ? resource.policy().intervalMillis() : interval;
        if (interval <= 0) {
            if (!last.equals(LastDeepCheck.NONE)) {
                step.locals.put(resource.tag(), local.withDeep(LastDeepCheck.NONE));
            }
        } else if (step.hasReached(Math.max(in.sinceNanos(), last.endedNanos()) + pause * 1_000_000)) {
            ResourceReconciler.start(step, resource, Action.DEEP_CHECK, placement);
        }
    }

    static LocalResource checked(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        return switch (result.outcome()) {
            case OK -> found(step, local, 0, result.warning());
            case DRIFTED -> found(step, local, 0, "deepCheck: " + result.reason());
            case FAILED, NOT_STARTED -> failed(step, resource, local, result.reason());
            case UNKNOWN, UNANSWERED, INDETERMINATE, TIMED_OUT -> inconclusive(step, local, result.reason());
            case UNSUPPORTED ->
                found(step, local, 0, "the kit has no deepCheck, so the policy deep-check-interval has no effect");
            case CANCELLED, POSTPONED -> local.idle();
        };
    }

    static LocalResource inconclusive(NodeStep step, LocalResource local, String why) {
        return found(step, local, local.deep().failures(), "the last deepCheck was inconclusive: " + why);
    }

    private static LocalResource failed(NodeStep step, Resource resource, LocalResource local, String why) {
        var count = local.deep().failures() + 1;
        var enough = resource.policy().failuresToAct();
        var reported = LocalResource.reportedFailures(count, enough);
        return count < enough
                ? found(step, local, count, "deepCheck failed, " + reported + " of " + enough + " in a row: " + why)
                : found(step, local, count, "").failed(Action.DEEP_CHECK, why);
    }

    private static LocalResource found(NodeStep step, LocalResource local, int failures, String warning) {
        return local.idle().withDeep(new LastDeepCheck(step.now, failures, warning));
    }
}

package io.genericark.core.node.resources;

import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.node.CheckStreak;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.Hierarchies;

/**
 * A service that does not answer its quickChecks. One missing answer changes nothing; as many in a row as the policy says lead to a
 * recover, and then to another node.
 *
 * <pre>
 * In         unanswered too often                     Silent, recover pending
 * Silent     recover                                  Recovered, and checked at once
 * Recovered  unanswered too often                     Silent, recover tried
 * Silent     after recover, or without local recovery given up, unless it has failed on every other node that can take it;
 *                                                     then it stays, and is checked as usual
 * Silent     an answer                                as for a resource that is In
 * </pre>
 *
 * So each node is tried once, and a service that is silent on all of them stops moving. One that has no other node is restarted in place,
 * like one that has crashed.
 */
final class SilentService {
    private SilentService() {}

    /** Handles a check that the service did not answer. */
    static LocalResource unanswered(NodeStep step, Resource resource, LocalResource local, String why) {
        var enough = resource.policy().unansweredToAct();
        var next = ActionOutcomes.nextCheck(step, resource);
        var checks = local.streak().withoutAnswer(local.sinceChecked(step.now));
        if (local.state() instanceof LocalState.Silent) {
            return unchanged(step, resource, local);
        } else if (local.state() instanceof LocalState.Recovered recovered) {
            return checks.unanswered() < enough
                    ? local.with(recovered, checks)
                    : silent(next, local, checks, why, LocalState.Silent.Stage.RECOVER_TRIED);
        }
        return checks.unanswered() < enough
                ? local.unanswered(step.now, next, enough, why)
                : silent(next, local, checks, why, LocalState.Silent.Stage.RECOVER_PENDING);
    }

    /** Handles a service that does not answer after a successful restore. A recover would only repeat that restore. */
    static LocalResource afterRestore(
            NodeStep step, Resource resource, LocalResource local, CheckStreak checks, String why) {
        return silent(
                ActionOutcomes.nextCheck(step, resource), local, checks, why, LocalState.Silent.Stage.RECOVER_TRIED);
    }

    private static LocalResource silent(
            long nextCheck, LocalResource local, CheckStreak checks, String why, LocalState.Silent.Stage stage) {
        return local.with(new LocalState.Silent(nextCheck, checks.unanswered(), why, stage), checks);
    }

    /** Handles a check that showed nothing new about a silent service. */
    static LocalResource unchanged(NodeStep step, Resource resource, LocalResource local) {
        return local.state() instanceof LocalState.Silent silent
                ? local.with(silent.checkedNextAt(ActionOutcomes.nextCheck(step, resource)), local.streak())
                : local.idle();
    }

    static void drive(NodeStep step, Resource resource, LocalResource local, Placement placement) {
        if (!(local.state() instanceof LocalState.Silent silent) || !ResourceReconciler.isWatched(step, resource)) {
            return;
        }
        var why = "no answer, " + silent.times() + " in a row: " + silent.why();
        if (!DeferredFailure.mayReact(step, resource)) {
            step.locals.put(
                    resource.tag(),
                    DeferredFailure.of(step, resource, local, new LocalState.Failed(Action.QUICK_CHECK, why)));
            return;
        }
        if (isRecoverPending(resource, local, silent)) {
            if (ResourceReconciler.areChildrenIn(step, resource)) {
                var tried = silent.at(LocalState.Silent.Stage.RECOVER_TRIED);
                step.locals.put(
                        resource.tag(), local.with(tried, local.streak()).attempted());
                ResourceReconciler.start(step, resource, Action.RECOVER, placement);
                return;
            }
        } else if (!hasFailedEverywhereElse(step, resource.tag())) {

            step.locals.put(resource.tag(), ActionOutcomes.giveUp(local, Action.QUICK_CHECK, why));
            ResourceReconciler.giveUp(step, resource, placement, Action.QUICK_CHECK, why);
            return;
        } else if (silent.stage() != LocalState.Silent.Stage.STAYS) {
            step.locals.put(resource.tag(), local.with(silent.at(LocalState.Silent.Stage.STAYS), local.streak()));
        }
        if (step.hasReached(silent.nextCheckNanos())) {
            ResourceReconciler.start(step, resource, Action.QUICK_CHECK, placement);
        }
    }

    private static boolean isRecoverPending(Resource resource, LocalResource local, LocalState.Silent silent) {
        return silent.stage() == LocalState.Silent.Stage.RECOVER_PENDING
                && resource.policy().localRecovery() == LocalRecovery.ON
                && local.attempts() < ResourceReconciler.ATTEMPTS;
    }

    private static boolean hasFailedEverywhereElse(NodeStep step, Tag tag) {
        var hierarchy = Hierarchies.of(step.cluster, tag);
        return step.keeps(Safeguard.SILENT_EVERYWHERE_STAYS)
                && !Candidates.isAnotherLeft(step.cluster, hierarchy)
                && Candidates.hasAnother(step.cluster, hierarchy);
    }
}

package io.genericark.core.node.resources;

import io.genericark.core.Safeguard;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.CheckStreak;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.LocalState.Failed;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.Hierarchies;
import java.util.Objects;

/**
 * A service that does not answer its quickChecks. The node asks again at once, until the service answers or the {@linkplain
 * Policy#silenceMillis time for silence} is over. Then the service hangs, which is a failure like any other.
 *
 * <p>A service that has never answered since its start may as well work, behind a check that is wrong. So when it has failed on all other
 * nodes, it stays for ten minutes before it moves on.
 */
final class SilentService {
    /** Limits how often a check is repeated that gives up at once. */
    private static final int CHECKS_PER_INTERVAL = 10;

    private static final long SHORTEST_CHECK_MILLIS = 3_000;
    private static final long STAY_NANOS = 600_000_000_000L;
    private static final long MILLI = 1_000_000;

    private SilentService() {}

    /** The time for the next check. The last one ends with the time for silence, unless the service has always been slow. */
    static long checkMillis(Policy policy, LocalResource local) {
        var whole = policy.timeoutMillis(Action.QUICK_CHECK);
        if (!local.isIn() || local.streak().unanswered() == 0 || policy.unansweredToAct() == 0) {
            return whole;
        }
        var left = policy.silenceMillis() - local.streak().unansweredNanos() / MILLI;
        var least = Math.max(SHORTEST_CHECK_MILLIS, 2 * local.usual().checkNanos() / MILLI);
        return Math.min(whole, Math.max(left, least));
    }

    /** A check that was cut short had no time to tell that the service is still silent. */
    static ActionResult whenCutShort(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        var running = Objects.requireNonNull(local.running());
        var isCutShort = running.action() == Action.QUICK_CHECK
                && result.outcome() == ActionResult.Outcome.UNKNOWN
                && local.streak().unanswered() > 0
                && step.now >= running.deadlineNanos()
                && running.deadlineNanos() - running.startedNanos()
                        < resource.policy().timeoutMillis(Action.QUICK_CHECK) * MILLI;
        return isCutShort
                ? new ActionResult(ActionResult.Outcome.UNANSWERED, result.reason(), "", result.tracking())
                : result;
    }

    /** The streak with the running check, which has got no answer. */
    private static CheckStreak counted(NodeStep step, Resource resource, LocalResource local) {
        var running = Objects.requireNonNull(local.running());
        var waited = step.now - running.startedNanos();
        return local.streak().withoutAnswer(local.sinceChecked(step.now), Math.max(waited, paceNanos(resource)));
    }

    private static long paceNanos(Resource resource) {
        return resource.policy().intervalMillis() * MILLI / CHECKS_PER_INTERVAL;
    }

    /** One missing answer may be chance. */
    private static boolean hangs(NodeStep step, Policy policy, CheckStreak checks) {
        return !step.keeps(Safeguard.SHORT_SILENCE_IS_TOLERATED)
                || (checks.unanswered() >= Math.min(policy.unansweredToAct(), 2)
                        && checks.unansweredNanos() / MILLI >= policy.silenceMillis());
    }

    /** Handles a regular check that the service did not answer. */
    static LocalResource unanswered(NodeStep step, Resource resource, LocalResource local, String why) {
        if (local.state() instanceof LocalState.Silent) {
            return unchanged(step, resource, local);
        }
        var checks = counted(step, resource, local);
        if (hangs(step, resource.policy(), checks)) {
            return local.with(Failed.hung(checks.unanswered(), why), checks);
        }
        var next = Objects.requireNonNull(local.running()).startedNanos() + paceNanos(resource);
        return local.unanswered(
                step.now, Math.max(step.now, next), checks, resource.policy().unansweredToAct(), why);
    }

    /** Handles a service that has not answered since its start. A repair would only repeat that start. */
    static LocalResource afterRestore(
            NodeStep step, Resource resource, LocalResource local, CheckStreak checks, String why) {
        return hasFailedEverywhereElse(step, resource)
                ? local.with(
                        new LocalState.Silent(step.now + STAY_NANOS, ActionOutcomes.nextCheck(step, resource), why),
                        checks)
                : Repairs.exhausted(local.with(Failed.hung(checks.unanswered(), why), checks));
    }

    /** Handles a check that showed nothing new about a silent service. */
    static LocalResource unchanged(NodeStep step, Resource resource, LocalResource local) {
        return local.state() instanceof LocalState.Silent silent
                ? local.with(silent.checkedNextAt(ActionOutcomes.nextCheck(step, resource)), local.streak())
                : local.idle();
    }

    static void drive(NodeStep step, Resource resource, LocalState.Silent silent, Placement placement) {
        var local = step.local(resource.tag());
        if (!ResourceReconciler.isWatched(step, resource)) {
            return;
        }
        var isOver = step.hasReached(silent.untilNanos()) && step.keeps(Safeguard.SILENT_STAY_ENDS);
        if (isOver || !hasFailedEverywhereElse(step, resource)) {
            var hung = Failed.hung(local.streak().unanswered(), silent.why());
            var failed = Repairs.exhausted(local.with(hung, local.streak()));
            step.locals.put(resource.tag(), failed);
            Repairs.drive(step, resource, hung, placement);
        } else if (step.hasReached(silent.nextCheckNanos())) {
            ResourceReconciler.start(step, resource, Action.QUICK_CHECK, placement);
        }
    }

    private static boolean hasFailedEverywhereElse(NodeStep step, Resource resource) {
        var hierarchy = Hierarchies.of(step.cluster, resource.tag());
        return step.keeps(Safeguard.SILENT_EVERYWHERE_STAYS)
                && !Candidates.isAnotherLeft(step.cluster, hierarchy)
                && Candidates.hasAnother(step.cluster, hierarchy);
    }
}

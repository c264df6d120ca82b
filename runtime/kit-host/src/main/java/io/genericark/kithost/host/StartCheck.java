package io.genericark.kithost.host;

import io.genericark.api.KitContext;
import io.genericark.api.Ownership;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.Observation.Answer;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.adapter.AdapterKit;
import io.genericark.kithost.script.ExecutableKit;
import io.genericark.kithost.script.FunctionKit;
import io.genericark.kithost.tracking.TrackedResource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * The calls of a kit's check within one restore or recover. The core confirms a start that has succeeded, and every remove.
 *
 * <pre>
 * before the first start          the check must notice the stopped service; otherwise a warning
 * the action returned a failure   it has failed, unless the check finds the service running; then a warning
 * </pre>
 *
 * Used by the action's thread; blocks.
 */
final class StartCheck {

    /** Of the action's time, for its answer. */
    private static final Duration RESERVE = Duration.ofMillis(500);

    private static final Duration SLOW = Duration.ofSeconds(2);

    /** Runs the kit's quickCheck with a closed gate. */
    interface Checker {
        KitCall.Answer check(Duration timeout) throws InterruptedException;
    }

    private final RecoveryKit kit;
    private final ActionRequest request;
    private final KitContext ctx;
    private final Checker checker;
    private boolean ranBefore;
    private boolean wasSlow;

    StartCheck(RecoveryKit kit, ActionRequest request, KitContext ctx, Checker checker) {
        this.kit = kit;
        this.request = request;
        this.ctx = ctx;
        this.checker = checker;
    }

    /** Asks a check on which nobody has decided. A move does not wait for that, and outside of a cluster no other node takes over. */
    void beforeRestore(TrackedResource tracked, Check declared, Supplier<String> version) throws InterruptedException {
        Ownership ownership = ctx.ownership();
        if (ownership.owner().isEmpty()
                || ownership.cause() != Ownership.Cause.START
                || request.facts().isCheckDecided()
                || (declared != Check.UNDECLARED && declared != Check.PROMISED)
                || (ownership.lastOwner().isPresent()
                        ? tracked.hasAnswered(version.get())
                        : tracked.hasNoticedAStop())) {
            return;
        }
        Duration before = ctx.timeLeft();
        KitCall.Answer seen = check(before.dividedBy(4));
        if (tracked.observation(declared).check() != declared) {
            return; // it has asked AWS, and so says nothing about this node
        }
        if (seen.outcome() == Outcome.FAILED || seen.outcome() == Outcome.UNANSWERED) {
            tracked.answeredBeforeStart(
                    seen.outcome() == Outcome.FAILED ? Answer.FAILED : Answer.UNANSWERED, version.get());
            wasSlow = before.minus(ctx.timeLeft()).compareTo(SLOW) > 0;
        } else if (isRunning(seen)) {
            ranBefore = true;
            tracked.answeredBeforeStart(Answer.HEALTHY, version.get());
            warn(
                    "said healthy before the service was started",
                    "it ran outside of the cluster, or the check cannot notice a dead service, or the check starts it");
        } else if (seen.outcome() == Outcome.UNKNOWN && declared == Check.UNDECLARED) {
            tracked.answeredBeforeStart(Answer.UNKNOWN, version.get());
            warn(
                    "cannot notice a dead service",
                    "for the stopped service its result was unknown (" + seen.reason() + ")");
        }
    }

    /**
     * Whether the node should order this restore again. The timeout of an agent's restore is the sum of its calls, and has no room for a
     * slow check. The check has noticed the stopped service, so it is not asked again.
     */
    boolean needsFreshTimeout() {
        return wasSlow
                && kit instanceof AdapterKit adapter
                && adapter.agentParameters().isPresent();
    }

    /** Whether the check has found the service running before its restore. */
    boolean ranBefore() {
        return ranBefore;
    }

    /** The answer for an action that has returned this failure instead of throwing it. */
    KitCall.Answer afterFailure(String failure) throws InterruptedException {
        if (ranBefore || !isRunning(check(ctx.timeLeft()))) { // such a check may say healthy to everything
            return KitCall.Answer.of(Outcome.BROKEN, failure);
        }
        ctx.warn(failure + ", but quickCheck finds the service running. Next: make "
                + request.action().word() + " of kit " + request.kit() + " succeed if the service already runs");
        return KitCall.Answer.of(Outcome.OK, "");
    }

    private KitCall.Answer check(Duration longest) throws InterruptedException {
        Duration timeout = Collections.min(List.of(
                longest,
                request.facts().timeouts().orElse(kit.descriptor().timeouts()).quickCheck(),
                ctx.timeLeft().minus(RESERVE)));
        return timeout.toMillis() > 0
                ? checker.check(timeout)
                : KitCall.Answer.of(Outcome.UNKNOWN, request.action().word() + " has left no time for it");
    }

    private static boolean isRunning(KitCall.Answer seen) {
        return seen.outcome() == Outcome.HEALTHY || seen.outcome() == Outcome.DRIFTED;
    }

    private void warn(String what, String why) {
        String line = switch (kit) {
            case FunctionKit _ -> "return ctx.exec([PROGRAM, 'status']).ok";
            case ExecutableKit _, AdapterKit _ -> "exit with a code other than 0";
            default -> "return Health.failed(reason)";
        };
        ctx.warn("quickCheck of " + ctx.tag() + " " + what + ": " + why + ". Next: make quickCheck of kit "
                + request.kit() + " fail while the service is stopped: " + line);
    }
}

package io.genericark.kithost.host;

import io.genericark.api.Ability;
import io.genericark.api.KitContext;
import io.genericark.api.Ownership;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.adapter.AdapterKit;
import io.genericark.kithost.script.ExecutableKit;
import io.genericark.kithost.script.FunctionKit;
import io.genericark.process.Boottime;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Compares what one restore, recover or remove has reported with what the kit's check sees. The core confirms a successful restore.
 *
 * <pre>
 * before a restore, until it has done so once    the check must notice the stopped service; otherwise a warning
 * the action returned a failure                  it has failed, unless the check finds its goal reached; then a warning
 * after a remove, the check says failed          removed
 *   it stays healthy, and is proven              the remove has failed
 *   it stays healthy, or cannot tell             removed, with a doubt
 * </pre>
 *
 * A check is proven if it has noticed the stopped service on this node, or if the kit declares {@link Ability#CHECK_AFTER_REMOVE}. Doubts
 * are the findings of the answer. Used by the action's thread; blocks.
 */
final class Confirmation {

    /** How long a service may take to end if that is not expected of it, or if the check may never notice. */
    private static final Duration BRIEFLY = Duration.ofSeconds(2);

    /** Of the action's time, for its answer. */
    private static final Duration RESERVE = Duration.ofMillis(500);

    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    /** Runs the kit's quickCheck with a closed gate. */
    interface Checker {
        /** {@link Outcome#UNSUPPORTED} if it has asked AWS, and so says nothing about this node. */
        KitCall.Answer check(Duration timeout) throws InterruptedException;
    }

    private final RecoveryKit kit;
    private final ActionRequest request;
    private final KitContext ctx;
    private final Checker checker;
    private final CheckRecord record;
    private final BooleanSupplier mayStayHealthy;
    private List<Finding> doubts = List.of();
    private boolean ranBefore;

    /** @param mayStayHealthy whether the kit may leave a route, a record or a shared server in place without declaring that */
    Confirmation(
            RecoveryKit kit,
            ActionRequest request,
            KitContext ctx,
            Checker checker,
            CheckRecord record,
            BooleanSupplier mayStayHealthy) {
        this.kit = kit;
        this.request = request;
        this.ctx = ctx;
        this.checker = checker;
        this.record = record;
        this.mayStayHealthy = mayStayHealthy;
    }

    /** A failover has no time for this. */
    void beforeAction() throws InterruptedException {
        Ownership ownership = ctx.ownership();
        boolean isPlanned =
                ownership.cause() == Ownership.Cause.START || ownership.cause() == Ownership.Cause.SWITCHOVER;
        if (request.action() != KitAction.RESTORE
                || !isPlanned
                || !isConfirmed()
                || isDeclared()
                || record.read().isPresent()) {
            return;
        }
        KitCall.Answer seen = check(ctx.timeLeft().dividedBy(4));
        if (isNoticed(seen)) {
            record.write(seen.outcome());
        } else if (isRunning(seen)) {
            ranBefore = true;
            doubt(
                    Severity.UNKNOWN,
                    "quickCheck of " + ctx.tag() + " said healthy before the service was started",
                    "it ran outside of the cluster, or the check cannot notice a dead service, or the check starts it",
                    howToFail());
        } else if (seen.outcome() == Outcome.UNKNOWN) {
            cannotNotice(seen);
        }
    }

    /** Whether the check has found the service running before its restore. */
    boolean ranBefore() {
        return ranBefore;
    }

    /**
     * The answer for an action that has ended without an error.
     *
     * @param failure what it has returned, if that means a failure
     */
    KitCall.Answer afterAction(Optional<String> failure) throws InterruptedException {
        if (failure.isPresent()) {
            return decide(failure.get());
        }
        return request.action() == KitAction.REMOVE && isConfirmed() ? confirmRemove() : done();
    }

    private KitCall.Answer decide(String failure) throws InterruptedException {
        boolean stops = request.action() == KitAction.REMOVE;
        if (ranBefore) { // such a check may say healthy to everything
            return KitCall.Answer.of(Outcome.BROKEN, failure);
        }
        KitCall.Answer seen = stops ? awaitStop(check(ctx.timeLeft()), BRIEFLY, Outcome.FAILED) : check(ctx.timeLeft());
        if (stops ? seen.outcome() != Outcome.FAILED : !isRunning(seen)) {
            return KitCall.Answer.of(Outcome.BROKEN, failure);
        }
        ctx.warn(failure + ", but quickCheck finds the service " + (stops ? "stopped" : "running") + ". Next: make "
                + request.action().word() + " of kit " + request.kit() + " succeed if the service "
                + (stops ? "is already stopped" : "already runs"));
        return done();
    }

    private KitCall.Answer confirmRemove() throws InterruptedException {
        Optional<Outcome> whenStopped = record.read();
        Outcome expected = whenStopped.orElse(Outcome.FAILED);
        KitCall.Answer seen = check(timeoutFor(expected));
        if (isRunning(seen)) {
            boolean isProven = isDeclared() || (whenStopped.isPresent() && !mayStayHealthy.getAsBoolean());
            seen = awaitStop(seen, isProven ? ctx.timeLeft() : BRIEFLY, expected);
            if (isProven && isRunning(seen)) {
                return KitCall.Answer.of(
                        Outcome.BROKEN,
                        "remove reported success, but quickCheck still finds the service running (" + ifItIsMeant()
                                + ")");
            }
        }
        if (seen.outcome() == Outcome.FAILED) {
            if (!isDeclared() && !whenStopped.equals(Optional.of(Outcome.FAILED))) {
                record.write(Outcome.FAILED);
            }
        } else if (isRunning(seen)) {
            mayStillRun("quickCheck still says healthy", "stop it if it runs; " + ifItIsMeant());
        } else if (seen.outcome() == Outcome.UNKNOWN && whenStopped.isEmpty() && !isDeclared()) {
            cannotNotice(seen);
        } else if (seen.outcome() != Outcome.UNSUPPORTED && expected != Outcome.UNANSWERED) {
            mayStillRun("quickCheck cannot confirm it (" + seen.reason() + ")", "stop it if it runs");
        }
        return done();
    }

    /** Checks until the service is seen stopped or the time is over. A check that cannot tell does not outweigh one that found it running.
     * Nor does silence, unless that is {@code expected} of the stopped service. */
    private KitCall.Answer awaitStop(KitCall.Answer first, Duration patience, Outcome expected)
            throws InterruptedException {
        long end = Boottime.nanos() + patience.toNanos();
        KitCall.Answer seen = first;
        for (long pause = FIRST_PAUSE_MILLIS;
                isRunning(seen) && Boottime.nanos() < end && hasTimeFor(pause);
                pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            Thread.sleep(pause);
            KitCall.Answer next = check(timeoutFor(expected));
            boolean wasCutShort = next.outcome() == Outcome.UNANSWERED && !hasTimeFor(0);
            boolean isStopped = next.outcome() == Outcome.FAILED || (next.outcome() == expected && !wasCutShort);
            seen = isStopped ? next : seen;
        }
        return seen;
    }

    private Duration timeoutFor(Outcome expected) {
        return expected == Outcome.UNANSWERED ? BRIEFLY : ctx.timeLeft();
    }

    private boolean hasTimeFor(long pauseMillis) {
        return ctx.timeLeft().compareTo(RESERVE.multipliedBy(2).plusMillis(pauseMillis)) > 0;
    }

    private KitCall.Answer check(Duration longest) throws InterruptedException {
        Duration timeout = Collections.min(List.of(
                longest,
                kit.descriptor().timeouts().quickCheck(),
                ctx.timeLeft().minus(RESERVE)));
        return timeout.toMillis() > 0
                ? checker.check(timeout)
                : KitCall.Answer.of(Outcome.UNKNOWN, request.action().word() + " has left no time for it");
    }

    /** Outside of a cluster no other node takes over. A database's copy is judged by its position. */
    private boolean isConfirmed() {
        boolean isExempt = kit.abilities().contains(Ability.NO_CHECK_AFTER_REMOVE)
                || kit.abilities().contains(Ability.ADDRESS);
        return kit.abilities().contains(Ability.QUICK_CHECK)
                && (isDeclared() || !isExempt)
                && ctx.ownership().owner().isPresent()
                && ctx.replication().isEmpty();
    }

    private boolean isDeclared() {
        return kit.abilities().contains(Ability.CHECK_AFTER_REMOVE);
    }

    private static boolean isRunning(KitCall.Answer seen) {
        return seen.outcome() == Outcome.HEALTHY || seen.outcome() == Outcome.DRIFTED;
    }

    private static boolean isNoticed(KitCall.Answer seen) {
        return seen.outcome() == Outcome.FAILED || seen.outcome() == Outcome.UNANSWERED;
    }

    private String howToFail() {
        String line = switch (kit) {
            case FunctionKit _ -> "return ctx.exec([PROGRAM, 'status']).ok";
            case ExecutableKit _, AdapterKit _ -> "exit with a code other than 0";
            default -> "return Health.failed(reason)";
        };
        return "make quickCheck of kit " + request.kit() + " fail while the service is stopped: " + line;
    }

    private String ifItIsMeant() {
        boolean isScript = kit instanceof FunctionKit || kit instanceof ExecutableKit;
        return "if the check is meant to stay healthy, as for a route, or starts the service, "
                + (isScript ? "set checkAfterRemove to false in the kit" : "declare Ability.NO_CHECK_AFTER_REMOVE");
    }

    private void cannotNotice(KitCall.Answer seen) {
        doubt(
                Severity.UNKNOWN,
                "quickCheck of " + ctx.tag() + " cannot notice a dead service",
                "for the stopped service its result was unknown (" + seen.reason() + ")",
                howToFail());
    }

    private void mayStillRun(String seen, String next) {
        doubt(
                Severity.WARNING,
                ctx.tag() + " may still run on " + ctx.node(),
                "remove reported success, but " + seen,
                next);
    }

    private void doubt(Severity severity, String what, String why, String next) {
        doubts = List.of(new Finding(severity, what, why, next));
        ctx.warn(what + ": " + why + ". Next: " + next);
    }

    private KitCall.Answer done() {
        return KitCall.Answer.examined(doubts);
    }
}

package io.genericark.kithost.adapter;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.StartDelay;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.child.ChildResult;
import io.genericark.process.Boottime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The calls of an OCF agent during one action of its kit. Used by one thread; blocks as the agent does.
 *
 * <p>Agents plan by the timeout that they are told: a stop uses force shortly before it, and some monitors refuse a small one. So each call is
 * told its whole timeout. It is killed only when the action's time is over, because a policy may leave no room for the calls that follow.
 */
record OcfRun(OcfAgent agent, OcfMetaData metaData, AdapterRun run) {

    private static final Duration BETWEEN_MONITORS = Duration.ofSeconds(1);

    KitContext ctx() {
        return run.ctx();
    }

    void start() throws KitException {
        ChildResult result =
                ended("start", call("start", 0, Duration.ZERO, share(KitAction.RESTORE), ctx().timeLeft()));
        if (result.succeeded()) {
            return;
        }
        if (OcfExit.of(result.exitCode()).refuses() && probe().isStoppedByProbe()) {
            throw OcfExit.failure(KitException.Kind.NOT_STARTED, agent.type(), "start", result);
        }
        throw OcfExit.failure(agent.type(), "start", result);
    }

    /** An agent that refuses to stop, because something that it needs is missing, counts as stopped if a probe agrees. */
    void stop() throws KitException {
        Duration told =
                run.action() == KitAction.RECOVER ? min(policy().remove(), ctx().timeLeft()) : share(KitAction.REMOVE);
        ChildResult result = ended("stop", call("stop", 0, Duration.ZERO, told, ctx().timeLeft()));
        OcfExit exit = OcfExit.of(result.exitCode());
        if (!exit.isStopped(exit.refuses() ? probe() : exit)) {
            throw OcfExit.failure(agent.type(), "stop", result);
        }
    }

    /** The recurring monitor, at this level. */
    ChildResult monitor(int depth) throws KitException {
        return monitor(depth, metaData.checkEvery(), ctx().timeLeft());
    }

    /**
     * The same after a start. During the start delay it is repeated until its code confirms the start; the one that begins after the delay
     * decides. One that hangs before leaves it the time for that.
     */
    ChildResult monitorAfterStart(int depth, Predicate<OcfExit> confirms) throws KitException {
        Duration delay = ctx().parameters().duration(StartDelay.SPEC.name());
        Duration whole = policy().quickCheck();
        long began = Boottime.nanos();
        Supplier<Duration> remaining = () -> max(Duration.ZERO, delay.minusNanos(Boottime.nanos() - began));
        while (remaining.get().isPositive()) {
            Duration spare = max(remaining.get(), ctx().timeLeft().minus(whole));
            ChildResult seen = monitor(depth, metaData.checkEvery(), min(whole, spare));
            boolean hasCode = seen.ending() == ChildResult.Ending.EXITED;
            OcfExit exit = OcfExit.of(seen.exitCode());
            if (hasCode && confirms.test(exit)) {
                return seen;
            }
            run.pause(
                    min(BETWEEN_MONITORS, remaining.get()).toMillis() + 1,
                    hasCode ? exit.sentence(agent.type(), seen) : unended("monitor", seen));
        }
        return ended("monitor", monitor(depth));
    }

    /** A monitor with an interval of 0: agents may answer it even if the service's program is missing. */
    OcfExit probe() throws KitException {
        return probe(ctx().timeLeft());
    }

    OcfExit probe(Duration limit) throws KitException {
        ChildResult result = monitor(0, Duration.ZERO, limit);
        return result.ending() == ChildResult.Ending.EXITED ? OcfExit.of(result.exitCode()) : OcfExit.DID_NOT_RUN;
    }

    /** Probes the resource, and returns the result with all that the agent has printed. */
    ChildResult probeResult() throws KitException {
        return monitor(0, Duration.ZERO, ctx().timeLeft());
    }

    private ChildResult monitor(int depth, Duration interval, Duration limit) throws KitException {
        Duration told = run.action().changes() ? policy().quickCheck() : max(policy().quickCheck(), wholeAction());
        return call("monitor", depth, interval, told, limit);
    }

    /** The whole time of the action in which a call comes first, and otherwise what is left. */
    private Duration share(KitAction own) {
        return run.action() == own && !agent.isPromotable(ctx()) ? wholeAction() : ctx().timeLeft();
    }

    private Duration wholeAction() {
        return ctx() instanceof HostContext host ? host.timeout() : ctx().timeLeft();
    }

    /** Outside of a cluster, what the agent recommends. */
    private ActionTimeouts policy() {
        ActionTimeouts recommended = metaData.descriptor().timeouts();
        return ctx() instanceof HostContext host ? host.policyTimeouts().orElse(recommended) : recommended;
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    private static Duration max(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    ChildResult call(String action) throws KitException {
        return call(action, ctx().timeLeft());
    }

    ChildResult call(String action, Duration timeout) throws KitException {
        return call(action, 0, Duration.ZERO, timeout, timeout);
    }

    private ChildResult call(String action, int depth, Duration interval, Duration told, Duration limit)
            throws KitException {
        Map<String, String> environment =
                new HashMap<>(agent.environment(ctx(), metaData, action, told.toMillis(), interval.toMillis()));
        environment.put("OCF_CHECK_LEVEL", Integer.toString(depth));
        List<String> argv = List.of(agent.program().toString(), action);
        return action.equals("monitor") && !ctx().log().isTraceEnabled()
                ? run.run(argv, environment, limit)
                : run.runLogged(argv, environment, limit);
    }

    /**
     * Returns the result if it has an exit code.
     *
     * @throws KitException of kind INDETERMINATE otherwise
     */
    ChildResult ended(String action, ChildResult result) throws KitException {
        if (result.ending() != ChildResult.Ending.EXITED) {
            throw new KitException(
                    KitException.Kind.INDETERMINATE, run.action().word() + " failed", unended(action, result), "");
        }
        return result;
    }

    /** Why a call has no exit code. */
    static String unended(String action, ChildResult result) {
        String what = result.ending() == ChildResult.Ending.TIMED_OUT
                ? action + " timed out"
                : action + " wrote too much output";
        String said = FailureReason.exitReason(result.err());
        return said.isEmpty() ? what : what + ": " + said;
    }
}

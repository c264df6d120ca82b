package io.genericark.kithost.adapter;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.kithost.child.ChildResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The calls of an OCF agent during one action of its kit. Used by one thread; blocks as the agent does. */
record OcfRun(OcfAgent agent, OcfMetaData metaData, AdapterRun run) {

    KitContext ctx() {
        return run.ctx();
    }

    void start() throws KitException {
        ChildResult result = ended("start", call("start"));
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
        ChildResult result = ended("stop", call("stop"));
        OcfExit exit = OcfExit.of(result.exitCode());
        if (!exit.isStopped(exit.refuses() ? probe() : exit)) {
            throw OcfExit.failure(agent.type(), "stop", result);
        }
    }

    /** The recurring monitor, at this level. */
    ChildResult monitor(int depth) throws KitException {
        return call("monitor", depth, metaData.checkEvery(), ctx().timeLeft());
    }

    /** A monitor with an interval of 0: agents may answer it even if the service's program is missing. */
    OcfExit probe() throws KitException {
        return probe(ctx().timeLeft());
    }

    OcfExit probe(Duration timeout) throws KitException {
        ChildResult result = call("monitor", timeout);
        return result.ending() == ChildResult.Ending.EXITED ? OcfExit.of(result.exitCode()) : OcfExit.DID_NOT_RUN;
    }

    ChildResult call(String action) throws KitException {
        return call(action, ctx().timeLeft());
    }

    ChildResult call(String action, Duration timeout) throws KitException {
        return call(action, 0, Duration.ZERO, timeout);
    }

    private ChildResult call(String action, int depth, Duration interval, Duration timeout) throws KitException {
        Map<String, String> environment =
                new HashMap<>(agent.environment(ctx(), metaData, action, timeout.toMillis(), interval.toMillis()));
        environment.put("OCF_CHECK_LEVEL", Integer.toString(depth));
        List<String> argv = List.of(agent.program().toString(), action);
        return action.equals("monitor") && !ctx().log().isTraceEnabled()
                ? run.run(argv, environment, timeout)
                : run.runLogged(argv, environment, timeout);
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

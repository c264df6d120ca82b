package io.genericark.kithost.adapter;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.ExecRequest;
import io.genericark.kithost.child.ScriptFault;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One action of an adapted program, and its processes. Used by one thread. An interrupt becomes an exception and the flag is not
 * restored: the remaining processes must still be found, and an interrupted thread cannot read files.
 *
 * @param ctx the action's context
 * @param action which
 * @param processes where its programs run
 */
record AdapterRun(KitContext ctx, KitAction action, ActionProcesses processes) {

    /**
     * Runs a program until it ends or the action times out.
     *
     * @param environment variables in addition to the action's {@code ARK_*} variables
     * @throws KitException of kind INDETERMINATE when the action was stopped, DENIED or NOT_STARTED when the program cannot be
     *     started
     */
    ChildResult run(List<String> argv, Map<String, String> environment) throws KitException {
        return run(argv, environment, ctx.timeLeft());
    }

    /** Runs a program with a shorter timeout, which leaves time for further programs. */
    ChildResult run(List<String> argv, Map<String, String> environment, Duration timeout) throws KitException {
        return run(argv, environment, "", timeout, processes::run);
    }

    /** Runs a program with this timeout, and writes its output to the log. */
    ChildResult runLogged(List<String> argv, Map<String, String> environment, Duration timeout) throws KitException {
        return run(argv, environment, "", timeout, processes::runLogged);
    }

    /** Runs a program with this timeout and this standard input. */
    ChildResult runWithInput(List<String> argv, String input, Duration timeout) throws KitException {
        return run(argv, Map.of(), input, timeout, processes::run);
    }

    private interface Start {
        ChildResult run(ExecRequest request) throws InterruptedException;
    }

    private ChildResult run(
            List<String> argv, Map<String, String> environment, String input, Duration timeout, Start start)
            throws KitException {
        try {
            ChildResult result = start.run(
                    new ExecRequest(argv, timeout, Optional.empty(), Optional.empty(), environment, Map.of(), input));
            Optional<ScriptFault> fault = ScriptFault.of(argv.getFirst(), result);
            if (fault.isPresent()) {
                throw fault.get().exception(action);
            }
            return result;
        } catch (InterruptedException e) {
            throw stopped();
        } catch (UncheckedIOException e) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    action.word() + " did not run",
                    String.valueOf(e.getMessage()),
                    "check that the program is installed and executable",
                    e);
        }
    }

    /**
     * Waits a moment for a change in progress.
     *
     * @throws KitException when the action was stopped or has timed out
     */
    void pause(long millis, String awaited) throws KitException {
        if (ctx.timeLeft().isZero()) {
            throw new KitException(KitException.Kind.INDETERMINATE, action.word() + " timed out", awaited, "");
        }
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    private KitException stopped() {
        return new KitException(KitException.Kind.INDETERMINATE, action.word(), "interrupted", "");
    }
}

package io.genericark.kithost.adapter;

import io.genericark.api.KitException;
import io.genericark.kithost.child.ChildResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The calls of a fence agent during one action of its kit. An agent that fails or takes too long causes an exception of kind BROKEN. Used by
 * one thread; blocks as the agent does.
 */
record FenceRun(String kit, Path program, FenceParameters parameters, AdapterRun run) {

    private static final int STATUS_OFF = 2;

    /** How the library of the standard agents begins an error. The time would make each repetition a new event. */
    private static final Pattern LOGGED_ERROR = Pattern.compile("^[0-9-]{10} [0-9:,]{8,12} +ERROR: ");

    private static final String USAGE_HINT = "Please use '-h' for usage";

    /** What the device reports of a machine. */
    enum Power {
        ON,
        OFF
    }

    /** Asks the device. */
    Power status() throws KitException {
        ChildResult result = call("status");
        if (result.succeeded()) {
            return Power.ON;
        }
        if (result.ending() == ChildResult.Ending.EXITED && result.exitCode() == STATUS_OFF) {
            return Power.OFF;
        }
        throw failed("status", result);
    }

    /** Asks for the power state without {@code missing_as_off}, which would hide that the device lacks the machine. */
    Power statusOfKnownMachine() throws KitException {
        return new FenceRun(kit, program, parameters.withoutMissingAsOff(), run).status();
    }

    /** Passes the gate, and switches the power. */
    void turn(Power power) throws KitException {
        String action = power == Power.ON ? "on" : "off";
        run.ctx().gate().check();
        ChildResult result = call(action);
        if (!result.succeeded()) {
            throw failed(action, result);
        }
    }

    private ChildResult call(String action) throws KitException {
        return run.runWithInput(List.of(program.toString()), parameters.input(action), parameters.timeout());
    }

    private KitException failed(String action, ChildResult result) {
        String set = "ark cluster set fencing " + kit;
        List<String> missing = parameters.missing();
        String next;
        if (!missing.isEmpty()) {
            next = "set what the agent needs: " + set
                    + missing.stream()
                            .map(name -> " " + parameters.node() + "/" + name + "=VALUE")
                            .collect(Collectors.joining());
        } else if (result.ending() == ChildResult.Ending.TIMED_OUT) {
            next = "check the way to the device; if it is only slow: " + set + " timeout=TIME";
        } else {
            next = "check the address, user, password and plug for " + parameters.node() + ", and correct them with "
                    + set;
        }
        return new KitException(
                KitException.Kind.BROKEN,
                String.valueOf(program.getFileName()),
                failure(action, result, parameters.timeout()),
                next);
    }

    /** Why a call has failed, with the agent's last words. */
    static String failure(String action, ChildResult result, Duration timeout) {
        String what = switch (result.ending()) {
            case EXITED -> action + " exited with " + result.exitCode();
            case TIMED_OUT -> action + " took longer than " + timeout.toMillis() + " ms";
            case FLOODED -> action + " wrote too much output";
        };
        String errors = result.err()
                .lines()
                .filter(line -> LOGGED_ERROR.matcher(line).find() && !line.contains(USAGE_HINT))
                .map(line -> LOGGED_ERROR.matcher(line).replaceFirst(""))
                .collect(Collectors.joining("\n"));
        String said = FailureReason.lastLines(errors.isEmpty() ? result.err() : errors);
        return said.isEmpty() ? what : what + ": " + said;
    }
}

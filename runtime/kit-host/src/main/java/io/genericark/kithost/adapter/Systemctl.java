package io.genericark.kithost.adapter;

import io.genericark.api.KitException;
import io.genericark.kithost.child.ChildResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Calls of {@code systemctl} within one action.
 *
 * @param program the program
 * @param run the action
 */
record Systemctl(String program, AdapterRun run) {

    private static final long BETWEEN_CHECKS_MILLIS = 100;

    /** Exists where systemd runs: sd_booted(3). */
    static final Path BOOTED = Path.of("/run/systemd/system");

    /** Runs systemctl to its end, with or without success. */
    ChildResult call(String verb, List<String> words) throws KitException {
        List<String> argv = new ArrayList<>(List.of(program, verb));
        argv.addAll(words);
        ChildResult result = run.run(argv, Map.of());
        if (result.ending() != ChildResult.Ending.EXITED) {
            throw new KitException(
                    KitException.Kind.INDETERMINATE,
                    run.action().word() + " of " + words.getLast(),
                    "`systemctl " + verb + "` timed out",
                    "");
        }
        return result;
    }

    /** Another program of systemd, which is installed next to systemctl. */
    String sibling(String name) {
        return Path.of(program).resolveSibling(name).toString();
    }

    /** Runs a command for these units. */
    ChildResult order(String verb, List<String> units) throws KitException {
        List<String> words = new ArrayList<>(List.of("--"));
        words.addAll(units);
        return call(verb, words);
    }

    /**
     * Resets the start limit and the count of restarts. Otherwise systemd refuses a unit that has just failed a few times, although
     * its cause is fixed. Does nothing for units that systemd has not loaded.
     */
    void forgetFailures(List<String> units) throws KitException {
        var _ = order("reset-failed", units);
    }

    UnitState show(String unit) throws KitException {
        return show(List.of(unit)).getFirst();
    }

    /** Properties that only some types of units have; their names are separated by commas. */
    Map<String, String> properties(String unit, String names) throws KitException {
        return UnitState.properties(shown(unit, names));
    }

    /** The same as they are printed, where a property may have several lines. */
    String shown(String unit, String names) throws KitException {
        ChildResult result = call("show", List.of("-p", names, "--", unit));
        if (!result.succeeded()) {
            throw unanswered("`systemctl show` ended with exit code " + result.exitCode() + said(result));
        }
        return result.out();
    }

    /** The state before a start. Where systemd does not run, no unit does, and nothing has to be removed after the failed start. */
    UnitState showBeforeStart(String unit) throws KitException {
        try {
            return show(unit);
        } catch (KitException e) {
            throw Files.exists(BOOTED)
                    ? e
                    : new KitException(KitException.Kind.NOT_STARTED, e.what(), e.why(), e.next(), e);
        }
    }

    /** The states of these units, in this order. */
    List<UnitState> show(List<String> units) throws KitException {
        if (units.isEmpty()) {
            return List.of();
        }
        List<String> words = new ArrayList<>(List.of("-p", UnitState.PROPERTIES, "--"));
        words.addAll(units);
        ChildResult result = call("show", words);
        List<UnitState> states = UnitState.readAll(result.out());
        if (!result.succeeded()
                || states.size() != units.size()
                || !states.stream().allMatch(UnitState::isKnown)) {
            throw unanswered("`systemctl show` ended with exit code " + result.exitCode() + said(result));
        }
        return states;
    }

    /** The states of these units, as soon as none is in a state that passes by itself. */
    List<UnitState> settled(List<String> units, Predicate<UnitState> passes) throws KitException {
        while (true) {
            List<UnitState> states = show(units);
            Optional<UnitState> first = states.stream().filter(passes).findFirst();
            if (first.isEmpty()) {
                return states;
            }
            run.pause(
                    BETWEEN_CHECKS_MILLIS,
                    first.get().id() + " is still " + first.get().words());
        }
    }

    static KitException unanswered(String why) {
        return new KitException(
                KitException.Kind.DENIED,
                "systemd does not answer",
                why,
                "run the node on a machine with systemd, as a user who may manage units, or set ark.kits.systemctl");
    }

    /** What a command wrote to standard error, as ": text"; empty if it wrote nothing. */
    static String said(ChildResult result) {
        String lines = FailureReason.lastLines(result.err());
        return lines.isEmpty() ? "" : ": " + lines;
    }
}

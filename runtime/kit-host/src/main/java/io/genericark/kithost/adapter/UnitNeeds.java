package io.genericark.kithost.adapter;

import io.genericark.api.KitException;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.kithost.child.ChildResult;
import io.genericark.process.Account;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what a unit declares, and this machine lacks. Starts nothing. Source: systemd.unit(5) and systemd.exec(5). */
record UnitNeeds(Systemctl systemctl) {
    private static final String PROPERTIES = "Requires,Requisite,BindsTo,User,DynamicUser,What,"
            + "ExecStart,ExecStartPre,EnvironmentFiles,RootDirectory,RootImage,BindPaths,BindReadOnlyPaths";

    /** With any of these, the unit may see files that this process does not. */
    private static final List<String> OTHER_FILES =
            List.of("ExecStartPre", "RootDirectory", "RootImage", "BindPaths", "BindReadOnlyPaths");

    List<Finding> of(String unit) throws KitException {
        String shown = systemctl.shown(unit, PROPERTIES);
        Map<String, String> values = UnitState.properties(shown);
        var found = new ArrayList<>(units(unit, UnitState.names(values, "Requires", "Requisite", "BindsTo")));
        user(unit, values).ifPresent(found::add);
        for (String path : missing(paths(shown, values))) {
            found.add(new Finding(
                    Severity.ABSENT,
                    unit + " needs " + path,
                    "that does not exist on " + node(),
                    "install or copy it; ark diff " + systemctl.run().ctx().tag() + " --copy takes it from the owner"));
        }
        return found;
    }

    private List<Finding> units(String unit, List<String> needed) throws KitException {
        return systemctl.show(needed).stream()
                .flatMap(state -> LoadProblem.of(state.id(), state, node()).stream()
                        .map(problem -> new Finding(
                                Severity.ERROR, unit + " needs " + state.id(), problem.why(), problem.next())))
                .toList();
    }

    /** systemd takes a number without looking it up, and a template's specifiers are resolved already. */
    private Optional<Finding> user(String unit, Map<String, String> values) throws KitException {
        String user = values.getOrDefault("User", "");
        if (user.matches("[0-9]*") || values.getOrDefault("DynamicUser", "").equals("yes")) {
            return Optional.empty();
        }
        try {
            return Account.find(user).isPresent()
                    ? Optional.empty()
                    : Optional.of(new Finding(
                            Severity.ERROR,
                            unit + " runs as user " + user,
                            "this machine has no such user",
                            "create the user on " + node() + ", with the id that it has on the other nodes"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KitException(
                    KitException.Kind.TRANSIENT, "the search for user " + user + " was interrupted", "", "");
        }
    }

    /** The source of a mount, or the programs and the files of variables that a service cannot start without. Other units fill /run. */
    private static List<String> paths(String shown, Map<String, String> values) {
        boolean seesOtherFiles = OTHER_FILES.stream()
                .anyMatch(name -> !values.getOrDefault(name, "").isEmpty());
        return Stream.concat(
                        Stream.of(values.getOrDefault("What", "")),
                        seesOtherFiles ? Stream.empty() : UnitFiles.required(shown).stream())
                .filter(path -> path.matches("/[^/].*") && !path.startsWith("/run/"))
                .toList();
    }

    /** Asks a program, because a path may be on a disk that hangs. */
    private List<String> missing(List<String> paths) throws KitException {
        if (paths.isEmpty()) {
            return List.of();
        }
        var argv = new ArrayList<>(
                List.of("sh", "-c", "for path; do [ -e \"$path\" ] || printf '%s\\n' \"$path\"; done", "sh"));
        argv.addAll(paths);
        ChildResult result = systemctl.run().run(argv, Map.of());
        if (!result.succeeded()) {
            throw new KitException(
                    KitException.Kind.TRANSIENT, "the disk of " + paths.getFirst() + " does not answer", "", "dmesg");
        }
        return result.out().lines().toList();
    }

    private String node() {
        return systemctl.run().ctx().node();
    }
}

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
    private static final String PROPERTIES =
            "Requires,Requisite,BindsTo,User,DynamicUser,Group,SupplementaryGroups," + UnitPaths.PROPERTIES;

    /** Each prints those of its arguments that are lacking. Programs look, because a path may be on a disk that hangs. */
    private static final String MISSING = "for path; do [ -e \"$path\" ] || printf '%s\\n' \"$path\"; done";

    private static final String UNKNOWN_GROUPS =
            "for name; do getent group -- \"$name\" >/dev/null || [ $? != 2 ] || printf '%s\\n' \"$name\"; done";

    private static final String NOT_EXECUTABLE = """
            for path; do
              [ -e "$path" ] || continue
              interpreter=$(head -c 256 -- "$path" | sed -n '1s/^#![ \\t]*\\(\\/[^ \\t]*\\).*/\\1/p')
              for program in "$path" ${interpreter:+"$interpreter"}; do [ -x "$program" ] || printf '%s\\n' "$program"; done
            done""";

    List<Finding> of(String unit) throws KitException {
        return of(unit, true);
    }

    /** @param descends whether the services that it would start are examined, too */
    private List<Finding> of(String unit, boolean descends) throws KitException {
        String shown = systemctl.shown(unit, PROPERTIES);
        Map<String, String> values = UnitState.properties(shown);
        List<UnitState> needed = systemctl.show(UnitState.names(values, "Requires", "Requisite", "BindsTo"));
        var found = new ArrayList<>(units(unit, needed));
        user(unit, values).ifPresent(found::add);
        found.addAll(groups(unit, values));
        List<String> startedFirst =
                needed.stream().filter(UnitState::isOut).map(UnitState::id).toList();
        if (startedFirst.stream().noneMatch(id -> id.endsWith("mount"))) {
            found.addAll(paths(unit, new UnitPaths(shown), descends && startedFirst.isEmpty()));
        }
        for (String other : startedFirst) {
            if (UnitState.names(values, "Requisite").contains(other)) {
                found.add(new Finding(
                        Severity.ABSENT,
                        unit + " needs " + other,
                        "that does not run on " + node() + ", and Requisite= does not start it",
                        "systemctl start " + other));
            } else if (descends && other.endsWith(".service")) {
                found.addAll(of(other, false));
            }
        }
        return found;
    }

    /** @param withSurroundings not if another unit starts first and may make them, nor for a required unit, which a condition only skips */
    private List<Finding> paths(String unit, UnitPaths paths, boolean withSurroundings) throws KitException {
        var needed = new ArrayList<>(paths.programs());
        needed.addAll(paths.files());
        if (withSurroundings) {
            needed.addAll(paths.surroundings(
                    printed("grep -hsE '" + UnitPaths.UNSHOWN + "' -- \"$@\" || :", paths.definition())));
        }
        String copy = "ark diff " + systemctl.run().ctx().tag() + " --copy";
        return Stream.concat(
                        printed(MISSING, needed).stream()
                                .map(path -> new Finding(
                                        Severity.ABSENT,
                                        unit + " needs " + path,
                                        "that does not exist on " + node(),
                                        "create it as on the owner; for a compared file: " + copy)),
                        printed(
                                        NOT_EXECUTABLE,
                                        paths.programs().stream().limit(1).toList())
                                .stream()
                                .map(path -> new Finding(
                                        Severity.ABSENT,
                                        unit + " runs " + path,
                                        "that is missing or not executable on " + node(),
                                        "install it as on the owner; for a compared file: " + copy)))
                .toList();
    }

    private List<Finding> units(String unit, List<UnitState> needed) {
        return needed.stream()
                .flatMap(state -> LoadProblem.of(state.id(), state, node()).stream()
                        .map(problem -> new Finding(
                                Severity.ERROR, unit + " needs " + state.id(), problem.why(), problem.next())))
                .toList();
    }

    private List<Finding> groups(String unit, Map<String, String> values) throws KitException {
        boolean isDynamic = values.getOrDefault("DynamicUser", "").equals("yes");
        List<String> names = UnitFiles.words((isDynamic ? "" : values.getOrDefault("Group", "")) + " "
                        + values.getOrDefault("SupplementaryGroups", ""))
                .filter(name -> !name.matches("[0-9]+"))
                .toList();
        return printed(UNKNOWN_GROUPS, names).stream()
                .map(name -> new Finding(
                        Severity.ERROR,
                        unit + " runs with the group " + name,
                        "this machine has no such group",
                        "create the group on " + node() + ", with the id that it has on the other nodes"))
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

    /** The lines that a script prints for these arguments. */
    private List<String> printed(String script, List<String> arguments) throws KitException {
        if (arguments.isEmpty()) {
            return List.of();
        }
        var argv = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        argv.addAll(arguments);
        ChildResult result = systemctl.run().run(argv, Map.of());
        if (!result.succeeded()) {
            throw new KitException(
                    KitException.Kind.TRANSIENT,
                    "the search for " + arguments.getFirst() + " got no answer",
                    "",
                    "dmesg");
        }
        return result.out().lines().toList();
    }

    private String node() {
        return systemctl.run().ctx().node();
    }
}

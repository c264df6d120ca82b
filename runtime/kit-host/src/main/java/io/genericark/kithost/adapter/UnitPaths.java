package io.genericark.kithost.adapter;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The paths without which a unit cannot start. A path that the start itself may provide is left out, and so is all of {@code /run}, which other
 * units fill. Source: systemd.unit(5) and systemd.exec(5). Pure.
 *
 * @param shown the output of {@code systemctl show} for the {@link #PROPERTIES}
 */
record UnitPaths(String shown) {
    /** With any of these, the unit may see files that this process does not. */
    private static final List<String> OTHER_FILES =
            List.of("RootDirectory", "RootImage", "BindPaths", "BindReadOnlyPaths");

    private static final List<String> MADE_DIRECTORIES =
            List.of("StateDirectory", "CacheDirectory", "LogsDirectory", "ConfigurationDirectory");

    static final String PROPERTIES =
            "What,ExecStart,ExecStartPre,EnvironmentFiles,WorkingDirectory,ReadWritePaths,ReadOnlyPaths,"
                    + "FragmentPath,DropInPaths," + String.join(",", OTHER_FILES) + ","
                    + String.join(",", MADE_DIRECTORIES);

    /** The lines of a unit's files that {@code systemctl show} does not print, as an extended regular expression. */
    static final String UNSHOWN =
            "^ *((Condition|Assert)(PathExists|PathIsDirectory|FileNotEmpty|DirectoryNotEmpty)|Standard(Output|Error)) *=";

    private static final Pattern OUTPUT = Pattern.compile("(?:append|file|truncate):(/.+)/[^/]+");

    /** An earlier command may install a later one, so only the first counts: its program, and then its script if it has one. */
    List<String> programs() {
        var first = lines("ExecStartPre").findAny().isPresent() ? "ExecStartPre" : "ExecStart";
        return seen(lines(first)
                .limit(1)
                .flatMap(line -> UnitFiles.required("ExecStart" + line.substring(first.length())).stream()));
    }

    /** The source of a mount, and the files of variables. */
    List<String> files() {
        return seen(Stream.concat(
                Stream.of(value("What")),
                lines("EnvironmentFiles").flatMap(line -> UnitFiles.required(line).stream())));
    }

    /** The unit file and its drop-ins, in the order in which they apply. */
    List<String> definition() {
        return Stream.concat(Stream.of(value("FragmentPath")), UnitFiles.words(value("DropInPaths")))
                .filter(path -> path.startsWith("/"))
                .toList();
    }

    /**
     * The directories that it works in, and the paths of its conditions.
     *
     * @param unshown the lines of its {@link #definition} that match {@link #UNSHOWN}
     */
    List<String> surroundings(List<String> unshown) {
        var settings = unshown.stream()
                .map(line -> line.split("=", 2))
                .map(pair -> Map.entry(pair[0].strip(), pair[1].strip()))
                .toList();
        var isReset = settings.stream().anyMatch(setting -> setting.getValue().isEmpty());
        var conditions = settings.stream()
                .filter(setting -> !isReset && !setting.getKey().startsWith("Standard"))
                .map(Map.Entry::getValue);
        var outputs = Stream.of("StandardOutput", "StandardError")
                .flatMap(name -> settings.reversed().stream()
                        .filter(setting -> setting.getKey().equals(name))
                        .limit(1))
                .map(setting -> OUTPUT.matcher(setting.getValue()))
                .filter(found -> found.matches())
                .map(found -> Objects.requireNonNull(found.group(1)));
        var directories = Stream.concat(
                Stream.of(value("WorkingDirectory")),
                UnitFiles.words(value("ReadWritePaths") + " " + value("ReadOnlyPaths")));
        var mayBeMade =
                hasAny(MADE_DIRECTORIES) || lines("ExecStartPre").findAny().isPresent();
        return seen(Stream.concat(conditions, mayBeMade ? Stream.empty() : Stream.concat(outputs, directories))
                .filter(path -> !path.contains("%")));
    }

    private List<String> seen(Stream<String> paths) {
        return hasAny(OTHER_FILES)
                ? List.of()
                : paths.filter(path -> path.matches("/[^/].*") && !path.matches("(/var)?/run/.*"))
                        .distinct()
                        .toList();
    }

    private boolean hasAny(List<String> properties) {
        return properties.stream().anyMatch(name -> !value(name).isEmpty());
    }

    private String value(String property) {
        return lines(property)
                .map(line -> line.substring(property.length() + 1))
                .findFirst()
                .orElse("");
    }

    private Stream<String> lines(String property) {
        return shown.lines().filter(line -> line.startsWith(property + "=") && !line.equals(property + "="));
    }
}

package io.genericark.kithost.adapter;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files that define a unit in the output of {@code systemctl show}. Source: systemctl-show.c of systemd 252. Pure. */
final class UnitFiles {
    static final String PROPERTIES = "Id,FragmentPath,DropInPaths,EnvironmentFiles,ExecStart";

    private static final Pattern PROGRAM = Pattern.compile("\\{ path=(.*?) ; argv\\[]=(.*)");

    /** The script of an interpreter. Any other argument may name data or a log, which differ between nodes. */
    private static final Pattern SCRIPT = Pattern.compile(
            "(?:\\S*/)?(?:(?:(?:ba|da)?sh|perl|python[0-9.]*|ruby|node|php)|java (?:-\\S+ ){0,50}-jar) (/[^\\s$]+) .*");

    /** A word of a list. One with a space or a backslash is in double quotes, and has the escapes of a shell. */
    private static final Pattern WORD = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\S+");

    private UnitFiles() {}

    /** The unit file, its drop-ins, its environment files and its programs. */
    static List<String> read(String shown) {
        return shown.lines()
                .map(line -> line.split("=", 2))
                .filter(property -> property.length == 2)
                .flatMap(property -> paths(property[0], property[1]))
                .filter(path -> path.startsWith("/"))
                .distinct()
                .toList();
    }

    /** The programs and environment files without which a start fails. Those that the unit names with a pattern are left out. */
    static List<String> required(String shown) {
        return read(shown.lines()
                .filter(line -> line.contains("ignore_errors=no") && !line.matches("EnvironmentFiles=.*[*?\\[].*"))
                .collect(Collectors.joining("\n")));
    }

    private static Stream<String> paths(String property, String value) {
        return switch (property) {
            // systemd names a new drop-in only after daemon-reload
            case "Id" -> Stream.of("/etc/systemd/system/" + value + ".d");
            case "FragmentPath" -> Stream.of(value);
            // only the owner has ark's own drop-in
            case "DropInPaths" -> words(value).filter(path -> !path.endsWith("/" + UnitOrder.FILE));
            // a pattern stands for its directory, and a start writes what is in /run
            case "EnvironmentFiles" ->
                Stream.of(value.replaceFirst(" \\(ignore_errors=\\w+\\)$", "").replaceFirst("/[^/]*[*?\\[].*", ""))
                        .filter(path -> !path.startsWith("/run/"));
            case "ExecStart" ->
                Stream.of(PROGRAM.matcher(value))
                        .filter(Matcher::matches)
                        .flatMap(found -> Stream.concat(
                                Stream.ofNullable(found.group(1)), script(Objects.requireNonNull(found.group(2)))));
            default -> Stream.empty();
        };
    }

    private static Stream<String> script(String arguments) {
        var found = SCRIPT.matcher(arguments);
        return found.matches() ? Stream.ofNullable(found.group(1)) : Stream.empty();
    }

    static Stream<String> words(String list) {
        return WORD.matcher(list)
                .results()
                .map(word ->
                        word.group(1) == null ? word.group() : word.group(1).replaceAll("\\\\(.)", "$1"));
    }
}

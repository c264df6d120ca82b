package io.genericark.testbed;

import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What {@code /proc} says about processes. Stateless. A process that is gone has nothing: empty answers. */
final class ProcFiles {
    private ProcFiles() {}

    static Set<Long> all() {
        return Arrays.stream(Objects.requireNonNull(new File("/proc").list(), "/proc cannot be listed"))
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf)
                .collect(Collectors.toSet());
    }

    static List<Long> marked(String name, String value) {
        return MarkedProcesses.carrying(Set.of(new ProcessMarker(name, value)));
    }

    static String commandLine(long pid) {
        return read(pid, "cmdline").replace('\0', ' ').strip();
    }

    static Map<String, String> variables(long pid) {
        return Arrays.stream(read(pid, "environ").split("\0", -1))
                .map(entry -> entry.split("=", 2))
                .filter(entry -> entry.length == 2)
                .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1], (first, _) -> first));
    }

    static Optional<String> variable(long pid, String name) {
        return Optional.ofNullable(variables(pid).get(name));
    }

    /** {@code R}, {@code S}, {@code T} for stopped, {@code Z} for a zombie; a blank for a process that is gone. */
    static char state(long pid) {
        var stat = read(pid, "stat");
        var end = stat.lastIndexOf(')');
        return end < 0 ? ' ' : stat.charAt(end + 2);
    }

    /** The memory of a process that no other process shares and that is no copy of a file; 0 for a process that is gone. */
    static long ownKibibytes(long pid) {
        return read(pid, "status")
                .lines()
                .filter(line -> line.startsWith("RssAnon:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    static boolean isAlive(long pid) {
        return " ZX".indexOf(state(pid)) < 0;
    }

    private static String read(long pid, String file) {
        try (var in = new FileInputStream("/proc/" + pid + "/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }
}

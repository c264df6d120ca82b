package io.genericark.authoring.lint;

import io.genericark.kitclient.protocol.RefusedFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Turns the kit-host's reason for refusing a file into a finding with file and line. Pure. */
final class LoadErrors {

    /** File and line: {@code at web.js:3}, {@code .../kit.conf: 3: ...}, {@code /.../restore:1: ...}. */
    private static final Pattern PLACE = Pattern.compile("([^\\s:()]+\\.(?:js|mjs|py|conf)|/[^\\s:()]+): ?(\\d+)");

    private static final String FIX = "fix it. Nodes that have an earlier version use that one until they restart";

    private LoadErrors() {}

    static LintFinding finding(RefusedFile refused) {
        var place = PLACE.matcher(refused.reason());
        if (!place.find()) {
            return LintFinding.error(refused.file(), 0, refused.reason(), FIX);
        }
        return LintFinding.error(
                file(Path.of(refused.file()), String.valueOf(place.group(1))),
                Integer.parseInt(String.valueOf(place.group(2))),
                refused.reason(),
                FIX);
    }

    private static String file(Path source, String named) {
        String name = String.valueOf(Path.of(named).getFileName());
        Path beside = Files.isDirectory(source) ? source.resolve(name) : source.resolveSibling(name);
        return Files.exists(beside) ? beside.toString() : source.toString();
    }
}

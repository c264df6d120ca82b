package io.genericark.authoring.lint;

import io.genericark.api.Preflight;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.RefusedFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Turns the kit-host's reason for refusing a file into a finding with file and line. Pure. */
final class LoadErrors {

    /** File and line: {@code at web.js:3}, {@code .../kit.conf: 3: ...}, {@code /.../restore:1: ...}. */
    private static final Pattern PLACE = Pattern.compile("([^\\s:()]+\\.(?:js|mjs|py|conf)|/[^\\s:()]+): ?(\\d+)");

    private static final String ADVICE = ". Next: ";
    private static final String FIX = "fix it. Nodes that have an earlier version use that one until they restart";

    private LoadErrors() {}

    static LintFinding finding(RefusedFile refused) {
        int advice = refused.reason().lastIndexOf(ADVICE);
        String text = advice < 0 ? refused.reason() : refused.reason().substring(0, advice);
        String next = advice < 0 ? FIX : refused.reason().substring(advice + ADVICE.length());
        var place = PLACE.matcher(refused.reason());
        if (!place.find()) {
            return LintFinding.error(refused.file(), 0, text, next);
        }
        return LintFinding.error(
                file(Path.of(refused.file()), String.valueOf(place.group(1))),
                Integer.parseInt(String.valueOf(place.group(2))),
                text,
                next);
    }

    static LintFinding finding(KitInfo kit, Preflight.Finding found) {
        String text = found.what() + ": " + found.why();
        return found.severity() == Preflight.Severity.ERROR
                ? LintFinding.error(kit.source(), 0, text, found.next())
                : LintFinding.warning(kit.source(), 0, text, found.next());
    }

    private static String file(Path source, String named) {
        String name = String.valueOf(Path.of(named).getFileName());
        Path beside = Files.isDirectory(source) ? source.resolve(name) : source.resolveSibling(name);
        return Files.exists(beside) ? beside.toString() : source.toString();
    }
}

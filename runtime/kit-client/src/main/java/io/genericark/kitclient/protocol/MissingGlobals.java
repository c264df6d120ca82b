package io.genericark.kitclient.protocol;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What browsers and Node.js have, but JavaScript kits do not, and what a kit uses instead. */
public final class MissingGlobals {
    private static final Map<String, String> SUBSTITUTES = Map.ofEntries(
            entry("setImmediate", "setTimeout(function, 0)"),
            entry("XMLHttpRequest", "fetch(url)"),
            entry(
                    "require",
                    "import, for files in the scripts directory, and the functions of ctx, such as ctx.exec, for everything else"),
            entry("process", "ctx.parameters for settings, ctx.exec for programs, and throw to fail"),
            entry(
                    "Java",
                    "ctx.exec(['program', 'argument']) and the other functions of ctx, or write the kit as a jar"),
            entry("Buffer", "strings, TextEncoder and TextDecoder, or btoa and atob for Base64"));

    private static final Pattern UNDEFINED = Pattern.compile("ReferenceError: (\\w+) is not defined");
    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"|`[^`]*`");
    private static final Pattern USED = Pattern.compile(
            "(?<![\\w.$])(" + String.join("|", SUBSTITUTES.keySet()) + ")(\\(|\\.(env|exit|argv|from|alloc)\\b)");

    private MissingGlobals() {}

    /** What to use instead of the name that an error message of JavaScript calls undefined. */
    public static String next(String message) {
        Matcher undefined = UNDEFINED.matcher(message);
        return undefined.find() ? SUBSTITUTES.getOrDefault(String.valueOf(undefined.group(1)), "") : "";
    }

    /** A use of such a name, and what to write instead. */
    public record Use(String name, String instead) {}

    /** The first use in a line of a script. */
    public static Optional<Use> in(String line) {
        Matcher used = USED.matcher(QUOTED.matcher(line).replaceAll("''").replaceFirst("//.*", ""));
        if (!used.find()) {
            return Optional.empty();
        }
        String name = String.valueOf(used.group(1));
        return Optional.of(new Use(name, SUBSTITUTES.getOrDefault(name, "")));
    }
}

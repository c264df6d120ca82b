package io.genericark.kithost.child;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** In what a kit declares about its daemon, <code>%{NAME}</code> stands for a parameter of the resource. Pure. */
public final class Placeholders {
    private static final Pattern PLACEHOLDER = Pattern.compile("%\\{([^{}\\s]+)}");

    private Placeholders() {}

    public static List<String> namesIn(String text) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .map(found -> String.valueOf(found.group(1)))
                .toList();
    }

    /** A parameter without a value is empty. */
    public static String fill(String text, Map<String, String> parameters) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(
                        found -> Matcher.quoteReplacement(parameters.getOrDefault(String.valueOf(found.group(1)), "")));
    }

    /** For a line of {@code sh}, which then reads each parameter from its variable: no value is shown by {@code ps}, and only a lone one is code. */
    static String asVariables(String line) {
        return PLACEHOLDER
                .matcher(PLACEHOLDER.matcher(line).matches() ? "eval \"" + line + "\"" : line)
                .replaceAll(found -> Matcher.quoteReplacement(
                        "${" + ActionProcesses.variable(String.valueOf(found.group(1))) + "}"));
    }
}

package io.genericark.kitclient.scripts;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the globals whose presence a JavaScript kit tests, as in {@code typeof fetch === 'undefined'} or {@code globalThis.fetch ??= own}.
 * Such a kit has a fallback, which is what ran up to version 0.6.0. A test that only throws states a requirement, and does not count. Pure.
 */
public final class TestedGlobals {
    private static final Pattern ALIAS =
            Pattern.compile("(?<![\\w$.])([\\w$]++)\\s*=[^;,\\n]*\\bglobalThis\\b(?![.\\[])");
    private static final Pattern CLASS = Pattern.compile("\\bclass\\b");
    private static final Pattern ONLY_THROWS = Pattern.compile("[^;{}?\\n]*\\)\\s*\\{?\\s*throw\\b");

    /** After a value that is only looked at: no call, member or assignment follows. */
    private static final String WHOLE = "(?![\\w$]|\\s*[.(\\[]|\\s*=(?!=))";

    private TestedGlobals() {}

    /** Those of the names that one of the scripts tests. */
    public static List<String> among(Collection<String> names, List<ScriptSource> scripts) {
        return names.stream()
                .filter(name -> scripts.stream().anyMatch(script -> tests(script, name)))
                .toList();
    }

    private static boolean tests(ScriptSource script, String name) {
        String code = withString(script, name);
        if (!code.contains(name)) {
            return false;
        }
        String global = "(?<![\\w$.])(?:" + globalObjects(code) + ")";
        // A loop over a table of fallbacks has the name as a key or in a list.
        boolean isListed = Pattern.compile("[{,\\[]\\s*(?:async +)?['\"]?" + name + "['\"]?\\s*[:,(}\\]]")
                .matcher(code)
                .find();
        String key = "(?:['\"`]" + name + "['\"`]" + (isListed ? "|(?<![\\w$])[\\w$]++" : "") + ")";
        String member = global + "(?:\\??\\." + name + "|\\[" + key + "])";
        Matcher test = Pattern.compile(
                        String.join(
                                "|",
                                "\\btypeof[\\s(]+(?:" + name + "|" + member + ")" + WHOLE,
                                "(?:!|\\bif\\s*\\(|\\bBoolean\\(|[!=]=)\\s*" + member + WHOLE,
                                member + "\\s*(?:\\?(?!\\.[\\w$])|\\|\\||&&|[!=]=)",
                                key + "\\s+in\\s+" + global + "\\b",
                                "\\b(?:hasOwn|has|hasOwnProperty\\.call)\\(" + global + ",\\s*" + key,
                                global + "\\.hasOwnProperty\\(" + key,
                                "[{,]\\s*" + name + "\\s*=[^;]*}\\s*=\\s*" + global + "\\b",
                                "\\btry\\s*\\{\\s*" + name + "\\s*[;}]",
                                "^var\\s+" + name + "\\s*(?:[;,\\n]|=\\s*" + name + "\\b)"),
                        Pattern.MULTILINE)
                .matcher(code);
        return test.results()
                .anyMatch(found -> !ONLY_THROWS
                        .matcher(code)
                        .region(found.end(), code.length())
                        .lookingAt());
    }

    /** The code, with the strings put back that consist of the name. */
    private static String withString(ScriptSource script, String name) {
        StringBuilder code = new StringBuilder(script.code());
        script.literals().stream()
                .filter(literal -> literal.content().equals(name))
                .forEach(literal -> code.replace(literal.position() + 1, literal.position() + 1 + name.length(), name));
        return code.toString();
    }

    /** A pattern for what the code may call the global object. */
    private static String globalObjects(String code) {
        return "globalThis|global|window|self|root"
                + (CLASS.matcher(code).find() ? "" : "|this")
                + ALIAS.matcher(code)
                        .results()
                        .map(alias -> "|" + Pattern.quote(Objects.requireNonNull(alias.group(1))))
                        .collect(Collectors.joining());
    }
}

package io.genericark.kithost.child;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Variables as systemd reads them. Nothing is expanded. Source: {@code Environment=} and {@code EnvironmentFile=} in systemd.exec(5). Pure. */
final class Assignments {
    static final Pattern ASSIGNMENT = Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)=([^\0]*)");

    private static final String QUOTED = "\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*+)'";
    private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|\\S)++", Pattern.DOTALL);
    private static final Pattern QUOTES = Pattern.compile(QUOTED, Pattern.DOTALL);
    private static final Pattern ESCAPE_IN_QUOTES = Pattern.compile("\\\\(?:\n|([\"\\\\`$]))");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\n|(.))");

    /** Quotes count only at the beginning of a value, which may then have several lines. */
    private static final Pattern LINE = Pattern.compile(
            "^\\h*+(?<name>[A-Za-z_][A-Za-z0-9_]*+)\\h*+=\\h*+(?<quoted>(?:" + QUOTED
                    + ")*+)(?<bare>(?:[^\\\\\n]++|\\\\.)*+)",
            Pattern.DOTALL | Pattern.MULTILINE | Pattern.UNIX_LINES);

    private Assignments() {}

    /** Splits a text such as {@code A=1 "B=two words"}. */
    static List<String> words(String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> String.valueOf(word.group()))
                .map(Assignments::unquoted)
                .toList();
    }

    /** Skips each line that assigns nothing, such as a comment. */
    static Map<String, String> ofFile(String text) {
        var variables = new LinkedHashMap<String, String>();
        Matcher line = LINE.matcher(text.replace("\r\n", "\n").replace("\0", ""));
        while (line.find()) {
            variables.put(
                    String.valueOf(line.group("name")),
                    unquoted(String.valueOf(line.group("quoted")))
                            + ESCAPE.matcher(String.valueOf(line.group("bare")).stripTrailing())
                                    .replaceAll("$1"));
        }
        return variables;
    }

    private static String unquoted(String text) {
        return QUOTES.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.start(1) < 0
                                ? String.valueOf(found.group(2))
                                : ESCAPE_IN_QUOTES
                                        .matcher(String.valueOf(found.group(1)))
                                        .replaceAll("$1")));
    }
}

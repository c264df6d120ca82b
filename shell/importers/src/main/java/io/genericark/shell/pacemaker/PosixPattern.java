package io.genericark.shell.pacemaker;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Translates a POSIX extended regular expression, as in {@code rsc-pattern}, into one of Java. */
final class PosixPattern {
    private static final List<String> CLASSES = List.of(
            "Alnum", "Alpha", "Blank", "Cntrl", "Digit", "Graph", "Lower", "Print", "Punct", "Space", "Upper",
            "XDigit");

    /** A bracket expression with its negation and its members, an escaped character, or any other character. */
    private static final Pattern TOKEN =
            Pattern.compile("(?s)\\[(\\^?+)(]?+(?:\\[:[^]]*:]|\\[[.=].[.=]]|[^]])*+)]|\\\\.|.");

    /** A class, a collating symbol or an equivalence class, or a character. */
    private static final Pattern MEMBER = Pattern.compile("(?s)\\[:([^]]*):]|\\[[.=](.)[.=]]|.");

    /** POSIX leaves these open, and Java reads them differently from the GNU C library. */
    private static final Pattern OTHER_ESCAPE = Pattern.compile("\\\\[0A-Za-z<>`'&&[^bBsSwW]]");

    private PosixPattern() {}

    /** Compiles a POSIX expression; empty if it is invalid, or if Java could read it differently. */
    static Optional<Pattern> compile(String expression) {
        var java = new StringBuilder();
        var previous = "";
        for (var token : TOKEN.matcher(expression).results().toList()) {
            var text = String.valueOf(token.group());
            var isJavaOperator = previous.matches("[(*+?}]") && text.matches("[+?]"); // as in (?i) and a*+
            if (isJavaOperator || text.equals("[") || OTHER_ESCAPE.matcher(text).matches()) {
                return Optional.empty();
            }
            var members = token.group(2);
            if (members == null) {
                java.append(text);
            } else {
                var translated = members(members);
                if (translated.isEmpty()) {
                    return Optional.empty();
                }
                java.append('[').append(token.group(1)).append(translated.get()).append(']');
            }
            previous = text;
        }
        try {
            return Optional.of(Pattern.compile(java.toString()));
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }

    /** Translates what is within brackets, where only the hyphen is special: not the backslash, a bracket or an ampersand. */
    private static Optional<String> members(String members) {
        var java = new StringBuilder();
        for (var member : MEMBER.matcher(members).results().toList()) {
            var name = member.group(1);
            var symbol = member.group(2);
            var text = String.valueOf(member.group());
            if (name != null) {
                var known = CLASSES.stream()
                        .filter(each -> each.toLowerCase(Locale.ROOT).equals(name))
                        .findFirst();
                if (known.isEmpty()) {
                    return known;
                }
                java.append("\\p{").append(known.get()).append('}');
            } else if (text.equals("-")) {
                java.append(text);
            } else if (text.equals("[") && members.substring(member.end()).matches("(?s)[:.=].*")) {
                return Optional.empty();
            } else {
                java.append("\\x{%x}".formatted((symbol == null ? text : symbol).codePointAt(0)));
            }
        }
        return Optional.of(java.toString());
    }
}

package io.genericark.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the {@link SourceCode} of a shell script, in which quotes nest and a {@code #} often begins no comment. Pure. */
final class ShellCode {

    /** A command that only prints: it runs no other, and its output goes to no pipe or file. */
    private static final Pattern MESSAGE = Pattern.compile("(?:echo|printf|logger)[ \\t]"
            + "(?:\"(?:[^\"\\\\$`]|\\\\[\\s\\S]|\\$(?!\\())*+\"|'[^']*+'|\\\\[\\s\\S]|>&\\d|\\$(?!\\()|[^\\n#;&|<>()`\"'$\\\\])*+"
            + "(?=[\\n#;]|&&|\\|\\||\\z)");

    private static final Pattern HERE_DOCUMENT = Pattern.compile("(?<!<)<<-?[ \\t]*[\"'\\\\]?([A-Za-z_][\\w-]*)");

    /** A line whose here-document is printed or thrown away. */
    private static final Pattern SHOWS_DOCUMENT =
            Pattern.compile("(?:.*[;{)])?\\s*(?:cat|:)\\s*(?:1?>&2\\s*)?<<-?\\s*[^\\s|>]+\\s*(?:1?>&2\\s*)?");

    private static final Pattern COMMENT_LINE = Pattern.compile("(?md)^[ \\t]*#.*");

    private final String text;
    private final StringBuilder code;

    /** The double quotes and parentheses that are open, innermost first. */
    private final Deque<Character> open = new ArrayDeque<>();

    /** What ends the here-document that begins with the next line; empty if there is none. */
    private String delimiter = "";

    private ShellCode(String text) {
        this.text = text;
        this.code = new StringBuilder(text);
    }

    static String of(String text) {
        ShellCode script = new ShellCode(text);
        int at = 0;
        while (at < text.length()) {
            at = script.isIn('"') ? script.afterQuoted(at) : script.afterUnquoted(at);
        }
        return script.code.toString();
    }

    private boolean isIn(char opening) {
        return !open.isEmpty() && open.getFirst() == opening;
    }

    private int afterQuoted(int at) {
        if (text.startsWith("$(", at)) {
            open.push('(');
            return at + 2;
        }
        if (text.charAt(at) == '"') {
            open.pop();
        }
        return text.charAt(at) == '\\' ? at + 2 : at + 1;
    }

    private int afterUnquoted(int at) {
        char next = text.charAt(at);
        if (at == 0 || " \t\n;&|)".indexOf(text.charAt(at - 1)) >= 0) {
            Matcher message = MESSAGE.matcher(text).region(at, text.length());
            if (next == '#' || (open.isEmpty() && message.lookingAt())) {
                int end = next == '#' ? SourceCode.endOfLine(text, at) : message.end();
                SourceCode.blank(code, at, end);
                return end;
            }
        }
        switch (next) {
            case '\\' -> {
                return at + 2;
            }
            case '\'' -> {
                return afterSingleQuotes(at);
            }
            case '\n' -> {
                return delimiter.isEmpty() ? at + 1 : afterHereDocument(at);
            }
            case '"', '(' -> open.push(next);
            case ')' -> open.poll(); // none is open after a label of case
            case '<' -> {
                Matcher document =
                        HERE_DOCUMENT.matcher(text).region(at, text.length()).useTransparentBounds(true);
                if (document.lookingAt()) {
                    delimiter = String.valueOf(document.group(1));
                }
            }
            default -> {}
        }
        return at + 1;
    }

    private int afterSingleQuotes(int start) {
        boolean hasEscapes = text.startsWith("$", start - 1);
        int at = start + 1;
        while (at < text.length() && text.charAt(at) != '\'') {
            at += hasEscapes && text.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    /**
     * Handles the here-document after this line and returns the position behind it. One that goes to another program may be
     * a script, and stays code.
     */
    private int afterHereDocument(int lineEnd) {
        Matcher end = Pattern.compile("(?md)^\\t*" + delimiter + "$").matcher(text);
        delimiter = "";
        if (!end.find(lineEnd)) {
            return lineEnd + 1; // it was a shift to the left
        }
        String line = code.substring(text.lastIndexOf('\n', lineEnd - 1) + 1, lineEnd);
        if (open.isEmpty() && SHOWS_DOCUMENT.matcher(line).matches()) {
            SourceCode.blank(code, /* start= */ lineEnd, /* end= */ end.start());
        } else {
            COMMENT_LINE
                    .matcher(text)
                    .region(lineEnd, end.start())
                    .results()
                    .forEach(comment -> SourceCode.blank(code, comment.start(), comment.end()));
        }
        return end.end();
    }
}

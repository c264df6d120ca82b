package io.genericark.shell.line;

import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The quotes {@code $'...'} of bash and POSIX, which can contain any character: {@code \n}, {@code \'}, {@code \u3042}. Turns them into
 * the ordinary quotes that JLine knows.
 */
final class AnsiQuotes {
    private static final String OPENING = "$'";
    private static final String SHORT = "abefnrtv";
    private static final String MEANT = "\u0007\b\u001b\f\n\r\t\u000b";
    private static final Pattern CODE =
            Pattern.compile("x([0-9a-fA-F]{1,2})|u([0-9a-fA-F]{1,4})|U([0-9a-fA-F]{1,8})|([0-7]{1,3})");

    private final String line;
    private final StringBuilder text = new StringBuilder();
    private int at;

    private AnsiQuotes(String line) {
        this.line = line;
    }

    /**
     * The line with ordinary quotes only.
     *
     * @throws IllegalArgumentException when such a quote is not closed
     */
    static String replaced(String line) {
        return line.contains(OPENING) ? new AnsiQuotes(line).replaced() : line;
    }

    private String replaced() {
        var quote = ' ';
        var isStart = true;
        while (at < line.length()) {
            var next = line.charAt(at);
            if (next == '\\' && at + 1 < line.length()) {
                text.append(line, at, at + 2);
                at += 2;
                isStart = false;
            } else if (quote == ' ' && isStart && line.startsWith(OPENING, at)) {
                at += OPENING.length();
                content();
                isStart = false;
            } else {
                if (next == quote) {
                    quote = ' ';
                } else if (quote == ' ' && (next == '\'' || next == '"')) {
                    quote = next;
                }
                isStart = quote == ' ' && Character.isWhitespace(next);
                text.append(next);
                at++;
            }
        }
        return text.toString();
    }

    /** Converts everything up to the closing quote. */
    private void content() {
        text.append('\'');
        while (at < line.length() && line.charAt(at) != '\'') {
            if (line.charAt(at) == '\\' && at + 1 < line.length()) {
                at++;
                escaped();
            } else {
                literally(line.charAt(at++));
            }
        }
        if (at == line.length()) {
            throw new IllegalArgumentException("unclosed quote");
        }
        text.append('\'');
        at++;
    }

    private void escaped() {
        var code = CODE.matcher(line).region(at, line.length());
        if (code.lookingAt()) {
            at = code.end();
            for (var group = 1; group <= code.groupCount(); group++) {
                if (code.group(group) != null) {
                    character(Integer.parseUnsignedInt(Objects.requireNonNull(code.group(group)), group == 4 ? 8 : 16));
                }
            }
            return;
        }
        var next = line.charAt(at++);
        var known = SHORT.indexOf(next);
        if (known < 0 && "\\'\"?".indexOf(next) < 0) {
            literally('\\');
        }
        literally(known < 0 ? next : MEANT.charAt(known));
    }

    private void character(int code) {
        if (!Character.isValidCodePoint(code)) {
            throw new IllegalArgumentException("there is no character U+" + Integer.toHexString(code));
        }
        for (var each : Character.toChars(code)) {
            literally(each);
        }
    }

    private void literally(char each) {
        if (each == '\\' || each == '\'') {
            text.append('\\');
        }
        text.append(each);
    }
}

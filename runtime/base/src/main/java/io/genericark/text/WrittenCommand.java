package io.genericark.text;

import java.util.Locale;

/**
 * A command as text that {@code Words} reads back as the same words, whatever they contain. Bash does, too. For one thread.
 *
 * <pre>
 * port=80                 letters, digits and harmless signs stay as they are
 * 'greeting=good day'     everything else is quoted
 * $'motd=it\'s\nlate'     quotes, backslashes and control characters are written as in C
 * </pre>
 */
public final class WrittenCommand {
    private static final String HARMLESS = "%+,-./:=@_";
    private static final String CONTINUED = " \\\n ";

    private final StringBuilder text = new StringBuilder();

    /** Begins with these words. */
    public WrittenCommand(String... words) {
        for (var each : words) {
            word(each);
        }
    }

    public WrittenCommand word(String word) {
        text.append(text.isEmpty() ? "" : " ").append(quoted(word));
        return this;
    }

    /** An option with its value. A value that could be mistaken for something else is joined to its option. */
    public WrittenCommand option(String name, String value) {
        var isMistakable = value.isEmpty() || value.startsWith("-") || value.startsWith("@") || value.startsWith("|");
        return isMistakable ? word(name + "=" + value) : word(name).word(value);
    }

    /** Continues on a new line. */
    public WrittenCommand next() {
        text.append(CONTINUED);
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }

    static String quoted(String word) {
        if (!word.isEmpty() && word.codePoints().allMatch(WrittenCommand::isHarmless)) {
            return word;
        }
        return word.codePoints().noneMatch(WrittenCommand::isEscaped) ? "'" + word + "'" : "$'" + escaped(word) + "'";
    }

    private static boolean isHarmless(int c) {
        return Character.isLetterOrDigit(c) || HARMLESS.indexOf(c) >= 0;
    }

    private static boolean isEscaped(int c) {
        return Printable.isObeyed(c)
                || Character.getType(c) == Character.SURROGATE
                || c == '\\'
                || c == '\''
                || c == 0xFEFF;
    }

    private static String escaped(String word) {
        var written = new StringBuilder();
        word.codePoints().forEach(c -> {
            if (isEscaped(c)) {
                written.append(
                        switch (c) {
                            case '\\' -> "\\\\";
                            case '\'' -> "\\'";
                            case '\n' -> "\\n";
                            case '\r' -> "\\r";
                            case '\t' -> "\\t";
                            default -> String.format(Locale.ROOT, "\\u%04x", c);
                        });
            } else {
                written.appendCodePoint(c);
            }
        });
        return written.toString();
    }
}

package io.genericark.shell.line;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.impl.DefaultParser;

/** The words of a command line, with quotes and backslashes as in bash. Pure. */
public final class Words {
    private static final Pattern PROGRAM = Pattern.compile("(.*/)?ark");
    private static final char ESCAPE = '\u001B';

    /** Both limits are above the export of the largest resource, even if each of its bytes needs an escape. */
    static final int MOST_CHARACTERS = 1 << 20;

    private static final int MOST_WORDS = 10_000;

    private Words() {}

    /** The parser for the line reader, which makes it read on while the last command is continued. */
    public static DefaultParser parser() {
        return new DefaultParser() {
            @Override
            public ParsedLine parse(String line, int cursor, ParseContext context) {
                if (context == ParseContext.ACCEPT_LINE && ScriptLines.isUnfinished(line)) {
                    throw new EOFError(-1, -1, "the command is continued", "newline");
                }
                return super.parse(line, cursor, context);
            }
        };
    }

    /**
     * The words of a line, without the program in front.
     *
     * @throws IllegalArgumentException when the line cannot be read; the message says why
     */
    public static List<String> of(String line) {
        requireWithinLimit(line);
        var words = new ArrayList<String>();
        var scanner = new WordScanner(line);
        for (var word = scanner.next(); word.isPresent(); word = scanner.next()) {
            words.add(word.get());
            if (words.size() > MOST_WORDS) {
                throw tooLong();
            }
        }
        requirePlainNames(words);
        var own = withoutProgram(words);
        return own.isEmpty() ? words : own;
    }

    /** Throws an {@link IllegalArgumentException} for a line that is too long to be looked at. */
    public static void requireWithinLimit(String line) {
        if (line.length() > MOST_CHARACTERS) {
            throw tooLong();
        }
    }

    private static IllegalArgumentException tooLong() {
        return new IllegalArgumentException("the command is too long, with more than " + MOST_CHARACTERS
                + " characters or " + MOST_WORDS + " words. Next: keep a long value in a file, and pass its path");
    }

    /** Values may have such characters. In the name of a command or option nobody sees them, and the name is unknown. */
    private static void requirePlainNames(List<String> words) {
        for (var word : words) {
            var isName = word.startsWith("-") || word.equals(words.getFirst());
            var name = isName ? word.split("=", 2)[0] : "";
            if (name.indexOf(ESCAPE) >= 0) {
                throw new IllegalArgumentException("'"
                        + word.replace(ESCAPE, ' ').strip() + "' has colour codes, as text from a terminal may have."
                        + " Next: delete them with sed -i 's/\\x1b\\[[0-9;]*m//g' FILE");
            }
        }
    }

    /** Accepts lines pasted from another prompt, with {@code ark}, {@code ./ark} or {@code sudo ark} in front. */
    public static List<String> withoutProgram(List<String> words) {
        var at = words.indexOf("sudo") == 0 ? 1 : 0;
        return at < words.size() && PROGRAM.matcher(words.get(at)).matches()
                ? words.subList(at + 1, words.size())
                : words;
    }
}

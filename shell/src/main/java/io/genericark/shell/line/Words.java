package io.genericark.shell.line;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jline.reader.EOFError;
import org.jline.reader.Parser;
import org.jline.reader.SyntaxError;
import org.jline.reader.impl.DefaultParser;

/** The words of a command line, with quotes and backslashes as in a shell. Pure. */
public final class Words {
    private static final String PROGRAM = "ark";
    private static final char NO_BREAK_SPACE = '\u00A0';
    private static final char ESCAPE = '\u001B';
    private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)((?:\\\\{2})*)\\\\\n");

    private Words() {}

    /** For a line reader: it reads on while a line ends in a backslash. */
    public static DefaultParser parser() {
        var parser = plainParser();
        parser.setEofOnEscapedNewLine(true);
        return parser;
    }

    private static DefaultParser plainParser() {
        var parser = new DefaultParser();
        parser.setEscapeChars(new char[] {'\\'});
        return parser;
    }

    /**
     * The words of a line, without the program in front.
     *
     * @throws IllegalArgumentException when the line cannot be read; the message says why
     */
    public static List<String> of(String line) {
        try {
            var text = AnsiQuotes.replaced(CONTINUED.matcher(line).replaceAll("$1"));
            var parser = plainParser();
            parser.setEofOnUnclosedQuote(true);
            var words = new ArrayList<>(parser.parse(text, text.length(), Parser.ParseContext.ACCEPT_LINE)
                    .words());
            words.removeIf(String::isEmpty);
            requirePlainNames(words);
            return words.size() > 1 ? withoutProgram(words) : words;
        } catch (EOFError open) {
            throw new IllegalArgumentException("unclosed quote", open);
        } catch (SyntaxError e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Values may have such characters. In the name of a command or option nobody sees them, and the name is unknown. */
    private static void requirePlainNames(List<String> words) {
        for (var word : words) {
            var isName = word.startsWith("-") || word.equals(words.getFirst());
            var name = isName ? word.split("=", 2)[0] : "";
            if (name.indexOf(NO_BREAK_SPACE) >= 0) {
                throw new IllegalArgumentException("'" + word + "' contains a non-breaking space. Next: retype it");
            }
            if (name.indexOf(ESCAPE) >= 0) {
                throw new IllegalArgumentException("'"
                        + word.replace(ESCAPE, ' ').strip() + "' has colour codes, as text from a terminal may have."
                        + " Next: delete them with sed -i 's/\\x1b\\[[0-9;]*m//g' FILE");
            }
        }
    }

    /** Accepts lines pasted from another prompt, with {@code ark} in front. */
    public static List<String> withoutProgram(List<String> words) {
        return !words.isEmpty() && words.getFirst().equals(PROGRAM) ? words.subList(1, words.size()) : words;
    }
}

package io.genericark.shell.line;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;
import org.jline.reader.SyntaxError;
import org.jline.reader.impl.DefaultParser;

/** The words of a command line, with quotes and backslashes as in a shell. Pure. */
public final class Words {
    private static final Pattern PROGRAM = Pattern.compile("(.*/)?ark");
    private static final char ESCAPE = '\u001B';
    private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)((?:\\\\{2})*)\\\\\n");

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
        try {
            var text = AnsiQuotes.replaced(CONTINUED.matcher(line).replaceAll("$1"));
            var parser = new DefaultParser();
            parser.setEofOnUnclosedQuote(true);
            var words = new ArrayList<>(parser.parse(text, text.length(), Parser.ParseContext.ACCEPT_LINE)
                    .words());
            words.removeIf(String::isEmpty);
            requirePlainNames(words);
            var own = withoutProgram(words);
            return own.isEmpty() ? words : own;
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

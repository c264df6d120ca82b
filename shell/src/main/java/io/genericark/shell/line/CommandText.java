package io.genericark.shell.line;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Joins the lines of one command, and leaves out what is not part of it: comments, prompts, and the invisible characters of text that was
 * copied from a document. Quoted and escaped text stays as it is. For one thread and one command.
 */
final class CommandText {
    /** How a line ends. */
    enum Ending {
        /** The line has words, and ends the command. */
        COMPLETE,
        /** The line ends with a backslash or inside quotes, so the command continues. */
        CONTINUED,
        /** The line is blank, or only a comment. */
        EMPTY
    }

    private static final String NO_BREAK_SPACES = "\u00A0\u2007\u202F";
    private static final String ZERO_WIDTH = "\u200B\uFEFF";
    private static final String BLANK = "[\\p{javaWhitespace}" + NO_BREAK_SPACES + ZERO_WIDTH + "]";

    private static final Pattern PROMPT = pattern(BLANK + "*\\$(" + BLANK + "|$)");
    private static final Pattern SECOND_PROMPT = pattern("> ");
    private static final Pattern SECOND_PROMPT_AND_OPTION = pattern("> +(?=--)");
    private static final Pattern NO_WORDS = pattern(BLANK + "*(#.*)?");
    private static final Pattern OPTION = pattern(BLANK + "*-");
    private static final Pattern CONTINUED_COMMENT = pattern(".*" + BLANK + "\\\\" + BLANK + "*");
    private static final Pattern END_OF_WORD = pattern(BLANK + "|$");
    private static final Pattern END_OF_VALUE = pattern(BLANK + "|--|[#|>\\\\]|$");

    /** Matches the options that free text must follow, so that {@code --reason #4711} is not taken for a comment. */
    private static final Pattern BEFORE_TEXT = pattern("\\s(--reason|--id|\\|\\s+grep(\\s+-[iv]+)*)\\s+$");

    /** How far such an option is looked for. Without a bound, a long line would take quadratic time. */
    private static final int LOOK_BACK = 200;

    private final StringBuilder text = new StringBuilder();
    private int wordStart;
    private @Nullable Quote quote;

    /** Only the quotes of a whole word or value span lines. Otherwise two stray apostrophes would silently swallow the commands between them. */
    private boolean quotesValue;

    private boolean hasPrompt;
    private boolean isSeparatedByNoBreakSpaces;

    /** True when the line cannot begin a command: it has no words, or begins with an option. */
    static boolean beginsNoCommand(String line) {
        return NO_WORDS.matcher(line).matches() || isAt(OPTION, line, 0);
    }

    Ending append(String line) {
        var before = text.length();
        if (before + line.length() > Words.MOST_CHARACTERS) {
            text.append(line); // unread, because Words refuses it
            return Ending.COMPLETE;
        }
        for (var at = afterPrompt(line); at < line.length(); at++) {
            var next = line.charAt(at);
            if (next == '\\') {
                if (at + 1 == line.length()
                        || (isBetweenWords() && isRest(NO_WORDS, line, at + 1) && isAt(END_OF_WORD, line, at + 1))) {
                    return Ending.CONTINUED;
                }
                text.append(next);
                if (quote == null || quote.hasEscapes()) {
                    text.append(line.charAt(++at));
                }
            } else if (quote != null) {
                text.append(next);
                quote = next == quote.closing() ? null : quote;
            } else if (Quote.at(line, at).isPresent()) {
                quote = Quote.at(line, at).orElseThrow();
                quotesValue = isBetweenWords() || text.charAt(text.length() - 1) == '=';
                text.append(quote.opening());
                at += quote.opening().length() - 1;
            } else if (next == '#' && isBetweenWords() && !isFreeText()) {
                if (!isBlank() && isRest(CONTINUED_COMMENT, line, at)) {
                    return Ending.CONTINUED;
                }
                break;
            } else {
                appendUnquoted(line, at);
            }
        }
        if (quote != null && quotesValue) {
            text.append('\n');
            return Ending.CONTINUED;
        }
        return text.substring(before).isBlank() ? Ending.EMPTY : Ending.COMPLETE;
    }

    private void appendUnquoted(String line, int at) {
        var next = line.charAt(at);
        if (Character.isWhitespace(next)) {
            endWord(next);
        } else if (NO_BREAK_SPACES.indexOf(next) >= 0 && (isSeparatedByNoBreakSpaces || !isInsideValue(line, at))) {
            isSeparatedByNoBreakSpaces |= !isBetweenWords();
            endWord(' ');
        } else if (ZERO_WIDTH.indexOf(next) < 0 || !(isBetweenWords() || isAt(END_OF_WORD, line, at + 1))) {
            text.append(next);
        }
    }

    private void endWord(char separator) {
        wordStart = text.append(separator).length();
    }

    /** The position after a pasted prompt, or 0. Without a {@code $} before the command, {@code > FILE} is a redirection and no prompt. */
    private int afterPrompt(String line) {
        var isFirst = text.isEmpty();
        var prompt = (isFirst ? PROMPT : hasPrompt ? SECOND_PROMPT : SECOND_PROMPT_AND_OPTION).matcher(line);
        if (quote != null || !prompt.lookingAt()) {
            return 0;
        }
        hasPrompt |= isFirst;
        return prompt.end();
    }

    private boolean isBetweenWords() {
        return wordStart == text.length();
    }

    private boolean isFreeText() {
        return BEFORE_TEXT
                .matcher(text)
                .region(Math.max(0, wordStart - LOOK_BACK), wordStart)
                .find();
    }

    private boolean isInsideValue(String line, int at) {
        return !isBetweenWords()
                && (text.indexOf("=", wordStart) >= 0 || isFreeText())
                && !isAt(END_OF_VALUE, line, at + 1);
    }

    boolean isBlank() {
        return text.chars().allMatch(Character::isWhitespace);
    }

    @Override
    public String toString() {
        return text.toString();
    }

    private static boolean isAt(Pattern pattern, String line, int at) {
        return pattern.matcher(line).region(at, line.length()).lookingAt();
    }

    private static boolean isRest(Pattern pattern, String line, int at) {
        return pattern.matcher(line).region(at, line.length()).matches();
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.DOTALL);
    }
}

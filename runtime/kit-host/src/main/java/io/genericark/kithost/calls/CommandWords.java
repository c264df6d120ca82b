package io.genericark.kithost.calls;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a command that a script gives as one string. No shell runs it, so a parameter in it can never start another program. Pure. */
final class CommandWords {

    private static final Pattern QUOTED = Pattern.compile("'[^']*+'|\"[^\"$`]*+\"");
    private static final Pattern WORD = Pattern.compile("(?:[^\\s'\"]++|" + QUOTED + ")++");
    private static final Pattern SHELL_SYNTAX = Pattern.compile("[|&;<>()$`*?'\"\\n]|(^|\\s)[~#]|^\\w+=|\\\\\\s");

    private CommandWords() {}

    /**
     * Returns the program and its arguments.
     *
     * @throws IllegalArgumentException when only a shell could run it
     */
    static List<String> of(String command) {
        if (SHELL_SYNTAX
                .matcher(QUOTED.matcher(command.strip()).replaceAll("_"))
                .find()) {
            throw new IllegalArgumentException(
                    "a command in one string runs without a shell, but this one needs a shell."
                            + " Next: write ['sh', '-c', COMMAND], or list the program and its arguments");
        }
        return WORD.matcher(command)
                .results()
                .map(MatchResult::group)
                .map(word -> QUOTED.matcher(word).replaceAll(CommandWords::unquoted))
                .toList();
    }

    private static String unquoted(MatchResult quoted) {
        return Matcher.quoteReplacement(
                quoted.group().substring(1, quoted.group().length() - 1));
    }
}

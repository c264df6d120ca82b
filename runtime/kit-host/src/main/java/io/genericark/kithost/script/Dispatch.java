package io.genericark.kithost.script;

import io.genericark.text.SourceCode;
import io.genericark.text.SourceCode.Language;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the code of a script shows about the words that it expects as its first argument. Quotes do not matter in a shell script. Pure. */
final class Dispatch {
    private static final String ARGUMENT = "1|@|\\*|ARK_ACTION";
    private static final Pattern COPY_OF_ARGUMENT = Pattern.compile("(\\w+)=\\$\\{?(?:1|ARK_ACTION)\\b");
    private static final Pattern LOOKUP = Pattern.compile(
            "(?i)\\b(?:goto|call)[ \t]+:?\\w*%|\\b(?:globals|locals|vars)\\(\\)|\\bgetattr\\(|->can\\(|&\\{?\\$\\w");
    private static final Pattern READS_ARGUMENTS = Pattern.compile("(?i)\\$\\{?[1@*]|%~?[1*]|arg|shift|ARK_ACTION");
    private static final Pattern OTHERWISE = Pattern.compile("\\*[ \t]*\\)");

    private static final String LABEL =
            "(?:^|;;&?|\\bin\\b)[ \t]*\\(?[ \t]*(?:[^\\s|()]+[ \t]*\\|[ \t]*)*?VERB[ \t]*(?:\\|(?:\\\\\n|[^()\n;])*+)?\\)";
    private static final String COMPARISON =
            "(?:[=!]=|[ \t]=[ \t]|\\b(?i:eq|equ|ne|neq)[ \t])[ \t]*VERB(?![\\w(-])|(?<![\\w$-])VERB[ \t]+[=!]?=[ \t]+\\$";
    private static final String SHELL_LIST =
            "(?:=\\(|\\bfor[ \t]+\\w+[ \t]+in[ \t])[\\w\\s-]*?(?<![\\w-])VERB(?![\\w-])";
    private static final String KEY = "(?:^|[{(,]|\\b(?:case|when)\\b)[ \t]*VERB[ \t]*(?::|=>|=[ \t]*\\w)";
    private static final String FUNCTION = "(?:\\b(?:function|def|sub)[ \t]+|^[ \t]*:)(?:\\w+_)?VERB\\b"
            + "|(?:^|;)[ \t]*(?:\\w+_)?VERB[ \t]*\\([ \t]*\\)\\s*[{(]";

    private final SourceCode code;
    private final SourceCode unquoted;
    private final boolean hasBareWords;

    Dispatch(SourceCode code) {
        this.code = code;
        this.unquoted = new SourceCode(code.language(), code.statements().replaceAll("[\"']", ""));
        this.hasBareWords = code.language() == Language.SHELL || code.language() == Language.BATCH;
    }

    /** The line that tests for the verb: a label of {@code case}, a comparison, or an entry of a table. */
    OptionalInt test(String verb) {
        return line(
                unquoted, hasBareWords ? LABEL + "|" + COMPARISON + "|" + SHELL_LIST : COMPARISON + "|" + KEY, verb);
    }

    /** The line that defines a function for the verb. */
    OptionalInt function(String verb) {
        return line(unquoted, FUNCTION, verb);
    }

    /** The line by which the script handles the verb. Where every word needs quotes, any string may be a test. */
    OptionalInt handler(String verb) {
        OptionalInt line = test(verb);
        if (line.isEmpty() && !hasBareWords) {
            line = line(code, "([\"'])VERB\\1", verb);
        }
        return line.isEmpty() && callsItsArgument() ? function(verb) : line;
    }

    /** Whether it runs the function that its argument names, as with {@code "$1"}. */
    boolean callsItsArgument() {
        String copies = COPY_OF_ARGUMENT
                .matcher(unquoted.statements())
                .results()
                .map(copy -> "|" + copy.group(1))
                .collect(Collectors.joining());
        String call = "(?:^|[;&|)]|\\b(?:then|else|do|eval)\\b|\\{[ \t])[ \t]*\\w*\\$\\{?(?:" + ARGUMENT + copies
                + ")(?!\\w)";
        return code.language() == Language.SHELL
                ? line(unquoted, call, "").isPresent()
                : LOOKUP.matcher(unquoted.statements()).find();
    }

    /** How often the code has this word, alone or at the end of a name. */
    long count(String word) {
        return Pattern.compile(word + "\\b")
                .matcher(code.statements())
                .results()
                .count();
    }

    boolean readsArguments() {
        return READS_ARGUMENTS.matcher(code.statements()).find();
    }

    /** Whether it is a shell script that reads its argument without choosing a branch by it. */
    boolean passesArgumentOn() {
        return code.language() == Language.SHELL && readsArguments() && count("\\bcase") == 0 && !callsItsArgument();
    }

    /** Whether the code has this number after {@code exit} or {@code return}. */
    boolean hasExitCode(int number) {
        return count("\\b(?:exit|return)(?:[ \t]+/[bB])?[ \t(]+" + number) > 0;
    }

    /** Whether the script ends with a {@code case} that has no default, and so succeeds for every word that it does not know. */
    boolean endsWithCaseWithoutDefault() {
        return code.statements().strip().endsWith("esac")
                && !OTHERWISE.matcher(code.statements()).find();
    }

    private static OptionalInt line(SourceCode code, String pattern, String verb) {
        Matcher found = Pattern.compile(pattern.replace("VERB", verb), Pattern.MULTILINE | Pattern.UNIX_LINES)
                .matcher(code.statements());
        return found.find() ? OptionalInt.of(code.line(found.start())) : OptionalInt.empty();
    }
}

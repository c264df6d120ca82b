package io.genericark.authoring.lint;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds where the parts of a script end, in code without comments and the text of strings. Pure. */
final class Blocks {
    private static final Pattern NEXT_STATEMENT = Pattern.compile("\\n[^\\s)\"']");

    private Blocks() {}

    /** The position after the bracket that closes the one at this position; the end of the code if none does. */
    static int afterBrackets(String code, int open) {
        int depth = 0;
        for (int i = open; i < code.length(); i++) {
            depth += "([{".indexOf(code.charAt(i)) >= 0 ? 1 : 0;
            if (")]}".indexOf(code.charAt(i)) >= 0 && --depth == 0) {
                return i + 1;
            }
        }
        return code.length();
    }

    /** The end of the unindented statement, such as a function, that has this position. */
    static int endOfOutermost(String code, int position) {
        Matcher next = NEXT_STATEMENT.matcher(code);
        return next.find(position) ? next.start() : code.length();
    }

    /** The beginning of the unindented statement that has this position. */
    static int startOfOutermost(String code, int position) {
        return NEXT_STATEMENT
                .matcher(code)
                .region(0, position)
                .results()
                .mapToInt(statement -> statement.start() + 1)
                .max()
                .orElse(0);
    }
}

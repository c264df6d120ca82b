package io.genericark.shell.setup;

import java.util.regex.Pattern;

/** Rules for names, so that they fit into commands, file names and heartbeats. */
final class NameRules {
    private static final Pattern GOOD = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private NameRules() {}

    static boolean is(String text) {
        return GOOD.matcher(text).matches();
    }

    /**
     * The name.
     *
     * @param of whose name it is, such as {@code a node}
     * @throws IllegalArgumentException when it does not fit
     */
    static String checked(String text, String of) {
        if (!is(text)) {
            throw new IllegalArgumentException("'" + text + "' cannot be the name of " + of
                    + ": use at most 63 letters, digits, '-', '_' and '.', starting with a letter or digit");
        }
        return text;
    }
}

package io.genericark.shell.render;

import java.util.regex.Pattern;

/** Text that programs and people have entered, without what a terminal would obey. */
public final class Printable {
    /** Control characters, line separators, and marks that reverse the direction of the text around them. */
    private static final Pattern OBEYED =
            Pattern.compile("[\\p{Cc}\\x{2028}\\x{2029}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]+");

    private Printable() {}

    /** Each run of such characters becomes a space. */
    public static String of(String text) {
        return OBEYED.matcher(text).replaceAll(" ");
    }
}

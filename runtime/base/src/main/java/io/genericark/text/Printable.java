package io.genericark.text;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text that programs and people have entered, without what a terminal would obey. */
public final class Printable {
    /** Control characters, line separators, and marks that reverse the direction of the text around them. */
    private static final String OBEYED = "\\p{Cc}\\x{2028}\\x{2029}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}";

    private static final Pattern IN_VALUE = Pattern.compile("[" + OBEYED + "]+");
    private static final Pattern IN_LINES = Pattern.compile("[" + OBEYED + "&&[^\n\t]]+");
    private static final Pattern IN_JSON = Pattern.compile("[" + OBEYED + "&&[^\\x00-\\x1F]]");

    private Printable() {}

    static boolean isObeyed(int codePoint) {
        return IN_VALUE.matcher(Character.toString(codePoint)).matches();
    }

    /** The text on one line: each run of characters that a terminal would obey becomes a space. */
    public static String of(String text) {
        return IN_VALUE.matcher(text).replaceAll(" ");
    }

    /** Replaces each run of characters that a terminal would obey with a space, but keeps line breaks and tabs. */
    public static String lines(String text) {
        return IN_LINES.matcher(text.replace("\r\n", "\n")).replaceAll(" ");
    }

    /** A JSON document with the same values, in which the characters that a terminal would obey are escaped. */
    public static String json(String document) {
        return IN_JSON.matcher(document)
                .replaceAll(found -> Matcher.quoteReplacement(String.format(
                        Locale.ROOT, "\\u%04x", (int) found.group().charAt(0))));
    }
}

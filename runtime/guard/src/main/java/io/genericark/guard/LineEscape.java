package io.genericark.guard;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Escapes text so that it contains no blanks or line ends, and fits into one field of a line. */
final class LineEscape {
    private LineEscape() {}

    static String of(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** What {@link #of} was given; an IllegalArgumentException when the word is anything else. */
    static String text(String word) {
        String text = URLDecoder.decode(word, StandardCharsets.UTF_8);
        if (!of(text).equals(word)) {
            throw new IllegalArgumentException("'" + word + "' is not one word");
        }
        return text;
    }
}

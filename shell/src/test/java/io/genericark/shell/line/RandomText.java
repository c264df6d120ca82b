package io.genericark.shell.line;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Texts that are hard to quote. */
public final class RandomText {
    private static final List<String> PIECES = List.of(
            "a", "B", "7", " ", "  ", "'", "\"", "\\", "\\\\", "$", "$'", "`", "#", "|", "||", "-", "--", "=", "@", "!",
            "%", "~", "*", "?", "&", ";", "(", "{", "[", "<", "\n", "\r\n", "\r", "\t", "\u0001", "\u007f", "\u0085",
            "\u2028", "\ufeff", "\u3000", "日本語", "が", "😀", "\ud800", "é", "|| true", "\\n", "\\x41", "\\u3042");

    private RandomText() {}

    /** A random text, made of pieces that mean something to some shell or reader. */
    public static String of(Random random) {
        return IntStream.range(0, random.nextInt(7))
                .mapToObj(i -> PIECES.get(random.nextInt(PIECES.size())))
                .collect(Collectors.joining());
    }
}

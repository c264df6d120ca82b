package io.genericark.shell.view;

import java.util.Collection;
import java.util.stream.Collectors;

/** Lists of names in a sentence. */
public final class Names {
    private Names() {}

    /** Joins names with spaces: {@code web pg vip}. */
    public static String of(Collection<?> things) {
        return things.stream().map(Object::toString).collect(Collectors.joining(" "));
    }
}

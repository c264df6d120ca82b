package io.genericark.config;

import java.util.regex.Pattern;

/** The names of systemd units. Source: systemd.unit(5). */
public final class UnitNames {
    private static final Pattern TYPED =
            Pattern.compile(".*\\.(service|socket|device|mount|automount|swap|target|path|timer|slice|scope)");
    private static final Pattern VALID = Pattern.compile("(?=.{1,255}$)[-\\w:.\\\\]+(@[-\\w:.\\\\@]+)?\\.[a-z]+");

    private UnitNames() {}

    /** The unit's full name: {@code .service} is appended if the name has no type, as systemctl does. */
    public static String full(String name) {
        return TYPED.matcher(name).matches() ? name : name + ".service";
    }

    /** Whether the name is that of a single unit, and not a template or a pattern. */
    static boolean isOneUnit(String name) {
        return VALID.matcher(full(name)).matches();
    }
}

package io.genericark.config;

import java.util.regex.Pattern;

/** The names of systemd units. Source: systemd.unit(5). */
public final class UnitNames {
    private static final Pattern TYPED =
            Pattern.compile(".*\\.(service|socket|device|mount|automount|swap|target|path|timer|slice|scope)");
    private static final Pattern VALID = Pattern.compile("(?=.{1,255}$)[-\\w:.\\\\]+(@[-\\w:.\\\\@]+)?\\.[a-z]+");

    private UnitNames() {}

    /** With {@code .service} if the name has no type, as systemctl reads it. */
    public static String full(String name) {
        return TYPED.matcher(name).matches() ? name : name + ".service";
    }

    /** False for a template and for a pattern, which name no single unit. */
    static boolean isOneUnit(String name) {
        return VALID.matcher(full(name)).matches();
    }
}

package io.genericark.kitclient.secrets;

import java.util.Locale;
import java.util.regex.Pattern;

/** Guesses from its name whether a parameter holds a password. Pure. */
public final class PasswordNames {
    private static final Pattern WORDS =
            Pattern.compile("passw(or)?d|passphrase|pwd|(^|[^a-z])pass([^a-z]|$)|secret|token|credential"
                    + "|(api|private)[_-]?key|(^|/)community$|hexadecimal_kg");
    private static final Pattern SETTINGS = Pattern.compile(".*(file|path|dir|name|script|secret)");

    private PasswordNames() {}

    public static boolean isPassword(String name) {
        var lower = name.toLowerCase(Locale.ROOT);
        return WORDS.matcher(lower).find() && !SETTINGS.matcher(lower).matches();
    }
}

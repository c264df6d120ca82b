package io.genericark.shell.command.common;

import io.genericark.core.Tag;
import io.genericark.kitclient.secrets.SecretParameters;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Hints for parameters that should be secrets, because everyone with read access to the cluster can see them. Pure. */
public final class PasswordHints {
    private static final Pattern WORDS = Pattern.compile(
            "passw(or)?d|passphrase|pwd|(^|[^a-z])pass([^a-z]|$)|secret|token|credential|(api|private)[_-]?key");
    private static final Pattern SETTINGS = Pattern.compile(".*(file|path|dir|name|secret)");

    private PasswordHints() {}

    /** One hint for each parameter that looks like a password and is given in clear text. */
    public static List<String> of(Tag tag, Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .filter(each -> isPassword(each.getKey()) || each.getValue().startsWith("secret:"))
                .filter(each -> !each.getValue().isEmpty()
                        && SecretParameters.secretIn(each.getValue()).isEmpty())
                .map(each -> hint(tag, each.getKey(), each.getValue()))
                .toList();
    }

    public static boolean isPassword(String name) {
        var lower = name.toLowerCase(Locale.ROOT);
        return WORDS.matcher(lower).find() && !SETTINGS.matcher(lower).matches();
    }

    private static String hint(Tag tag, String name, String value) {
        return value.startsWith("secret:")
                ? "note: " + name
                        + " is used literally, because what follows 'secret:' is not the name of a secret (letters,"
                        + " digits, '.', '_' and '-')"
                : "note: " + name
                        + " is stored in clear text, and everyone with read access to the cluster can see it. Next: put"
                        + " it into a file of ark.kits.secrets-dir on each node, then ark resource set " + tag + " "
                        + name + "=secret:FILE";
    }
}

package io.genericark.shell.command.common;

import io.genericark.core.Tag;
import io.genericark.text.Passwords;
import java.util.List;
import java.util.Map;

/** Hints for parameters that should be secrets, because the cluster's log, its exports and its backups have them in clear text. Pure. */
public final class PasswordHints {
    private PasswordHints() {}

    /** One hint for each parameter that looks like a password and is given in clear text. */
    public static List<String> of(Tag tag, Map<String, String> parameters) {
        return hints("ark resource set " + tag, parameters);
    }

    /** One hint for each fencing parameter that looks like a password and is given in clear text. */
    public static List<String> ofFencing(String kit, Map<String, String> parameters) {
        return hints("ark cluster set fencing " + kit, parameters);
    }

    private static List<String> hints(String command, Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .filter(each -> !Passwords.in(each.getKey(), each.getValue()).isEmpty()
                        || (each.getValue().startsWith("secret:")
                                && Passwords.secretIn(each.getValue()).isEmpty()))
                .map(each -> hint(command, each.getKey(), each.getValue()))
                .toList();
    }

    private static String hint(String command, String name, String value) {
        return value.startsWith("secret:")
                ? "note: " + name
                        + " is used literally, because what follows 'secret:' is not the name of a secret (letters,"
                        + " digits, '.', '_' and '-')"
                : "note: " + name
                        + " has a password, which the cluster's log, exports and backups keep in clear text. Next: ark"
                        + " secret set NAME; then " + command + " " + name + "=secret:NAME";
    }
}

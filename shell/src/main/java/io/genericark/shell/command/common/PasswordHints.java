package io.genericark.shell.command.common;

import io.genericark.core.Tag;
import io.genericark.kitclient.secrets.SecretParameters;
import io.genericark.text.PasswordNames;
import java.util.List;
import java.util.Map;

/** Hints for parameters that should be secrets, because everyone with read access to the cluster can see them. Pure. */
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
                .filter(each -> isPassword(each.getKey()) || each.getValue().startsWith("secret:"))
                .filter(each -> !each.getValue().isEmpty()
                        && SecretParameters.secretIn(each.getValue()).isEmpty())
                .map(each -> hint(command, each.getKey(), each.getValue()))
                .toList();
    }

    public static boolean isPassword(String name) {
        return PasswordNames.isPassword(name);
    }

    private static String hint(String command, String name, String value) {
        return value.startsWith("secret:")
                ? "note: " + name
                        + " is used literally, because what follows 'secret:' is not the name of a secret (letters,"
                        + " digits, '.', '_' and '-')"
                : "note: " + name
                        + " is stored in clear text, and everyone with read access to the cluster can see it. Next: put"
                        + " it into a file of ark.kits.secrets-dir on each node, then " + command + " " + name
                        + "=secret:FILE";
    }
}

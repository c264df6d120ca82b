package io.genericark.shell.pacemaker;

import java.util.regex.Pattern;

/** Recognises passwords and keys by their names. Pure. */
final class Passwords {
    private static final Pattern NAME = Pattern.compile(
            "(?i).*(passw(or)?d|passphrase|pwd|secret(_?key)?|token|api_?key|access_key|community|hexadecimal_kg)|(.*_)?pass");

    private Passwords() {}

    /** {@code lrm://} is what cibsecret leaves in place of a value. */
    static boolean isSecret(String name, String value) {
        return NAME.matcher(name.replace('-', '_')).matches() || value.equals("lrm://");
    }

    /** A pair as a comment may show it. */
    static String shown(String name, String value) {
        return isSecret(name, value) ? name : name + "=" + value;
    }
}

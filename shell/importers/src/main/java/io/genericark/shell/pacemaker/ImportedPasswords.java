package io.genericark.shell.pacemaker;

import io.genericark.text.Passwords;

/** Keeps the passwords and keys of a CIB out of the translation. Pure. */
final class ImportedPasswords {

    private ImportedPasswords() {}

    /** {@code lrm://} is what cibsecret leaves in place of a value. */
    static boolean isSecret(String name, String value) {
        return Passwords.isPassword(name) || value.equals("lrm://");
    }

    /** A pair as a comment may show it. */
    static String shown(String name, String value) {
        return isSecret(name, value) ? name : name + "=" + value;
    }
}

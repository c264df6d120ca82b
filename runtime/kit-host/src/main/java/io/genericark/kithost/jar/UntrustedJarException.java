package io.genericark.kithost.jar;

/** A jar must not be loaded because of its signature. The message says why, and what to do. */
final class UntrustedJarException extends Exception {
    private static final long serialVersionUID = 1L;

    UntrustedJarException(String why, String next) {
        super(why + ". Next: " + next);
    }
}

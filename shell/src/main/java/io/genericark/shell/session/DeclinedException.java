package io.genericark.shell.session;

/** The operator has answered no, which ends the command. */
public final class DeclinedException extends RuntimeException {
    private static final long serialVersionUID = 1;
}

package io.genericark.shell.definition;

import io.genericark.core.command.Rejection;

/** A cluster cannot be brought to a definition. The message says why, and what to do next. */
public final class ImpossibleChangeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Rejection.Kind kind;

    ImpossibleChangeException(Rejection.Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Rejection.Kind kind() {
        return kind;
    }
}

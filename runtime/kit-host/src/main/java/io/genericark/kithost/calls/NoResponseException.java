package io.genericark.kithost.calls;

import io.genericark.api.KitException;
import java.io.IOException;

/** A request got no response. Unlike other errors, this says something about the service, so a check need not catch it. */
final class NoResponseException extends IOException {
    private static final long serialVersionUID = 1L;

    private final KitException.Kind kind;
    private final String health;

    /** @param health what it means in a check: {@code failed} or {@code unanswered} */
    NoResponseException(KitException.Kind kind, String health, String message) {
        super(message);
        this.kind = kind;
        this.health = health;
    }

    KitException.Kind kind() {
        return kind;
    }

    String health() {
        return health;
    }
}

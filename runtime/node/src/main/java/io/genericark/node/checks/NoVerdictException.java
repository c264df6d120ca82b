package io.genericark.node.checks;

import java.io.IOException;
import java.io.Serial;

/** A health check cannot tell whether the node is well, and knows what the operator should do about that. */
final class NoVerdictException extends IOException {
    @Serial
    private static final long serialVersionUID = 1;

    private final String next;

    NoVerdictException(String why, String next) {
        super(why);
        this.next = next;
    }

    String next() {
        return next;
    }
}

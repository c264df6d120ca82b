package io.genericark.shell.session;

import io.genericark.core.Message;
import org.jspecify.annotations.Nullable;

/** The exit codes of commands. */
public enum Exit {
    OK(0),
    FAILED(1),
    USAGE(2),
    DEGRADED(3),
    NOT_FOUND(4),
    /** The cluster refused it: no quorum, maintenance, not extended there. */
    REFUSED(5),
    WAITED_TOO_LONG(6),
    NOT_PERMITTED(7),
    UNREACHABLE(8),
    /** {@code --plan} has changes. */
    HAS_CHANGES(10),
    INTERRUPTED(130);

    private final int code;

    Exit(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** The failure of a command that ends with this code. */
    public CommandFailure failure(String template, @Nullable Object... values) {
        return failure(Message.dynamic(template, values));
    }

    public CommandFailure failure(Message message) {
        return new CommandFailure(this, message);
    }
}

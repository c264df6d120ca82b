package io.genericark.shell.session;

import io.genericark.core.Message;

/** A command failed. The text says what is wrong, why, and what to do next; the operator sees nothing else. */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Exit exit;

    private final transient Message message;

    public CommandFailure(Exit exit, String text) {
        this(exit, Message.dynamic(text));
    }

    public CommandFailure(Exit exit, Message message) {
        super(message.text(), null, false, false);
        this.exit = exit;
        this.message = message;
    }

    /** What {@link #getMessage} says in English. */
    public Message message() {
        return message;
    }

    public Exit exit() {
        return exit;
    }
}

package io.genericark.core.command;

import io.genericark.core.Message;

/** Why a command changed nothing: what, why, and what to do next. */
public record Rejection(Kind kind, Message message) {
    /** What the caller can do about it. */
    public enum Kind {
        /** The thing named does not exist. */
        NOT_FOUND,
        /** A safety rule forbids it in the current state. */
        REFUSED,
        /** The command refers to a state that is over; nothing is wrong. */
        STALE
    }

    public String text() {
        return message.text();
    }
}

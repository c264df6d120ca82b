package io.genericark.node.plugins;

/** A change of a plugin is not possible, and nothing was changed. The message says why, and what to do. */
final class RefusedChangeException extends Exception {
    private static final long serialVersionUID = 1L;

    RefusedChangeException(String why) {
        super(why);
    }

    String why() {
        return String.valueOf(getMessage());
    }
}

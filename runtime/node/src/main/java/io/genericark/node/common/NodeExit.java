package io.genericark.node.common;

/** How a node stopped, and why. */
public record NodeExit(Kind kind, String why) {
    public enum Kind {
        STOPPED,
        HALTED,
        /** The node discarded its state: start it again as an empty node. */
        STATE_DISCARDED
    }
}

package io.genericark.node.common;

/** How a node stopped, and why. */
public record NodeExit(Kind kind, String why) {
    public enum Kind {
        STOPPED,
        /** An operator has removed the node from the cluster, so a restart would only end in the same way. */
        REMOVED,
        HALTED,
        /** The node has discarded or replaced its log: start it again. */
        STATE_DISCARDED
    }
}

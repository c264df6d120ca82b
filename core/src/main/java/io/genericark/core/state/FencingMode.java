package io.genericark.core.state;

/** When other nodes take over what a lost node had, if lost nodes are shut down. */
public enum FencingMode {
    /** As soon as its lease is over, as without fencing. */
    AFTER,
    /** When it is confirmed off, or has joined again. */
    BEFORE
}

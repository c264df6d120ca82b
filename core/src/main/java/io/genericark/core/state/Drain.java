package io.genericark.core.state;

/** What the drain of a node does with a service that no other node can take. */
public enum Drain {
    /** The service keeps running on the drained node. */
    SAFE,
    /** The service stops. */
    FORCED
}

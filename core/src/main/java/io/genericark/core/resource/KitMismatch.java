package io.genericark.core.resource;

/** How to treat a node whose kit differs from the kit that the resource is or was last in service with. */
public enum KitMismatch {
    /** It gets the resource only when no other node can take it. */
    AVOID,
    /** It never gets the resource. */
    REFUSE,
    /** It is treated like any other node. */
    ALLOW
}

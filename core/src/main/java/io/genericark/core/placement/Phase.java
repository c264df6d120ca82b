package io.genericark.core.placement;

/** What the cluster has decided about a hierarchy. */
public enum Phase {
    /** No node owns it. */
    OUT,
    /** The owner brings it in service and keeps it there. */
    PLACED,
    /** Its node left it running without a lease, and no other node starts it: {@code UnprotectedServices}. */
    UNPROTECTED,
    /** The owner takes it out of service and then submits {@code Command.Released}. */
    RELEASING
}

package io.genericark.core.placement;

/** Where a hierarchy moves by itself when its node is lost or stops, or when it fails there; from the freest to the strictest. */
public enum Failover {
    /** To the best node. */
    AUTOMATIC,
    /** To the best node of the same site. To another site only when an operator asks for it. */
    SITE,
    /** To the best node, but only after a person has approved that. */
    ASK,
    /** Nowhere. The cluster only says what it would do. */
    NOTIFY
}

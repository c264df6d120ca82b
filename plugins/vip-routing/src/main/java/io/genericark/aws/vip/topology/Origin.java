package io.genericark.aws.vip.topology;

/** How a route was added to its table. */
public enum Origin {
    /** Created by a user, or by AWS together with the table. */
    STATIC,
    /** Announced by a gateway or an attachment. */
    PROPAGATED
}

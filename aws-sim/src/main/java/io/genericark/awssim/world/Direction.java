package io.genericark.awssim.world;

/** Into an interface or a subnet, or out of it. */
public enum Direction {
    INGRESS,
    EGRESS
}

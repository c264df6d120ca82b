package io.genericark.awssim.model;

/** Into an interface or a subnet, or out of it. */
public enum Direction {
    INGRESS,
    EGRESS
}

package io.genericark.aws.vip.observe;

/** Why the network is read. That decides how much is listed, and how long one slow part may hold up the rest. */
public enum Purpose {
    /** Clients wait, and the region of the former owner may be down. */
    TAKEOVER,
    /** Waits longer for other regions, and so learns how slow they are. */
    CHECK,
    /** Also lists the VPCs that no gateway connects with a node: they may reach it in a way that cannot be followed. */
    SNAPSHOT
}

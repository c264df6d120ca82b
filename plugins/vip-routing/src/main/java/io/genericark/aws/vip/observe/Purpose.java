package io.genericark.aws.vip.observe;

/** Why the network is read. That decides how much is listed, and what happens to a read that is too slow for the action. */
public enum Purpose {
    /** Clients wait, and the region of the former owner may be down. Uses nothing that was read before the action. */
    TAKEOVER,
    /** A read for a repair, which also uses the results of slow reads that earlier actions have begun. */
    REPAIR,
    /** A read for a check. It uses earlier slow reads as a repair does, but nothing is written. */
    CHECK,
    /** An administrator asks about the present. Waits for a place as long as it keeps answering, and leaves no read running. */
    SURVEY,
    /** A survey that also lists the VPCs that no gateway connects with a node: they may reach it in a way that cannot be followed. */
    SNAPSHOT;

    boolean isSurvey() {
        return this == SURVEY || this == SNAPSHOT;
    }
}

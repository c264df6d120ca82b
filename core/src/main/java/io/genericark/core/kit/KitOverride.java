package io.genericark.core.kit;

/**
 * Whether an operator's request for a certain node was forced. A forced one ignores that the node's kits are missing or differ, or that it
 * is sick, and a forced switchover is not prepared.
 */
public enum KitOverride {
    NOTHING,
    /** Kits that are missing or differ there. */
    KITS
}

package io.genericark.core.kit;

/** Which obstacle to ignore when an operator asks for a certain node. */
public enum KitOverride {
    NOTHING,
    /** Kits that are missing or differ there. */
    KITS
}

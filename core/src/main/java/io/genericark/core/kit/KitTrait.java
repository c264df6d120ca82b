package io.genericark.core.kit;

/** What a kit declares about itself that the cluster's checks of a definition need to know. */
public enum KitTrait {
    /** It mounts its parameter {@code device} on its parameter {@code directory}. */
    MOUNT,
    /** It mounts, and its parameter {@code reservation} makes the disk refuse the writes of a former owner. */
    RESERVATION,
    /** Only one node at a time can open its disk, or each node has its own. */
    EXCLUSIVE_DISK,
    LINUX_ONLY
}

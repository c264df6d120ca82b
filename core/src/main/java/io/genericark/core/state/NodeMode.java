package io.genericark.core.state;

/**
 * What the operator allows on a node. In {@code STANDBY} it hands over its resources and gets no new ones. In
 * {@code MAINTENANCE} it keeps its resources, and none is checked, recovered or moved.
 */
public enum NodeMode {
    ONLINE,
    STANDBY,
    MAINTENANCE
}

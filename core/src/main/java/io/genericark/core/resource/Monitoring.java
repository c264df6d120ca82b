package io.genericark.core.resource;

/** Whether a resource is checked. In {@code MAINTENANCE} it is neither checked nor recovered nor moved. */
public enum Monitoring {
    ON,
    MAINTENANCE
}

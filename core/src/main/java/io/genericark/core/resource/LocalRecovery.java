package io.genericark.core.resource;

/** Whether {@code recover} is tried on the same node before the hierarchy moves to another. */
public enum LocalRecovery {
    ON,
    OFF
}

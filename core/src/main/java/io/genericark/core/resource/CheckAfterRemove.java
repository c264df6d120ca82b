package io.genericark.core.resource;

/** Whether quickCheck confirms that a resource has stopped. */
public enum CheckAfterRemove {
    /** The kit decides. If it does not, what ark has observed decides. */
    AUTO,
    ON,
    OFF
}

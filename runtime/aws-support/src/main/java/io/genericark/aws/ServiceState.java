package io.genericark.aws;

/**
 * Whether clients reach a resource on this node now. A kit decides this from what it observed, never from whether a restore would
 * have something to change or would be refused.
 */
public enum ServiceState {
    /** At least some clients reach this node: a check never fails, and whatever is wrong is a warning. */
    IN_SERVICE,
    /** No client reaches this node. */
    OUT_OF_SERVICE,
    /** What was observed does not tell, such as a record that leads to something that the kit does not follow. */
    UNKNOWN
}

package io.genericark.core.history;

/** How an operation stands, or how it ended. */
public enum OperationResult {
    IN_PROGRESS,
    /** No node has the hierarchy in service. The operation goes on: it ends when one has. */
    NOWHERE,
    DONE,
    /** An operator asked for something else before it was done. */
    REPLACED,
    /** A planned move was refused, cancelled or overtaken by a failure before it stopped anything. */
    ABANDONED,
    /** The operation ended while this node did not follow the log. */
    UNKNOWN,
    /** An operator stopped what was down, so nothing is missing any more. */
    STOPPED,
    /** While only a part was concerned, the rest of its service failed or had to move. */
    OVERTAKEN,
    /** The hierarchy runs without a part that has failed. The operation goes on until that runs, too. */
    PARTIAL;

    public boolean isOpen() {
        return this == IN_PROGRESS || this == NOWHERE || this == PARTIAL;
    }
}

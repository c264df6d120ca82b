package io.genericark.core.history;

/** What an operation is about. */
public enum OperationKind {
    /** A hierarchy left its node after a failure. */
    FAILOVER,
    /** A resource failed, and was repaired on its node. */
    RECOVERY,
    /** A hierarchy moved because an operator asked for it, or for its node to be empty. */
    SWITCHOVER,
    /** A hierarchy moved back to a better node by itself. */
    SWITCHBACK,
    RESTORE,
    REMOVE,
    /** A hierarchy was stopped and restored on its node. */
    RESTART,
    NODE_JOINED,
    NODE_STOPPED,
    NODE_LOST,
    /** Nodes got no answer from a node, but it was not lost. */
    NODE_SUSPECTED,
    /** A whole drill, with its result. */
    DRILL,
    /** Anything else that an operator changed. */
    CHANGE,
    /** A network check failed on the node of a hierarchy, and no failover ended that. Its clients may have had an outage. */
    UNREACHABLE;

    /** Whether it begins with a failure of a service. */
    public boolean isFailure() {
        return this == FAILOVER || this == RECOVERY;
    }

    /** Whether it interrupts a service on purpose. */
    public boolean isPlanned() {
        return this == SWITCHOVER || this == SWITCHBACK || this == RESTART;
    }

    boolean isOfService() {
        return isFailure() || isPlanned() || this == RESTORE || this == REMOVE;
    }

    boolean isOfNode() {
        return switch (this) {
            case NODE_JOINED, NODE_STOPPED, NODE_LOST, NODE_SUSPECTED -> true;
            case FAILOVER, RECOVERY, SWITCHOVER, SWITCHBACK, RESTORE, REMOVE, RESTART, DRILL, CHANGE, UNREACHABLE ->
                false;
        };
    }
}

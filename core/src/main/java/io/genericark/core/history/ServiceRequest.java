package io.genericark.core.history;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import org.jspecify.annotations.Nullable;

/**
 * What an operator asked for a hierarchy.
 *
 * @param on the node that it shall be on; null when the cluster chooses
 */
record ServiceRequest(OperationKind kind, Tag tag, @Nullable NodeId on) {
    /** Null when the command asks for nothing, or for another hierarchy. */
    static @Nullable ServiceRequest of(Command command, Hierarchy hierarchy) {
        var request = of(command);
        return request != null && hierarchy.members().contains(request.tag) ? request : null;
    }

    private static @Nullable ServiceRequest of(Command command) {
        if (command instanceof Command.Restore restore) {
            return new ServiceRequest(OperationKind.RESTORE, restore.tag(), restore.on());
        } else if (command instanceof Command.Remove remove) {
            return new ServiceRequest(OperationKind.REMOVE, remove.tag(), null);
        } else if (command instanceof Command.Restart restart) {
            return new ServiceRequest(OperationKind.RESTART, restart.tag(), null);
        } else if (command instanceof Command.Switchover switchover) {
            return new ServiceRequest(OperationKind.SWITCHOVER, switchover.tag(), switchover.to());
        }
        return null;
    }

    /**
     * Whether it ends what was going on: it moves the hierarchy, or changes what is wanted. Any other one is a step, such as the restore of
     * what has failed on every node.
     */
    boolean isNew(ClusterState before) {
        var resource = before.resources().get(tag);
        var wanted = resource != null && resource.wanted();
        return kind == OperationKind.RESTORE ? !wanted : kind != OperationKind.REMOVE || wanted;
    }
}

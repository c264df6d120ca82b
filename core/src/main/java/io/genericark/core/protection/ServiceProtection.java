package io.genericark.core.protection;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on one service that should run, and what its failover would risk.
 *
 * @param owner null if no node has it
 * @param standby the node that would take over, or the one that a reason is about; null if there is none
 */
public record ServiceProtection(
        Hierarchy hierarchy,
        @Nullable NodeId owner,
        @Nullable NodeId standby,
        Protection verdict,
        List<Risk> risks) {
    public ServiceProtection {
        risks = List.copyOf(risks);
    }

    public Tag name() {
        return hierarchy.name();
    }
}

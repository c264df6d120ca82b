package io.genericark.demo.cluster;

import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.world.PacketResult;
import io.genericark.awssim.world.SimInstance;
import io.genericark.core.NodeId;
import java.util.Map;
import java.util.Optional;

/** Which instance each node believes to run on. */
record Instances(Map<NodeId, SimInstance> byNode) {
    Instances {
        byNode = Map.copyOf(byNode);
    }

    SimInstance of(NodeId node) {
        return Optional.ofNullable(byNode.get(node)).orElseThrow();
    }

    /** The node that has taken a packet; empty when none has. */
    Optional<NodeId> nodeAt(PacketResult result) {
        return result instanceof PacketResult.Delivered delivered ? nodeOn(delivered.instance()) : Optional.empty();
    }

    /** The node on this instance; empty when there is none. */
    Optional<NodeId> nodeOn(InstanceId instance) {
        return byNode.entrySet().stream()
                .filter(e -> e.getValue().id().equals(instance))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}

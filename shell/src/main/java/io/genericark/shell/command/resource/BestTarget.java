package io.genericark.shell.command.resource;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Failover;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** The node for a switchover that names none: the one that a failover would choose. Pure. */
final class BestTarget {
    private BestTarget() {}

    /** Fails with the obstacle of each node if there is none. */
    static NodeId of(ClusterSnapshot snapshot, Tag tag) {
        Lookup.service(snapshot, tag);
        Plans.requireQuorum(snapshot);
        var state = snapshot.state();
        var placement = state.placementOf(tag);
        if (placement.owner() == null) {
            throw Exit.REFUSED.failure("{} is not in service; start it: ark resource start {}", tag, tag);
        }
        var hierarchy = Hierarchies.of(state, tag);
        var able = new ArrayList<NodeId>();
        var obstacles = new ArrayList<Message>();
        for (var node : state.nodes().keySet()) {
            var obstacle = obstacle(snapshot, hierarchy, node);
            if (obstacle == null) {
                able.add(node);
            } else {
                obstacles.add(Message.of("{}: {}", node, obstacle));
            }
        }
        return able.stream()
                .min(Candidates.bestFirst(state, hierarchy))
                .orElseThrow(() -> Exit.REFUSED.failure(
                        "no other node can take {} ({}). Nothing was done. Next: ark why {}, or name the node: --to NODE",
                        tag,
                        Message.joined(obstacles),
                        tag));
    }

    /**
     * Why a node cannot be the target; null if it can. The request overrules {@code failover=ask} and {@code notify}. To
     * leave its site, the operator has to name the node.
     */
    private static @Nullable Message obstacle(ClusterSnapshot snapshot, Hierarchy hierarchy, NodeId node) {
        var state = snapshot.state();
        var placement = state.placementOf(hierarchy.key());
        if (node.equals(placement.owner())) {
            return Message.of("it is the owner");
        }
        if (placement.failedOn().containsKey(node)) {
            return Message.of("{} failed there", hierarchy.name());
        }
        var obstacle = FailoverLimits.of(state, hierarchy) == Failover.SITE
                ? Candidates.obstacle(state, hierarchy, node)
                : Candidates.obstacleOnRequest(state, hierarchy, node);
        return obstacle != null || snapshot.isHeard(node) ? obstacle : Message.of("it does not answer");
    }
}

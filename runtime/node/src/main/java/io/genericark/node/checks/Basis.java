package io.genericark.node.checks;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Set;

/**
 * What the result of a check of a resource rests on.
 *
 * @param service all resources of its service, because they may provide what it needs
 * @param epoch under which it is in service on this node; 0 if it is not
 */
record Basis(Resource resource, Set<Tag> service, long epoch) {
    static Basis of(ClusterState state, Resource resource, NodeId node) {
        var tag = resource.tag();
        var epoch = state.statusOf(tag, node).state().inService()
                ? state.placementOf(tag).epoch()
                : 0;
        return new Basis(resource, Hierarchies.of(state, tag).members(), epoch);
    }

    /** Neither the goal nor the monitoring affects a check. */
    boolean isRedefinedSince(Basis earlier) {
        return !service.equals(earlier.service)
                || !(resource.equals(earlier.resource)
                        || resource.withGoal(earlier.resource.goal())
                                .withMonitoring(earlier.resource.monitoring())
                                .equals(earlier.resource));
    }

    /** Whether the resource has come into service on this node, which shows that a restore does not fail. */
    boolean isRestoredSince(Basis earlier) {
        return epoch != 0 && epoch != earlier.epoch;
    }
}

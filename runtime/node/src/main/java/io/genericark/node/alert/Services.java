package io.genericark.node.alert;

import io.genericark.core.Tag;
import io.genericark.core.health.ClusterView;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;

/** What alerts need to know about a resource, which may have been deleted. Pure. */
final class Services {
    private Services() {}

    /** Whether a resource or a service has this name. Any text is accepted, because the subject of an alert may also be a node or a cluster. */
    static boolean exists(ClusterState state, String name) {
        return !name.isBlank() && state.knows(new Tag(name));
    }

    static boolean isWanted(ClusterState state, String name) {
        if (!exists(state, name)) {
            return false;
        }
        var service = Hierarchies.of(state, new Tag(name));
        return service.name().value().equals(name)
                ? state.anyWanted(service)
                : ClusterView.withoutClock(state).isWanted(new Tag(name));
    }

    /** Whether the named resource is in service, together with everything in its hierarchy that should be. */
    static boolean runs(ClusterState state, String name) {
        if (!isWanted(state, name)) {
            return false;
        }
        var tag = new Tag(name);
        return ClusterView.withoutClock(state).inService(Hierarchies.of(state, tag), state.placementOf(tag));
    }
}

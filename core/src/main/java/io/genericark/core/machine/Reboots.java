package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.PartPause;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.PlacementRetries;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides when the policy {@code reboot-after} calls for a reboot of the machine, as the last resort for a hierarchy that keeps failing and
 * can run nowhere else. It only answers that question; for the cluster, the reboot is a stop and a start like any other.
 */
public final class Reboots {
    private Reboots() {}

    /** The resources for which this node may reboot: they have the policy, should be in service here and are not, and nobody works on them. */
    public static SortedSet<Tag> failing(ClusterState state, NodeId node) {
        var failing = new TreeSet<Tag>();
        state.policies().rules().failover().forEach((tag, policy) -> {
            if (policy.rebootAfter() > 0 && isFailing(state, Hierarchies.of(state, tag), node)) {
                failing.add(tag);
            }
        });
        return failing;
    }

    private static boolean isFailing(ClusterState state, Hierarchy hierarchy, NodeId node) {
        var own = state.nodes().get(node);
        return own != null
                && own.mode() == NodeMode.ONLINE
                && nodes(state, hierarchy).equals(List.of(node))
                && state.anyWanted(hierarchy)
                && !Hierarchies.isInService(state, hierarchy, node)
                && resources(state, hierarchy).allMatch(resource -> resource.monitoring() == Monitoring.ON);
    }

    /** The hierarchies that fail on this node and for which only a reboot is left to try, each with the reason. */
    public static SortedMap<Tag, Message> due(ClusterState state, NodeId node) {
        var due = new TreeMap<Tag, Message>();
        failing(state, node).forEach(tag -> reason(state, tag, node).ifPresent(reason -> due.put(tag, reason)));
        return due;
    }

    /**
     * Why a reboot is due for the resource; empty if it is not. What cannot be removed is never retried, so it does not wait for the number
     * of retries.
     */
    private static Optional<Message> reason(ClusterState state, Tag tag, NodeId node) {
        var hierarchy = Hierarchies.of(state, tag);
        var placement = state.placementOf(hierarchy.key());
        var failure = placement.failedOn().get(node);
        if (failure == null) {
            return Optional.empty();
        }
        var blocked = placement.release().blocked();
        if (!blocked.isEmpty()) {
            return Optional.of(Message.of("{}, and {} cannot be stopped", failure, blocked.firstKey()));
        }
        var retries = PlacementRetries.first(state, hierarchy).isPresent()
                ? placement.retries()
                : placement.parts().pauses().values().stream()
                        .filter(pause -> pause.stage() == PartPause.Stage.FAILED)
                        .mapToInt(PartPause::retries)
                        .max()
                        .orElse(0);
        var isLast = retries >= state.policies().rules().failoverOf(tag).rebootAfter();
        return isLast
                ? Optional.of(Message.of("restart {} of {} did not help: {}", retries, hierarchy.name(), failure))
                : Optional.empty();
    }

    /** Whether the whole hierarchy of this resource is in service on the node. */
    public static boolean isInService(ClusterState state, Tag tag, NodeId node) {
        return Hierarchies.isInService(state, Hierarchies.of(state, tag), node);
    }

    /** The nodes to which all resources of a hierarchy are extended. */
    static List<NodeId> nodes(ClusterState state, Hierarchy hierarchy) {
        return state.nodes().keySet().stream()
                .filter(node -> hierarchy.isExtendedTo(node, state.resources()))
                .toList();
    }

    private static Stream<Resource> resources(ClusterState state, Hierarchy hierarchy) {
        return hierarchy.members().stream()
                .flatMap(tag -> Stream.ofNullable(state.resources().get(tag)));
    }
}

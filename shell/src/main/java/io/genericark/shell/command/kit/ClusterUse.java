package io.genericark.shell.command.kit;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether {@code kit run} may start or stop something with a kit. Parameters do not show whether two resources are the same
 * service, so every resource of the kit counts. Pure.
 */
final class ClusterUse {
    private ClusterUse() {}

    static List<Resource> resources(ClusterState state, String kit) {
        return state.resources().values().stream()
                .filter(resource -> name(resource.kit()).equals(name(kit)))
                .toList();
    }

    /** A kit's name for comparisons: a systemd unit may be named with or without its type. */
    private static String name(String kit) {
        return KitCompatibility.baseName(kit).replaceFirst("^(systemd:.*)\\.service$", "$1");
    }

    /** Why the kit must not be tried here; empty if the cluster is known neither to run nor to start any resource of it. */
    static Optional<Message> objection(ClusterSnapshot snapshot, String kit) {
        if (!snapshot.hasQuorum()) {
            return Optional.of(Message.of(
                    "this node has no quorum, so it does not know what the cluster runs. Next: ark cluster quorum"));
        }
        return resources(snapshot.state(), kit).stream()
                .flatMap(resource ->
                        objection(snapshot.state(), snapshot.report().node(), resource).stream())
                .findFirst();
    }

    private static Optional<Message> objection(ClusterState state, NodeId here, Resource resource) {
        var tag = resource.tag();
        var placement = state.placementOf(tag);
        var owner = placement.owner();
        if (state.replicationOf(tag).isOn()) {
            return Optional.of(Message.of(
                    "{} is replicated, and only the cluster knows which copy may start. Next: try the kit on a machine without a node",
                    tag));
        }
        if (resource.wanted()) {
            return Optional.of(
                    owner == null
                            ? Message.of("the cluster may start {} at any time. Next: ark resource stop {}", tag, tag)
                            : Message.of("the cluster runs {} on {}. Next: ark resource stop {}", tag, owner, tag));
        }
        if (owner != null
                && !(owner.equals(here)
                        && placement.phase() == Phase.PLACED
                        && state.statusOf(tag, here).state() == ResourceState.OSU)) {
            return Optional.of(Message.of(
                    "{}, or a resource that it belongs with, is still on {}. Next: ark why {}", tag, owner, tag));
        }
        var isLeft = !placement.release().awaited().isEmpty()
                || !placement.release().blocked().isEmpty()
                || state.nodes().values().stream()
                        .anyMatch(node -> node.leftovers().containsKey(tag));
        return isLeft
                ? Optional.of(
                        Message.of("{} may still run on a node that has not released it. Next: ark why {}", tag, tag))
                : Optional.empty();
    }
}

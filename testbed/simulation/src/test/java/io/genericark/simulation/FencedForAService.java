package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** An attempt to shut a node down begins only if one of the services that it had has another owner, or has a node that could run it. */
final class FencedForAService implements Invariant {
    private final Map<NodeId, Set<Tag>> had = new HashMap<>();

    @Override
    public void decided(World world, Command command, ClusterState before, ClusterState after) {
        for (var node : after.nodes().values()) {
            if (node.presence() == MembershipState.LOST && before.isCurrent(node.id(), node.incarnation())) {
                had.put(
                        node.id(),
                        before.resources().keySet().stream()
                                .filter(tag ->
                                        node.id().equals(before.placementOf(tag).owner()) || node.mayRun(tag))
                                .collect(Collectors.toSet()));
            }
        }
        if (command instanceof Command.BeginFencing begin
                && had.getOrDefault(begin.node(), Set.of()).stream()
                        .noneMatch(tag -> isServed(after, tag, begin.node()))) {
            throw new Violation(this, world, begin.node() + " is shut down, and no service gains from that");
        }
    }

    private static boolean isServed(ClusterState state, Tag tag, NodeId lost) {
        if (state.placementOf(tag).owner() != null) {
            return true;
        }
        var hierarchy = Hierarchies.of(state, tag);
        return Objects.requireNonNull(state.nodes().get(lost)).mayRun(tag)
                && state.anyWanted(hierarchy)
                && state.nodes().values().stream()
                        .filter(node -> node.presence() == MembershipState.JOINED)
                        .map(ClusterNode::id)
                        .anyMatch(node -> hierarchy.isExtendedTo(node, state.resources())
                                && CopyObstacles.of(state, hierarchy, node) == null
                                && (node.equals(state.placementOf(tag).next())
                                        || FailoverLimits.obstacle(state, hierarchy, node) == null));
    }
}

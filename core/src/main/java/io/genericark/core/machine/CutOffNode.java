package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.PausedParts;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the commands by which a node that cannot reach its clients' network gives up its hierarchies. The cluster still hears that node,
 * so it keeps its lease, and nothing else would move them. If no other node is better off, the fault is not this node's, and nothing moves.
 * Pure.
 */
public final class CutOffNode {
    /** What such a node reports about itself. */
    public static final Message PROBLEM = Message.of(MessageId.CUT_OFF);

    private CutOffNode() {}

    /**
     * The commands by which the node gives up what another node can take.
     *
     * @param silentMillis since its clients' network last answered; they may have been without the services for so long
     */
    public static List<Command> commands(ClusterState state, NodeId self, String why, long silentMillis) {
        var node = state.nodes().get(self);
        if (node == null || node.mode() == NodeMode.MAINTENANCE) {
            return List.of();
        }
        return Hierarchies.all(state).stream()
                .filter(hierarchy -> state.placementOf(hierarchy.key()).isOwnedBy(self, node.incarnation()))
                .filter(hierarchy -> state.placementOf(hierarchy.key()).phase() == Phase.PLACED)
                .filter(hierarchy -> hierarchy.members().stream()
                        .allMatch(tag -> isMonitored(state.resources().get(tag))))
                .filter(hierarchy -> state.nodes().values().stream()
                        .anyMatch(other -> !other.id().equals(self) && canTake(state, hierarchy, other)))
                .<Command>map(hierarchy -> new Command.GiveUp(
                        self,
                        node.incarnation(),
                        state.placementOf(hierarchy.key()).epoch(),
                        subject(state, hierarchy),
                        Action.QUICK_CHECK,
                        why,
                        silentMillis))
                .toList();
    }

    /** The failure of a resource that is paused, or not critical, would move nothing. In a service that runs in part, the lowest one shows that any other node runs more. */
    private static Tag subject(ClusterState state, Hierarchy hierarchy) {
        var order = PausedParts.failed(state, hierarchy).isEmpty() ? hierarchy.members() : hierarchy.restoreOrder();
        var running =
                order.stream().filter(tag -> PausedParts.isToRun(state, tag)).toList();
        return Stream.concat(running.stream().filter(tag -> PausedParts.isCritical(state, tag)), running.stream())
                .findFirst()
                .orElse(hierarchy.key());
    }

    /** A suspicion is no obstacle: one cut link causes it for as long as it lasts, and the service is of no use where it is. */
    private static boolean canTake(ClusterState state, Hierarchy hierarchy, ClusterNode node) {
        return Candidates.obstacle(state, hierarchy, node.id()) == null
                && node.problems().stream().noneMatch(problem -> problem.title().is(MessageId.CUT_OFF))
                && !PausedParts.wouldRunLessOn(state, hierarchy, node.id());
    }

    private static boolean isMonitored(@Nullable Resource resource) {
        return resource != null && resource.monitoring() == Monitoring.ON;
    }
}

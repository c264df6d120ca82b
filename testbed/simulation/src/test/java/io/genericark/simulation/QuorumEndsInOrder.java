package io.genericark.simulation;

import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.StoreProblems;

/** No service is left to a forced stop because a node has stopped cleanly, unless its own stop is blocked. */
final class QuorumEndsInOrder implements Invariant {
    @Override
    public void decided(World world, Command command, ClusterState before, ClusterState after) {
        if (!(command instanceof Command.Leave leave)
                || after.isCurrent(leave.node(), leave.incarnation())
                || !before.has(Feature.ORDERLY_QUORUM_END)) {
            return;
        }
        var staying = after.nodes().values().stream()
                .filter(node -> node.presence().mayAct())
                .toList();
        var hasStore = after.store() != null
                && staying.stream().anyMatch(node -> node.problems().stream().noneMatch(StoreProblems::isUnusable));
        var voters = staying.size() + (hasStore ? 1 : 0);
        var owned = Hierarchies.withPlacement(
                after,
                placement -> placement.phase() == Phase.PLACED
                        || (placement.phase() == Phase.RELEASING
                                && placement.release().blocked().isEmpty()));
        if (voters < after.majority() && !owned.isEmpty()) {
            throw new Violation(
                    this,
                    world,
                    leave.node() + " has ended the quorum while "
                            + owned.getFirst().name() + " has an owner");
        }
    }
}

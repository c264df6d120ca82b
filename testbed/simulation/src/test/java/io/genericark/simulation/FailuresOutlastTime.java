package io.genericark.simulation;

import io.genericark.core.command.Command;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;

/** The time that a service has been stable does not make a node on which it has failed the target of a switchback. */
final class FailuresOutlastTime implements Invariant {
    @Override
    public void decided(World world, Command command, ClusterState before, ClusterState after) {
        if (command instanceof Command.Stable stable && before.has(Feature.FAILURES_PREVENT_SWITCHBACK)) {
            var placement = after.placementOf(stable.tag());
            var target = placement
                    .preparing()
                    .filter(move -> move.kind() == PlannedMove.Kind.SWITCHBACK)
                    .map(PlannedMove::to);
            if (target.filter(before.placementOf(stable.tag()).failedOn()::containsKey)
                    .isPresent()) {
                throw new Violation(
                        this, world, stable.tag() + " is to return to " + target.get() + ", where it has failed");
            }
        }
    }
}

package io.genericark.core.node.machine;

import io.genericark.core.command.Command;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.RetryPause;
import io.genericark.core.placement.Placement;
import io.genericark.core.rules.candidates.PlacementRetries;
import java.util.TreeMap;

/** Times the pause of each hierarchy that waits for a retry, and reports its end; see {@link PlacementRetries}. */
final class RetryTimers {
    private RetryTimers() {}

    static void pass(NodeStep step) {
        var before = new TreeMap<>(step.pauses);
        step.pauses.clear();
        var scope = step.changed.plus(before.keySet());
        for (var hierarchy :
                scope.withPlacement(step.cluster, p -> !p.failedOn().isEmpty())) {
            PlacementRetries.first(step.cluster, hierarchy).ifPresent(node -> {
                var placement = step.cluster.placementOf(hierarchy.key());
                var known = before.get(hierarchy.key());
                var pause = known != null && known.isOf(placement) ? known : begun(step, placement);
                step.pauses.put(hierarchy.key(), pause);
                if (node.equals(step.self) && step.isCurrent() && step.now >= pause.untilNanos()) {
                    step.ask(new Command.TryAgain(
                            step.self, step.incarnation, pause.epoch(), hierarchy.key(), pause.retries()));
                }
            });
        }
    }

    private static RetryPause begun(NodeStep step, Placement placement) {
        return new RetryPause(placement.epoch(), placement.retries(), step.now + placement.pauseMillis() * 1_000_000);
    }
}

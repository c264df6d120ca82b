package io.genericark.core.node.machine;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.RetryPause;
import io.genericark.core.placement.PartPause;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.candidates.PlacementRetries;
import io.genericark.core.state.PausedParts;
import java.util.List;
import java.util.TreeMap;

/** Times the pause of each hierarchy and each part that waits for a retry, and reports its end; see {@link PlacementRetries} and {@code PartialServices}. */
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
        for (var hierarchy : scope.withPlacement(
                step.cluster,
                p -> p.phase() == Phase.PLACED && !p.parts().pauses().isEmpty())) {
            var placement = step.cluster.placementOf(hierarchy.key());
            placement.parts().pauses().forEach((tag, pause) -> {
                if (pause.holds() && placement.isOwnedBy(step.self, step.incarnation)) {
                    var known = before.get(tag);
                    var timed = known != null && known.isOf(pause) ? known : RetryPause.of(pause, step.now);
                    step.pauses.put(tag, timed);
                    if (step.now >= timed.untilNanos() && mayResume(step, hierarchy, tag, pause)) {
                        step.ask(new Command.ResumePart(
                                step.self, step.incarnation, placement.epoch(), tag, pause.since()));
                    }
                }
            });
        }
    }

    /** The log must show the stop, or an operator would take a restart for done before it has begun. */
    private static boolean mayResume(NodeStep step, Hierarchy hierarchy, Tag tag, PartPause pause) {
        return step.isCurrent()
                && (pause.stage() == PartPause.Stage.RESTART
                        || !Maintenance.includes(step.cluster, hierarchy, step.self))
                && PausedParts.affectedBy(step.cluster, List.of(tag)).stream()
                        .allMatch(each -> step.local(each).isOut()
                                && !step.cluster
                                        .statusOf(each, step.self)
                                        .state()
                                        .inService());
    }

    private static RetryPause begun(NodeStep step, Placement placement) {
        return new RetryPause(
                placement.epoch(), placement.retries(), 0, step.now + placement.pauseMillis() * 1_000_000);
    }
}

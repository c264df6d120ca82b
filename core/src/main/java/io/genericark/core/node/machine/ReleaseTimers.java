package io.genericark.core.node.machine;

import io.genericark.core.command.Command;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Placement;
import io.genericark.core.rules.releases.PendingReleases;
import io.genericark.core.state.Scope;
import java.util.TreeMap;

/** Times the releases of lost owners, and reports when the time declared for each is over; see {@link PendingReleases}. */
final class ReleaseTimers {
    private ReleaseTimers() {}

    static void pass(NodeStep step) {
        var before = new TreeMap<>(step.releases);
        step.releases.clear();
        var scope = before.isEmpty() ? step.changed : Scope.ALL;
        for (var hierarchy :
                scope.withPlacement(step.cluster, p -> !p.release().awaited().isEmpty())) {
            var placement = step.cluster.placementOf(hierarchy.key());
            placement.release().awaited().forEach((owner, release) -> {
                var nanos = step.timing.stretchedNanos(release.millis() * 1_000_000);
                var until = before.getOrDefault(release, step.now + nanos);
                step.releases.put(release, until);
                if (step.now >= until && step.isCurrent() && isReporter(step, placement)) {
                    step.ask(new Command.ReleaseOver(
                            step.self, step.incarnation, hierarchy.key(), owner, release.epoch()));
                }
            });
        }
    }

    /** Whether this node reports about the hierarchy: the owner does, or without an owner the first node that may act. */
    static boolean isReporter(NodeStep step, Placement placement) {
        var first = step.cluster.nodes().values().stream()
                .filter(n -> n.presence().mayAct())
                .findFirst();
        return placement.owner() != null
                ? placement.isOwnedBy(step.self, step.incarnation)
                : first.isPresent() && first.get().id().equals(step.self);
    }
}

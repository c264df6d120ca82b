package io.genericark.core.history;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.Hierarchies;
import java.util.Set;
import java.util.TreeSet;

/**
 * Adds an operation to the history when the kit of a resource in service changes on its owner. Nobody has asked the cluster for that, but
 * it may explain a failure.
 */
final class KitEdits {
    private KitEdits() {}

    static void derive(HistoryStep step) {
        var earlier = step.applied.before().kits();
        step.applied.after().kits().onNodes().forEach((node, now) -> {
            var before = earlier.reported(node, now.incarnation());
            if (before != null && !before.equals(now.report())) {
                now.report().kits().forEach((kit, version) -> {
                    if (version.differsFrom(before.kits().getOrDefault(kit, version))) {
                        derive(step, node, kit);
                    }
                });
            }
        });
    }

    private static void derive(HistoryStep step, NodeId node, String kit) {
        var state = step.applied.before();
        var tags = new TreeSet<Tag>();
        for (var resource : state.resources().values()) {
            var tag = resource.tag();
            if (KitCompatibility.baseName(resource.kit()).equals(kit)
                    && node.equals(state.placementOf(tag).owner())
                    && state.statusOf(tag, node).state().inService()) {
                tags.addAll(Hierarchies.of(state, tag).members());
            }
        }
        if (!tags.isEmpty()) {
            var steps = Steps.of(step.events(Set.of(node.value())));
            step.put(
                    step.begin(step.nextId(), OperationKind.CHANGE, kit, tags, Route.on(node), steps),
                    OperationResult.DONE);
        }
    }
}

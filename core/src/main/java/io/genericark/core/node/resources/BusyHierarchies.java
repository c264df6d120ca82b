package io.genericark.core.node.resources;

import io.genericark.core.Tag;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.PausedParts;

/**
 * What a node that is about to leave its services running ({@link UnprotectedStop}) does with each hierarchy.
 *
 * <pre>
 * at rest, or not started yet       nothing is started for it
 * being restored or recovered       may finish for ten seconds; then it alone is removed
 * being removed                     is removed to the end
 * </pre>
 */
final class BusyHierarchies {
    /** What happens to the wanted resources of a hierarchy. */
    enum Strategy {
        CONTINUE,
        /** No action starts; one that runs may finish. */
        HOLD,
        /** No action starts; a check or a repair that runs is cancelled. */
        INTERRUPT,
        REMOVE
    }

    private BusyHierarchies() {}

    static Strategy strategy(NodeStep step, Hierarchy hierarchy) {
        if (!UnprotectedStop.isIntended(step)) {
            return Strategy.CONTINUE;
        }
        if (UnprotectedStop.isOverdue(step)) {
            return isBusy(step, hierarchy) ? Strategy.REMOVE : Strategy.INTERRUPT;
        }
        return isBusy(step, hierarchy) ? Strategy.CONTINUE : Strategy.HOLD;
    }

    /** True while the hierarchy is partly in service, with more to do. That stays true during its removal, until all of it is out. */
    static boolean isBusy(NodeStep step, Hierarchy hierarchy) {
        return !isOut(step, hierarchy) && hierarchy.members().stream().anyMatch(tag -> isBusy(step, tag));
    }

    static boolean isOut(NodeStep step, Hierarchy hierarchy) {
        return hierarchy.members().stream().allMatch(tag -> step.local(tag).isOut());
    }

    private static boolean isBusy(NodeStep step, Tag tag) {
        var resource = step.cluster.resources().get(tag);
        var local = step.local(tag);
        if (resource == null || !PausedParts.isToRun(step.cluster, tag)) {
            return false;
        }
        var running = local.running();
        if (running != null && (running.action() == Action.REMOVE || running.action() == Action.RESTORE)) {
            return true;
        }
        return switch (local.state()) {
            case LocalState.In _,
                    LocalState.Adopted _,
                    LocalState.NotStarted _,
                    LocalState.GaveWay _,
                    LocalState.Deferred _ -> false;
            case LocalState.Silent _, LocalState.Failed _ -> running != null && running.action() == Action.RECOVER;
            case LocalState.Out _ -> ResourceReconciler.areChildrenIn(step, resource);
            case LocalState.Unsure _,
                    LocalState.Restored _,
                    LocalState.Recovered _,
                    LocalState.NotIn _,
                    LocalState.Stopping _,
                    LocalState.Blocked _ -> true;
        };
    }
}

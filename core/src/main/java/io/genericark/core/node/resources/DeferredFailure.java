package io.genericark.core.node.resources;

import io.genericark.core.Safeguard;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.Hierarchies;

/**
 * A failure while any part of its hierarchy is in maintenance. It is reported, and nothing is recovered or moved for it.
 *
 * <pre>
 * Failed, NotStarted   a maintenance is on                       Deferred
 * Deferred             its resource is monitored                 checked as usual, unless a restore has failed
 * Deferred             the maintenance has ended                 checked at once, or restored again
 * Deferred             a check finds it in service               In
 * Deferred             any other answer, after the maintenance   Failed
 * </pre>
 */
final class DeferredFailure {
    private DeferredFailure() {}

    /** Whether this node may recover the resource, or give its hierarchy up. */
    static boolean mayReact(NodeStep step, Resource resource) {
        return ResourceReconciler.isWatched(step, resource) && !isInServiceMaintenance(step, resource);
    }

    /** Whether any resource of its hierarchy is in maintenance. The maintenance of the node does not count. */
    static boolean isInServiceMaintenance(NodeStep step, Resource resource) {
        return step.keeps(Safeguard.MAINTENANCE_COVERS_SERVICE)
                && Maintenance.isOfResource(step.cluster, Hierarchies.of(step.cluster, resource.tag()));
    }

    static LocalResource of(NodeStep step, Resource resource, LocalResource local, LocalState failure) {
        var next = isOfCheck(failure) ? ActionOutcomes.nextCheck(step, resource) : LocalResource.NEVER;
        return local.with(new LocalState.Deferred(failure, next), local.streak());
    }

    /** A check cannot tell whether all of a restore was done. */
    private static boolean isOfCheck(LocalState failure) {
        return failure instanceof LocalState.Failed failed && failed.action() != Action.RESTORE;
    }

    static void drive(
            NodeStep step, Resource resource, LocalResource local, LocalState.Deferred deferred, Placement placement) {
        var isOver = mayReact(step, resource);
        if (isOver && !isOfCheck(deferred.failure())) {
            var mayRun = deferred.failure() instanceof LocalState.Failed;
            step.locals.put(
                    resource.tag(),
                    local.with(mayRun ? new LocalState.NotIn(deferred.reason()) : new LocalState.Out("")));
        } else if (isOver
                || (ResourceReconciler.isWatched(step, resource) && step.hasReached(deferred.nextCheckNanos()))) {
            ResourceReconciler.start(step, resource, Action.QUICK_CHECK, placement);
        }
    }

    /** Handles a check that did not find the resource in service while the reaction to its failure is deferred. */
    static LocalResource unconfirmed(
            NodeStep step, Resource resource, LocalResource local, LocalState.Deferred deferred) {
        return mayReact(step, resource)
                ? local.with(deferred.failure(), local.streak())
                : of(step, resource, local, deferred.failure());
    }
}

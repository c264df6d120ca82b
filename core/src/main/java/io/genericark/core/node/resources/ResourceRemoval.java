package io.genericark.core.node.resources;

import io.genericark.core.Safeguard;
import io.genericark.core.StoredText;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.Activity;
import io.genericark.core.node.Interruption;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.Hierarchies;
import java.util.function.Predicate;

/**
 * Takes a resource out of service on this node.
 *
 * <p>{@link StoppingService} makes one attempt, which ends OUT or BLOCKED. A BLOCKED resource is removed again after a pause, twice as long
 * each time, or at once when an operator asks. While a resource of its hierarchy is in maintenance, only the operator does.
 *
 * <p>A hierarchy with a BLOCKED resource stays where it is: the other nodes must not start what may still run here.
 */
public final class ResourceRemoval {
    private ResourceRemoval() {}

    static void takeOut(NodeStep step, Resource resource, LocalResource local, Placement placement) {
        switch (local.state()) {
            case LocalState.Out _ -> {}
            case LocalState.Stopping _ -> StoppingService.drive(step, resource, local, placement);
            case LocalState.Deferred deferred ->
                step.locals.put(resource.tag(), local.with(deferred.failure(), local.streak()));
            case LocalState.NotStarted _, LocalState.GaveWay _ ->
                step.locals.put(
                        resource.tag(),
                        local.with(new LocalState.Out(local.state().reason())));
            case LocalState.Blocked blocked -> {
                if (placement.release().confirmed().contains(resource.tag())) {
                    step.locals.put(resource.tag(), StoppingService.confirmed(step, resource, local));
                } else if (mayStop(step, resource, local)
                        && !UnprotectedStop.isIntended(step)
                        && (isAskedAgain(step, resource)
                                || (!DeferredFailure.isInServiceMaintenance(step, resource)
                                        && step.hasReached(blocked.nextRemoveNanos())))) {
                    StoppingService.drive(step, resource, local, placement);
                }
            }
            case LocalState.Unsure _,
                    LocalState.Adopted _,
                    LocalState.Restored _,
                    LocalState.Recovered _,
                    LocalState.NotIn _,
                    LocalState.In _,
                    LocalState.Silent _,
                    LocalState.Failed _ -> {
                if (mayStop(step, resource, local)) {
                    StoppingService.drive(step, resource, local, placement);
                }
            }
        }
    }

    /** A parent that is out does not show that all above it are: it may be a daemon in its restart. */
    private static boolean mayStop(NodeStep step, Resource resource, LocalResource local) {
        Predicate<Tag> isOut =
                other -> other.equals(resource.tag()) || step.local(other).isOut();
        return Repairs.restartsAlone(local)
                || (Hierarchies.parents(step.cluster, resource.tag()).stream().allMatch(isOut)
                        && Hierarchies.withAncestors(step.cluster, resource.tag()).stream()
                                .allMatch(isOut));
    }

    /** When a hierarchy is placed here again, marks as blocked what this node, or an earlier incarnation, could not release of it. */
    public static void adoptUnreleased(NodeStep step) {
        for (var hierarchy : step.changed.withPlacement(
                step.cluster, p -> !p.release().blocked().isEmpty())) {
            var placement = step.cluster.placementOf(hierarchy.key());
            if (placement.isOwnedBy(step.self, step.incarnation)) {
                placement.release().blocked().forEach((tag, why) -> {
                    var isNew = placement.epoch()
                            != step.before.cluster().placementOf(tag).epoch();
                    if (isNew && step.local(tag).isOut()) {
                        step.locals.put(tag, step.local(tag).blocked(step.now, why));
                    }
                });
            }
        }
    }

    /** True in the step in which this node applies a new request of an operator, or a new decision on the check. */
    private static boolean isAskedAgain(NodeStep step, Resource resource) {
        var tag = resource.tag();
        var before = step.before.cluster();
        var earlier = before.resources().get(tag);
        return earlier != null
                && (step.cluster.placementOf(tag).release().asked()
                                > before.placementOf(tag).release().asked()
                        || earlier.policy().checkAfterRemove()
                                != resource.policy().checkAfterRemove());
    }

    /**
     * Reports that a resource is blocked, or no longer. True when there is nothing else to report, because the log has
     * the block or must learn of it first.
     */
    static boolean maybeReportBlocked(NodeStep step, Tag tag, LocalResource local, Placement placement) {
        var known = placement.release().blocked().get(tag);
        if (local.state() instanceof LocalState.Blocked blocked) {
            if (known == null || !StoredText.standsFor(known, blocked.reason())) {
                step.ask(new Command.ReportBlocked(
                        step.self, step.incarnation, placement.epoch(), tag, blocked.reason()));
            }
            return true;
        }
        if (known == null) {
            return false;
        }
        if (!(local.state() instanceof LocalState.Out) && !local.isIn()) {
            return true;
        }

        var since = step.cluster.statusOf(tag, step.self).sinceMillis();
        step.ask(new Command.ReportUnblocked(step.self, step.incarnation, placement.epoch(), tag, since));
        return true;
    }

    /**
     * The guard has released everything that it could find. It may be unable to find what a failed remove left, so that
     * resource stays blocked while this node owns it.
     */
    public static LocalResource afterRelease(NodeStep step, Tag tag, LocalResource local) {
        var placement = step.cluster.placementOf(tag);
        var isUnsolved = local.state() instanceof LocalState.Blocked
                || (local.state() instanceof LocalState.Stopping stop && stop.hasFailed())
                || placement.release().isLeft(tag);
        if (isUnsolved
                && placement.isOwnedBy(step.self, step.incarnation)
                && step.keeps(Safeguard.REMOVED_BEFORE_OUT)) {
            var why = local.state() instanceof LocalState.Stopping stop
                    ? stop.failure()
                    : local.state().reason();
            var wasCutShort = why.isEmpty() && local.state() instanceof LocalState.Stopping;
            return local.blocked(step.now, wasCutShort ? "quickCheck found " + tag + " running after its remove" : why);
        }
        return Interruption.released(step);
    }

    public static void forced(NodeStep step, NodeEvent.ForceRemoveFinished e) {
        if (step.activity == Activity.LETTING_GO) {
            step.askToRelease(); // its release steps may have kept the release from succeeding
            return;
        }
        var local = step.local(e.tag());
        var resource = step.cluster.resources().get(e.tag());
        if (resource != null && local.state() instanceof LocalState.Stopping stop && stop.isReleasing()) {
            step.locals.put(e.tag(), StoppingService.released(step, resource, local, stop, e.result()));
        }
    }
}

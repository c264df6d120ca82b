package io.genericark.core.node.resources;

import io.genericark.core.Message;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.StoredText;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.Activity;
import io.genericark.core.node.Effect;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.ReleaseProgress;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;

/**
 * Takes a resource out of service on this node.
 *
 * <pre>
 * remove     OK: OUT        else: the guard removes it by force (FORCED)
 * by force   it ended: OUT  nothing was found to end, or it did not end: BLOCKED
 * BLOCKED    removed again after a pause, twice as long each time, or at once when an operator asks
 * </pre>
 *
 * A hierarchy with a BLOCKED resource stays where it is: the other nodes must not start what may still run here.
 */
public final class ResourceRemoval {
    private ResourceRemoval() {}

    static void takeOut(NodeStep step, Resource resource, LocalResource local, Placement placement) {
        var parentsOut = Hierarchies.parents(step.cluster, resource.tag()).stream()
                .allMatch(p -> step.local(p).isOut());
        switch (local.state()) {
            case LocalState.Out _, LocalState.Forced _ -> {}
            case LocalState.NotStarted failed ->
                step.locals.put(resource.tag(), local.with(new LocalState.Out(failed.reason())));
            case LocalState.Blocked blocked -> {
                if (placement.release().confirmed().contains(resource.tag())) {
                    step.emit(new Effect.ForgetRelease(resource.tag()));
                    step.locals.put(resource.tag(), local.with(new LocalState.Forced(blocked.reason())));
                } else if (parentsOut
                        && !UnprotectedStop.isIntended(step)
                        && (step.hasReached(blocked.nextRemoveNanos()) || isAskedAgain(step, resource.tag()))) {
                    ResourceReconciler.start(step, resource, Action.REMOVE, placement);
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
                if (parentsOut) {
                    ResourceReconciler.start(step, resource, Action.REMOVE, placement);
                }
            }
        }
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

    /** True in the step in which this node applies a new request of an operator. */
    private static boolean isAskedAgain(NodeStep step, Tag tag) {
        var before = step.before.cluster();
        return before.resources().containsKey(tag)
                && step.cluster.placementOf(tag).release().asked()
                        > before.placementOf(tag).release().asked();
    }

    /**
     * Reports that a resource is blocked, or no longer. True when there is nothing else to report, because the log has
     * the block or must learn of it first.
     */
    static boolean reportBlocked(NodeStep step, Tag tag, LocalResource local, Placement placement) {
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
        if (!step.cluster.has(Feature.EXPLICIT_UNBLOCK)) {
            return false;
        }
        var since = step.cluster.statusOf(tag, step.self).sinceMillis();
        step.ask(new Command.ReportUnblocked(step.self, step.incarnation, placement.epoch(), tag, since));
        return true;
    }

    static LocalResource removed(NodeStep step, Resource resource, LocalResource local, ActionResult result) {
        if (result.outcome() == ActionResult.Outcome.OK) {
            return LocalResource.out(result.warning());
        }
        if (result.outcome() == ActionResult.Outcome.POSTPONED) {
            return step.keeps(Safeguard.POSTPONED_REMOVE_IS_REPEATED) ? local.idle() : LocalResource.OUT;
        }
        return force(step, resource, local, result.reason());
    }

    static LocalResource force(NodeStep step, Resource resource, LocalResource local, String reason) {
        var why = "remove of " + resource.tag() + " failed: " + reason;
        step.note(Severity.ERROR, "{}; removing it by force", Message.unstructured(why));
        step.emit(new Effect.ForceRemove(resource.tag(), why));
        var attempts = local.state() instanceof LocalState.Blocked ? local.attempts() : 0;
        return local.withAttempts(attempts).with(new LocalState.Forced(why));
    }

    /**
     * The guard has released everything that it could find. It may be unable to find what a failed remove left, so that
     * resource stays blocked while this node owns it.
     */
    public static LocalResource afterRelease(NodeStep step, Tag tag, LocalResource local) {
        var placement = step.cluster.placementOf(tag);
        var isUnsolved = local.state() instanceof LocalState.Blocked
                || local.state() instanceof LocalState.Forced
                || placement.release().isLeft(tag);
        if (isUnsolved
                && placement.isOwnedBy(step.self, step.incarnation)
                && step.keeps(Safeguard.REMOVED_BEFORE_OUT)) {
            return local.blocked(step.now, local.state().reason());
        }
        return LocalResource.out("released: " + step.activityReason);
    }

    public static void forced(NodeStep step, NodeEvent.ForceRemoveFinished e) {
        if (step.activity == Activity.LETTING_GO) {
            step.askToRelease(); // its release steps may have kept the release from succeeding
            return;
        }
        var local = step.local(e.tag());
        if (!(local.state() instanceof LocalState.Forced before)) {
            return;
        }
        var ended = e.result().outcome() == ActionResult.Outcome.OK;
        step.locals.put(
                e.tag(),
                ended || !step.keeps(Safeguard.REMOVED_BEFORE_OUT)
                        ? LocalResource.OUT
                        : blocked(step, e, local, before));
    }

    private static LocalResource blocked(
            NodeStep step, NodeEvent.ForceRemoveFinished e, LocalResource local, LocalState.Forced before) {
        var byForce = e.result().outcome() == ActionResult.Outcome.UNKNOWN
                ? "and there was nothing to kill"
                : "and so did its forced release: " + e.result().reason();
        var why = before.reason() + ", " + byForce;
        step.note(Severity.ERROR, "{}. Next: {}", Message.unstructured(why), ReleaseProgress.next(step.self, e.tag()));
        return local.blocked(step.now + Placement.pauseMillis(local.attempts()) * 1_000_000, why);
    }
}

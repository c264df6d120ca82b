package io.genericark.core.node.resources;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.Hierarchies;
import java.util.TreeSet;

/**
 * A restore that has given way; see {@code Patience}. The node reports that with the resources of the hierarchy that it has not changed. For
 * this to stay true, it starts no further restore.
 */
final class AbandonedRestores {
    /** Restores that began together give way together. One that is cancelled instead may have changed something. */
    private static final long WAIT_FOR_OTHERS_NANOS = 1_000_000_000;

    private AbandonedRestores() {}

    /** The state after a restore that has not started its resource. */
    static LocalState of(NodeStep step, ActionResult result) {
        return result.gaveWay() == ActionResult.GaveWay.NO
                ? new LocalState.NotStarted(Action.RESTORE, result.reason())
                : new LocalState.GaveWay(step.now + WAIT_FOR_OTHERS_NANOS, result.reason(), result.gaveWay());
    }

    static boolean hasAny(NodeStep step, Hierarchy hierarchy) {
        return hierarchy.members().stream().anyMatch(tag -> step.local(tag).state() instanceof LocalState.GaveWay);
    }

    static void drive(NodeStep step, Resource resource, LocalState.GaveWay gaveWay, Placement placement) {
        var tag = resource.tag();
        var local = step.local(tag);
        if (!DeferredFailure.mayReact(step, resource)) {
            var failure = new LocalState.NotStarted(Action.RESTORE, gaveWay.reason());
            step.locals.put(tag, DeferredFailure.of(step, resource, local, failure));
            return;
        }
        var members = Hierarchies.of(step.cluster, tag).members();
        if (gaveWay.waitsUntilNanos() != LocalResource.NEVER) {
            if (members.stream().map(step::local).anyMatch(AbandonedRestores::isBeingRestored)
                    && !step.hasReached(gaveWay.waitsUntilNanos())) {
                return;
            }
            step.locals.put(
                    tag, local.with(new LocalState.GaveWay(LocalResource.NEVER, gaveWay.reason(), gaveWay.when())));
        }
        var unchanged = new TreeSet<Tag>(members);
        unchanged.removeIf(member -> !isUnchanged(step.local(member)));
        step.ask(new Command.GiveUp(
                step.self,
                step.incarnation,
                placement.epoch(),
                tag,
                Action.RESTORE,
                Message.dynamic(gaveWay.reason()),
                0,
                unchanged));
    }

    private static boolean isBeingRestored(LocalResource local) {
        var running = local.running();
        return running != null && running.action() == Action.RESTORE;
    }

    private static boolean isUnchanged(LocalResource local) {
        return local.state() instanceof LocalState.GaveWay gaveWay
                ? gaveWay.when() == ActionResult.GaveWay.BEFORE_WRITING
                : local.state() instanceof LocalState.Out && local.running() == null;
    }
}

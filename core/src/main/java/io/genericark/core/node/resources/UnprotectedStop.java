package io.genericark.core.node.resources;

import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.Activity;
import io.genericark.core.node.Effect;
import io.genericark.core.node.Lease;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.UnprotectedState;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.services.UnprotectedServices;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import java.util.List;
import java.util.TreeSet;

/**
 * Stops a node in maintenance and leaves its services running.
 *
 * <pre>
 * no action runs, and the log knows the state of each resource    asks to leave them running
 * the log says so                                                 the guard lets them run without a lease; then the node leaves
 * a hierarchy does not come to rest in time                       removes that one ({@link BusyHierarchies})
 * a hierarchy cannot be removed                                   leaves that one as it is, too
 * the lease ends before that                                      everything is released, and the log learns that
 * </pre>
 *
 * So the guard can end them at any time before the log keeps other nodes from starting them.
 */
public final class UnprotectedStop {
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private UnprotectedStop() {}

    /** True while this node is stopping and may still leave its services running. */
    public static boolean isPending(NodeStep step) {
        return isIntended(step) && isAnythingHere(step);
    }

    /** True while this node is stopping in maintenance, on a system that can leave services running, and the log does not know that yet. */
    static boolean isIntended(NodeStep step) {
        var node = step.cluster.nodes().get(step.self);
        var change = step.cluster.reconfiguration().nodes();
        return step.wish == NodeView.Wish.STOP
                && step.activity == Activity.HOLDING
                && node != null
                && node.presence() == MembershipState.JOINED
                && UnprotectedServices.mayLeaveRunning(step.cluster, node)
                && canLeaveRunning(step)
                && (change == null || !step.self.equals(change.removing()));
    }

    /**
     * Whether this node can leave services running. It assumes so before its very first kit report; if that is wrong, they end, and
     * its next start finds out.
     */
    private static boolean canLeaveRunning(NodeStep step) {
        return step.kits == null
                ? step.cluster.kits().canLeaveRunning(step.self)
                : step.kits.system().canLeaveRunning();
    }

    /** True when the node's hierarchies have had their time to come to rest. */
    static boolean isOverdue(NodeStep step) {
        var since = step.unprotected.sinceNanos();
        return since != Lease.NONE && step.now - since >= PATIENCE_NANOS;
    }

    private static boolean isAnythingHere(NodeStep step) {
        return step.locals.values().stream().anyMatch(local -> !local.isOut());
    }

    public static void ask(NodeStep step) {
        if (step.unprotected.sinceNanos() == Lease.NONE) {
            step.unprotected = step.unprotected.since(step.now);
        }
        if (Hierarchies.all(step.cluster).stream().allMatch(h -> isSettled(step, h))) {
            step.ask(new Command.LeaveRunning(step.self, step.incarnation));
        }
    }

    /** True when the next process of this node will find everything in the log that this one knows. */
    private static boolean isSettled(NodeStep step, Hierarchy hierarchy) {
        var placement = step.cluster.placementOf(hierarchy.key());
        return !placement.isOwnedBy(step.self, step.incarnation)
                || (UnprotectedServices.canBeLeft(placement, step.cluster)
                        && (!BusyHierarchies.isBusy(step, hierarchy)
                                || !placement.release().blocked().isEmpty())
                        && hierarchy.members().stream().allMatch(tag -> isSettled(step, tag))
                        && RestoredParameters.areReported(step, hierarchy, placement));
    }

    private static boolean isSettled(NodeStep step, Tag tag) {
        var local = step.local(tag);
        var known = step.cluster.statusOf(tag, step.self);
        var rests = switch (local.state()) {
            case LocalState.Out _,
                    LocalState.In _,
                    LocalState.Adopted _,
                    LocalState.Silent _,
                    LocalState.Failed _,
                    LocalState.Deferred _,
                    LocalState.NotStarted _,
                    LocalState.GaveWay _,
                    LocalState.Blocked _ -> true;
            case LocalState.Unsure _,
                    LocalState.Restored _,
                    LocalState.Recovered _,
                    LocalState.NotIn _,
                    LocalState.Stopping _ -> false;
        };
        return rests && local.running() == null && ActionOutcomes.visible(local, known) == known.state();
    }

    /**
     * False when a late report has changed what the log knows, just before it recorded that everything is left running. That does no harm to
     * what this process has removed: nothing of it runs.
     */
    private static boolean isKnown(NodeStep step) {
        var removed = removed(step);
        return UnprotectedServices.on(step.cluster, step.self).stream()
                .filter(hierarchy -> !removed.contains(hierarchy))
                .allMatch(hierarchy ->
                        RestoredParameters.areReported(step, hierarchy, step.cluster.placementOf(hierarchy.key()))
                                && hierarchy.members().stream().allMatch(tag -> {
                                    var known = step.cluster.statusOf(tag, step.self);
                                    return ActionOutcomes.visible(step.local(tag), known) == known.state();
                                }));
    }

    /** Lets the guard leave the services running, as soon as the log says that they are left running. */
    public static void pass(NodeStep step) {
        if (step.wish != NodeView.Wish.STOP
                || step.activity != Activity.HOLDING
                || step.lease.isFrozen()
                || !isAnythingHere(step)) {
            return;
        }
        var node = step.cluster.nodes().get(step.self);
        var recorded = node != null && node.presence() == MembershipState.LEAVING && isAllLeftRunning(step);
        var tooEarly = step.unprotected.sinceNanos() != Lease.NONE && !step.keeps(Safeguard.LEFT_RUNNING_AFTER_COMMIT);
        if (!recorded && !tooEarly) {
            return;
        }
        if (step.locals.values().stream().anyMatch(UnprotectedStop::isChanging) || (recorded && !isKnown(step))) {
            step.releaseAll(Severity.WARNING, step.self + " is stopping, and its services have changed meanwhile");
            return;
        }
        var index = recorded ? step.cluster.index() : Long.MAX_VALUE;
        step.activity = Activity.UNPROTECTED;
        step.unprotected = new UnprotectedState(index, step.now);
        step.note(Severity.WARNING, MessageId.LEAVING_SERVICES_RUNNING, step.self);
        step.emit(new Effect.LeaveRunning(index));
    }

    /** True when everything that runs here is kept for this node, and nothing has to be released first. */
    private static boolean isAllLeftRunning(NodeStep step) {
        var left = new TreeSet<Tag>();
        UnprotectedServices.on(step.cluster, step.self).forEach(h -> left.addAll(h.members()));
        return step.cluster.placements().values().stream().noneMatch(p -> p.isOwnedBy(step.self, step.incarnation))
                && step.locals.entrySet().stream()
                        .allMatch(local -> local.getValue().isOut() || left.contains(local.getKey()));
    }

    /** A check that is interrupted does no harm. */
    private static boolean isChanging(LocalResource local) {
        var running = local.running();
        return running != null && running.action() != Action.QUICK_CHECK && running.action() != Action.DEEP_CHECK;
    }

    /** This process was given hierarchies, but never had a lease to start them. It stops again, and what was left running goes on. */
    public static void releaseNeverStarted(NodeStep step) {
        for (var hierarchy : Hierarchies.all(step.cluster)) {
            var placement = step.cluster.placementOf(hierarchy.key());
            if (placement.isOwnedBy(step.self, step.incarnation)
                    && placement.phase() == Phase.RELEASING
                    && hierarchy.members().stream()
                            .allMatch(tag -> step.local(tag).isOut())) {
                step.ask(new Command.Released(step.self, step.incarnation, placement.epoch(), hierarchy.key()));
            }
        }
    }

    /** What the log calls left running, although this process has removed it. Of what it has never handled, it knows nothing. */
    public static List<Hierarchy> removed(NodeStep step) {
        return UnprotectedServices.on(step.cluster, step.self).stream()
                .filter(h -> h.members().stream().anyMatch(step.locals::containsKey) && BusyHierarchies.isOut(step, h))
                .filter(h ->
                        step.cluster.placementOf(h.key()).release().blocked().isEmpty())
                .toList();
    }

    /** The log says that they are left running, but this node has stopped them. */
    public static void proposeReleased(NodeStep step, List<Hierarchy> stopped) {
        for (var hierarchy : stopped) {
            var epoch = step.cluster.placementOf(hierarchy.key()).epoch();
            step.ask(new Command.Released(step.self, step.incarnation, epoch, hierarchy.key()));
        }
    }
}

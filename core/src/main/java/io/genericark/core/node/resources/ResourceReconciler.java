package io.genericark.core.node.resources;

import io.genericark.core.Message;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.StoredText;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.Activity;
import io.genericark.core.node.Effect;
import io.genericark.core.node.Interruption;
import io.genericark.core.node.LocalResource;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.ReconcileQueue;
import io.genericark.core.node.RepairProgress;
import io.genericark.core.node.resources.BusyHierarchies.Strategy;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Tracking;
import io.genericark.core.rules.scheduler.AutomaticSwitchback;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.PausedParts;
import java.util.List;
import java.util.Set;

/**
 * Brings the hierarchies that this node owns to their desired state: children are restored first, parents are removed first.
 *
 * <p>Each pass reads the {@link LocalState} of a resource, starts at most one action for it, and reports to the log what has changed.
 * The result of the action arrives in a later step, where {@link ActionOutcomes} turns it into the next state. A pass does nothing unless
 * the node holds a lease that is not frozen, and it never blocks. The usual life of a resource is Out, Restored, In, Stopping, Out.
 *
 * <p>While a resource is <i>wanted</i> on this node, these are its transitions. A start or its confirmation waits until the children are In.
 *
 * <pre>
 * state       meaning                            what a pass does              usual next states
 * Out         nothing of it runs here            restore                       Restored, Failed, NotStarted, GaveWay, Unsure
 * NotIn       not in service, a part may run     restore                       Restored, Failed, Unsure
 * Restored    restore has reported success       quickCheck, repeated          In; Failed or Silent when its time is over
 * Unsure      an action has an unknown outcome   quickCheck                    In, NotIn
 * Adopted     left running while ark was down    quickCheck                    In, NotIn
 * In          in service                         checks; recover of a drift    In, Failed
 * Failed      a check or an action has failed    repair after a check,         Recovered, Stopping, Failed, NotStarted
 *                                                or else give up               not wanted any more
 * Recovered   recover has ended                  quickCheck, repeated          In, Failed
 * Silent      no answer since its start          checks, then give up          In, Failed
 * NotStarted  failed, and nothing runs here      give up                       not wanted any more
 * GaveWay     restore left it to another node    report that                   not wanted any more
 * Deferred    failed during a maintenance        quickCheck, if monitored      In; afterwards Failed, NotIn or Out
 * Stopping    a stop is under way                call it off before remove,    the state before the stop
 *                                                or else finish it             Out, Blocked
 * Blocked     a stop has failed, it may run      report that, then check       Unsure
 * </pre>
 *
 * <p>To <i>give up</i> is to submit {@link Command.GiveUp}. The cluster then looks for another node, or pauses the resource, which is then not wanted. {@link Repairs} decides
 * that, and a resource that it restarts is not wanted until it is Out. During a maintenance, Failed and NotStarted become Deferred.
 *
 * <p>When a resource is <i>not wanted</i>, a running restore, check or recover is cancelled, and {@link ResourceRemoval} takes over:
 *
 * <pre>
 * state                 what a pass does                             next states
 * Out                   nothing
 * NotStarted, GaveWay   nothing, because there is nothing to remove  Out
 * Deferred              takes up the failure again                   Failed, NotStarted
 * Stopping              the next step that StopRule asks for         Out, Blocked
 * Blocked               another attempt, after a pause or on request Stopping
 * any other             begins the stop, once the parents are Out    Stopping
 * </pre>
 *
 * <p>When all resources of a hierarchy that is to leave this node are Out, the pass submits {@link Command.Released}, which lets the next
 * owner start. If a hierarchy that this node does not own has a resource that is not Out, the node stops everything by force.
 */
public final class ResourceReconciler {
    /** After this time in service a hierarchy counts as stable, and old failures are forgotten. */
    static final long STABLE_NANOS = 600_000_000_000L;

    /** This many unknown outcomes and repairs count as a failure, unless the resource was stable in between. */
    static final int ATTEMPTS = 3;

    /** The kit-host ends an action at its deadline. A kit-host that has not answered this much later is stuck. */
    private static final long GRACE_NANOS = 5_000_000_000L;

    private ResourceReconciler() {}

    public static void pass(NodeStep step) {
        if (step.activity != Activity.HOLDING || step.lease.isFrozen()) {
            step.queue = ReconcileQueue.EMPTY;
            return;
        }
        OrderlyRemoval.pass(step);
        var conditions = new ReconcileQueue.Conditions(
                step.incarnation,
                step.releaseNumber,
                step.timing,
                step.unprotected,
                OrderlyRemoval.isDue(step),
                UnprotectedStop.isIntended(step),
                UnprotectedStop.isOverdue(step));
        for (var hierarchy : ReconcileQueue.take(step, conditions)) {
            if (step.activity == Activity.HOLDING) {
                ReconcileQueue.visit(step, hierarchy, () -> reconcile(step, hierarchy));
            }
        }
    }

    private static void reconcile(NodeStep step, Hierarchy hierarchy) {
        var placement = step.cluster.placements().getOrDefault(hierarchy.key(), Placement.NONE);
        if (placement.isOwnedBy(step.self, step.incarnation)) {
            if (!waits(step, placement)) {
                var strategy = BusyHierarchies.strategy(step, hierarchy);
                var restarted = Repairs.toStop(step, hierarchy, placement);
                hierarchy.members().forEach(tag -> drive(step, tag, placement, strategy, restarted));
            }
            report(step, hierarchy, placement);
        } else if (placement.isUnprotectedOn(step.self)) {
            Adoption.takeOver(step, hierarchy, placement);
        } else if (hierarchy.members().stream().anyMatch(t -> !step.local(t).isOut())) {
            step.releaseAll(Severity.WARNING, step.self + " does not own " + hierarchy.name() + " any more");
        }
    }

    private static boolean waits(NodeStep step, Placement placement) {
        return placement.phase() == Phase.PLACED
                && !placement.release().awaited().isEmpty()
                && step.keeps(Safeguard.RESTORE_AFTER_RELEASE);
    }

    private static void drive(NodeStep step, Tag tag, Placement placement, Strategy strategy, Set<Tag> restarted) {
        var resource = step.cluster.resources().get(tag);
        if (resource == null) {
            return;
        }
        var stays = placement.phase() == Phase.PLACED
                && PausedParts.isToRun(step.cluster, tag)
                && !OrderlyRemoval.isDue(step)
                && strategy != Strategy.REMOVE;
        if (!stays && step.local(tag).repair().isRestart()) {
            step.locals.put(tag, step.local(tag).withRepair(RepairProgress.NONE));
        }
        var wanted = stays && !restarted.contains(tag);
        if (wanted && step.local(tag).state() instanceof LocalState.Stopping) {
            step.locals.put(tag, StoppingService.callOff(step.local(tag)));
        }
        var local = step.local(tag);
        if (local.running() != null) {
            supervise(step, tag, local.running(), wanted && strategy != Strategy.INTERRUPT);
        } else if (!wanted || local.state() instanceof LocalState.Stopping) {
            ResourceRemoval.takeOut(step, resource, local, placement);
        } else if (strategy == Strategy.CONTINUE) {
            bringIn(step, resource, local, placement);
        }
    }

    private static void supervise(NodeStep step, Tag tag, LocalResource.Running running, boolean wanted) {
        if (step.hasReached(Stalls.deadlineNanos(running) + GRACE_NANOS)) {
            var why = "the kit-host did not end " + running.action().word() + " of " + tag + " at its deadline";
            step.emit(new Effect.ReplaceKitHost(why));
            var result = ActionResult.of(ActionResult.Outcome.TIMED_OUT, why);
            ActionOutcomes.finished(step, List.of(new NodeEvent.ActionFinished(running.actionId(), result)));
        } else if (!wanted
                && running.action() != Action.REMOVE
                && running.action() != Action.PROBE
                && running.pending() == LocalResource.Pending.WORKING) {
            step.locals.put(tag, step.local(tag).cancelling());
            step.emit(new Effect.CancelAction(running.actionId()));
        }
    }

    private static void bringIn(NodeStep step, Resource resource, LocalResource local, Placement placement) {
        var childrenIn = areChildrenIn(step, resource);
        switch (local.state()) {
            case LocalState.Out _, LocalState.NotIn _ -> {
                if (childrenIn && !AbandonedRestores.hasAny(step, Hierarchies.of(step.cluster, resource.tag()))) {
                    start(step, resource, Action.RESTORE, placement);
                }
            }
            case LocalState.Unsure _ -> {
                if (childrenIn) {
                    start(step, resource, Action.QUICK_CHECK, placement);
                }
            }
            case LocalState.Adopted _ -> {
                if (childrenIn) {
                    Adoption.confirm(step, resource, local, placement);
                }
            }
            case LocalState.Recovered recovered -> {
                if (childrenIn && step.hasReached(recovered.nextCheckNanos())) {
                    start(step, resource, Action.QUICK_CHECK, placement);
                }
            }
            case LocalState.Restored _ -> {
                if (childrenIn) {
                    RestoredService.confirm(step, resource, local, placement);
                }
            }
            case LocalState.In in -> check(step, resource, local, in, placement);
            case LocalState.Silent silent -> SilentService.drive(step, resource, silent, placement);
            case LocalState.Blocked blocked -> {
                // report it first: if this node is lost, the cluster remembers only what was reported
                if (placement.release().blocked().containsKey(resource.tag())) {
                    step.locals.put(resource.tag(), local.with(new LocalState.Unsure(blocked.reason())));
                    bringIn(step, resource, step.local(resource.tag()), placement);
                }
            }
            case LocalState.Failed failed -> Repairs.drive(step, resource, failed, placement);
            case LocalState.Deferred deferred -> DeferredFailure.drive(step, resource, local, deferred, placement);
            case LocalState.NotStarted failed -> {
                if (DeferredFailure.mayReact(step, resource)) {
                    giveUp(step, resource, placement, failed.action(), failed.reason());
                } else {
                    step.locals.put(resource.tag(), DeferredFailure.of(step, resource, local, failed));
                }
            }
            case LocalState.GaveWay gaveWay -> AbandonedRestores.drive(step, resource, gaveWay, placement);
            case LocalState.Stopping _ -> {}
        }
    }

    static boolean areChildrenIn(NodeStep step, Resource resource) {
        return Hierarchies.children(step.cluster, resource.tag()).stream().allMatch(c -> isIn(step.local(c)));
    }

    /** A child that is being removed does not count as in service, although it is not out yet. */
    private static boolean isIn(LocalResource local) {
        var running = local.running();
        return local.isIn() && (running == null || running.action() != Action.REMOVE);
    }

    private static void check(
            NodeStep step, Resource resource, LocalResource local, LocalState.In in, Placement placement) {
        if (local.attempts() > 0 && isStable(step, in)) {
            step.locals.put(resource.tag(), local.withAttempts(0));
        }
        if (!isWatched(step, resource)) {
            return;
        }
        if (in.isRepairPending() && resource.policy().localRecovery() == LocalRecovery.ON) {
            step.locals.put(resource.tag(), local.repairing(in));
            start(step, resource, Action.RECOVER, placement);
        } else if (step.hasReached(in.nextCheckNanos()) || hasGotProbe(resource, in)) {
            start(step, resource, Action.QUICK_CHECK, placement);
        } else {
            DeepChecks.drive(step, resource, in, placement);
        }
    }

    /** A kit without a check is not asked again, until its resource gets a probe. */
    private static boolean hasGotProbe(Resource resource, LocalState.In in) {
        return in.nextCheckNanos() == LocalResource.NEVER
                && resource.policy().probe().exists();
    }

    /** Ignored unless the recover can start at once: nothing is left pending for the end of a maintenance. */
    public static void requestRepair(NodeStep step, Tag tag) {
        var resource = step.cluster.resources().get(tag);
        var local = step.local(tag);
        if (resource != null
                && local.running() == null
                && local.state() instanceof LocalState.In in
                && isWatched(step, resource)
                && resource.policy().localRecovery() == LocalRecovery.ON) {
            step.locals.put(tag, local.withRepairPending(in));
        }
    }

    private static boolean isStable(NodeStep step, LocalState.In in) {
        return step.hasReached(in.sinceNanos() + STABLE_NANOS);
    }

    static boolean isWatched(NodeStep step, Resource resource) {
        var node = step.cluster.nodes().get(step.self);
        return resource.monitoring() == Monitoring.ON && node != null && node.mode() != NodeMode.MAINTENANCE;
    }

    static void giveUp(NodeStep step, Resource resource, Placement placement, Action action, String reason) {
        var tag = resource.tag();
        var silentMillis = Interruption.silentMillis(step, tag);
        step.ask(
                new Command.GiveUp(step.self, step.incarnation, placement.epoch(), tag, action, reason),
                new Command.GiveUp(step.self, step.incarnation, placement.epoch(), tag, action, reason, silentMillis));
    }

    /** True when {@link Command.GiveUp} reports the failure, so that no other report is needed. */
    private static boolean isGivenUp(NodeStep step, Tag tag, Placement placement) {
        var resource = step.cluster.resources().get(tag);
        var local = step.local(tag);
        return resource != null
                && placement.phase() == Phase.PLACED
                && PausedParts.isToRun(step.cluster, tag)
                && (local.state() instanceof LocalState.Failed
                        || local.state() instanceof LocalState.NotStarted
                        || local.state() instanceof LocalState.GaveWay)
                && local.running() == null
                && DeferredFailure.mayReact(step, resource)
                && !Repairs.isDue(step, resource, local);
    }

    static void start(NodeStep step, Resource resource, Action action, Placement placement) {
        var id = ++step.lastActionId;
        var timeoutMillis = switch (action) {
            case RESTORE -> Repairs.startMillis(step, resource, step.local(resource.tag()));
            case QUICK_CHECK -> SilentService.checkMillis(resource.policy(), step.local(resource.tag()));
            case REMOVE, RECOVER, PROBE, DEEP_CHECK, PREPARE_MOVE ->
                resource.policy().timeoutMillis(action);
        };
        step.locals.put(
                resource.tag(),
                step.local(resource.tag()).starting(id, action, step.now, step.now + timeoutMillis * 1_000_000));
        step.emit(new Effect.StartAction(new ActionOrder(
                id,
                resource.tag(),
                resource.id(),
                resource.kit(),
                action,
                RestoredParameters.pin(step, resource, action),
                placement.epoch(),
                step.incarnation,
                timeoutMillis,
                resource.policy().releaseMillis(step.timing))));
    }

    private static void report(NodeStep step, Hierarchy hierarchy, Placement placement) {
        var isWarningUnlogged = false;
        var isInterrupted = false;
        for (var tag : hierarchy.members()) {
            var state = ActionOutcomes.visible(step.local(tag), step.cluster.statusOf(tag, step.self));
            Interruption.track(step, tag, placement, state);
            isInterrupted |= Interruption.pending(step, tag) != null;
        }
        for (var tag : hierarchy.members()) {
            var known = step.cluster.statusOf(tag, step.self);
            var local = step.local(tag);
            if (ResourceRemoval.maybeReportBlocked(step, tag, local, placement)) {
                continue;
            }
            var state = ActionOutcomes.visible(local, known);
            var interruption = Interruption.pending(step, tag);
            if (interruption != null && state.inService()) {
                askToRecord(step, tag, placement, interruption.state(), interruption.note(), Tracking.UNKNOWN);
                continue;
            }
            if (isInterrupted && state.inService() && !known.state().inService()) {
                continue; // it would end the outage before the log has all of it
            }
            var isNothingNew = local.note().isEmpty()
                    && (local.state() instanceof LocalState.Out
                            || local.state() instanceof LocalState.Stopping
                            || local.state() instanceof LocalState.Restored
                            || local.state() instanceof LocalState.Adopted);
            var note = !isNothingNew ? local.note() : state == known.state() ? known.remark() : Message.of("");
            var tracking = reportedTracking(step, local);
            var changed = state != known.state()
                    || !StoredText.standsFor(known.note(), note.text())
                    || (tracking.isKnown() && !tracking.equals(step.cluster.trackingOf(tag)));
            if (changed && !isGivenUp(step, tag, placement)) {
                isWarningUnlogged |= !local.note().isEmpty();
                askToRecord(step, tag, placement, state, note, tracking);
            }
        }
        RestoredParameters.report(step, hierarchy, placement);
        var allOut = hierarchy.members().stream().allMatch(t -> step.local(t).isOut());
        // Proposals may overtake each other, and a report that comes after the release is ignored.
        if (placement.phase() == Phase.RELEASING && allOut && !isWarningUnlogged) {
            step.ask(new Command.Released(step.self, step.incarnation, placement.epoch(), hierarchy.key()));
        }
        forgetFailuresWhenStable(step, hierarchy, placement);
    }

    private static void askToRecord(
            NodeStep step, Tag tag, Placement placement, ResourceState state, Message note, Tracking tracking) {
        var epoch = placement.epoch();
        var silent = Interruption.silentMillis(step, tag);
        var serving = state == ResourceState.OSU
                ? Interruption.releasedMillis(step, tag)
                : Interruption.servingMillis(step, tag);
        step.ask(
                new Command.Report(step.self, step.incarnation, epoch, tag, state, note, 0, tracking, 0),
                new Command.Report(step.self, step.incarnation, epoch, tag, state, note, silent, tracking, serving));
    }

    private static Tracking reportedTracking(NodeStep step, LocalResource local) {
        if (!local.isIn()) {
            return Tracking.UNKNOWN;
        }
        var tracking = local.tracking();
        return step.cluster.has(Feature.AWAITED_RELEASE_STEPS) ? tracking : tracking.beforeLevel11();
    }

    private static void forgetFailuresWhenStable(NodeStep step, Hierarchy hierarchy, Placement placement) {
        if (placement.phase() != Phase.PLACED || !placement.remembersFailures()) {
            return;
        }
        var minor = PausedParts.failed(step.cluster, hierarchy).stream()
                .filter(tag -> !PausedParts.isCritical(step.cluster, tag))
                .toList();
        var stable = PausedParts.restWithout(step.cluster, hierarchy, minor).stream()
                .map(step::local)
                .allMatch(l -> l.state() instanceof LocalState.In in && isStable(step, in));
        if (stable
                && !AutomaticSwitchback.afterStability(step.cluster, hierarchy).equals(placement)) {
            step.ask(new Command.Stable(step.self, step.incarnation, placement.epoch(), hierarchy.key()));
        }
    }
}

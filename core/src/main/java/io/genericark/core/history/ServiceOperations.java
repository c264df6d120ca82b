package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.PartPause;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.PausedParts;
import io.genericark.core.state.QuorumEnd;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Derives the history's operations of hierarchies. One is open exactly while a hierarchy is not as the operator wants it, whatever happens
 * meanwhile: a failed restore, the loss of the next node, and retries are steps of it. So is every request, while something that should run
 * does not. The state alone decides where one operation ends and the next begins, because a node may have missed the earlier steps.
 *
 * <pre>
 * it begins with                                        kind
 * a request                                             RESTORE, REMOVE, RESTART, SWITCHOVER
 * a failure, and the hierarchy stays on its node        RECOVERY
 * a failure, and it leaves its node                     FAILOVER, unless it comes back to it
 * a node that stops, a standby, a cluster stop          SWITCHOVER, or RESTART when it waits for that node
 * a sick node, or the time of a scheduled switchover    SWITCHOVER
 * a better node that has returned                       SWITCHBACK
 * </pre>
 *
 * <p>{@link NetworkOutages} turns a move away from a node whose network check fails into a failover.
 */
final class ServiceOperations {
    private ServiceOperations() {}

    static void derive(HistoryStep step) {
        for (var hierarchy : step.hierarchies) {
            derive(step, hierarchy);
        }
    }

    private static void derive(HistoryStep step, Hierarchy hierarchy) {
        var request = ServiceRequest.of(step.applied.submission().command(), hierarchy);
        var ongoing = step.unclaimed.claim(hierarchy);
        if (request != null && request.callsOff(step.applied.before())) {
            request = null;
        }
        var earlier = step.applied.before();
        var after = step.applied.after();
        var before = earlier.placementOf(hierarchy.key());
        var now = after.placementOf(hierarchy.key());
        if (ongoing != null && PartialOutage.isOvertaken(step.applied, hierarchy)) {
            step.put(ongoing, OperationResult.OVERTAKEN);
            ongoing = null;
        } else if (ongoing != null && request != null && request.isNew(earlier)) {
            if (earlier.has(Feature.LASTING_OUTAGES) && isDown(earlier, hierarchy)) {
                ongoing = redirected(ongoing, request, step.applied.atMillis());
            } else {
                step.put(ongoing.plus(step.applied.changes()), OperationResult.REPLACED);
                ongoing = null;
            }
        } else if (ongoing != null && beginsOutage(step.applied, hierarchy)) {
            step.put(
                    ongoing, ongoing.kind() == OperationKind.REMOVE ? OperationResult.OVERTAKEN : OperationResult.DONE);
            ongoing = null;
        }
        if (ongoing != null && isAbandoned(before, now)) {
            step.put(ongoing.plus(step.events(subjects(hierarchy, before, now))), OperationResult.ABANDONED);
            ongoing = null;
        }
        if (ongoing != null
                && preparing(before).isEmpty()
                && preparing(now).isPresent()
                && isInDesiredState(after, hierarchy, now.withMove(null))) {
            // The next move is an operation of its own. Otherwise its refusal would count the outage before it as given
            // up, too.
            advance(step, hierarchy, ongoing, null, now.withMove(null));
            ongoing = null;
        }
        advance(step, hierarchy, ongoing, request, now);
    }

    /** Whether a resource that should run does not. */
    private static boolean isDown(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.phase() == Phase.RELEASING ? null : placement.owner();
        return hierarchy.members().stream()
                .filter(tag -> isWanted(state, tag))
                .anyMatch(tag -> owner == null || !isInDesiredState(state, tag, owner));
    }

    static boolean isWanted(ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        return resource != null && resource.wanted();
    }

    /** Whether the command interrupts a service whose open operation only waits for a part to stop. */
    private static boolean beginsOutage(AppliedCommand applied, Hierarchy hierarchy) {
        return applied.before().has(Feature.LASTING_OUTAGES)
                && preparing(applied.before().placementOf(hierarchy.key())).isEmpty()
                && !isDown(applied.before(), hierarchy)
                && isDown(applied.after(), hierarchy);
    }

    /** An operation that an operator has begun takes the goal of a later move or restart. One that a failure has begun keeps its kind. */
    private static Operation redirected(Operation ongoing, ServiceRequest request, long nowMillis) {
        var route = ongoing.route().asking(request.on());
        if (ongoing.kind().isPlanned() && request.kind() == OperationKind.SWITCHOVER) {
            return ongoing.withKind(request.kind()).withRoute(route);
        }
        var isStart = ongoing.kind() == OperationKind.RESTORE && !ongoing.by().isEmpty();
        return isStart && request.kind().isPlanned()
                ? ongoing.with()
                        .kind(request.kind())
                        .route(route)
                        .uncertainMillis(Math.max(0, nowMillis - ongoing.atMillis()))
                        .build()
                : ongoing;
    }

    /** Begins, continues or ends the operation of a hierarchy that has this placement now. */
    private static void advance(
            HistoryStep step,
            Hierarchy hierarchy,
            @Nullable Operation ongoing,
            @Nullable ServiceRequest request,
            Placement now) {
        var after = step.applied.after();
        var before = step.applied.before().placementOf(hierarchy.key());
        var reached = isInDesiredState(after, hierarchy, now);
        if (ongoing == null && request == null && reached) {
            return;
        }
        var operation = (ongoing == null
                        ? begin(step, hierarchy, request, before, now)
                        : continued(
                                        OutageTimes.afterRecovery(step.applied, before, ongoing),
                                        after.anyWanted(hierarchy),
                                        before,
                                        now)
                                .plus(signs(step, before)))
                .plus(step.events(subjects(hierarchy, before, now)));
        hierarchy.members().forEach(step.failedChecks::remove);
        operation = placed(operation, hierarchy, now);
        var isNews = hasChanged(step.applied, hierarchy);
        if (ongoing != null && isNews && after.has(Feature.SIGNS_OF_LIFE)) {
            operation = OutageTimes.corrected(step.applied, hierarchy, operation);
        }
        operation = NetworkOutages.datedBack(step, hierarchy, operation);
        if (ongoing == null && !step.datedBack.contains(hierarchy.key())) {
            step.unconfirmed.noteIfDatedByOthers(step.applied, operation);
        }
        operation = operation.withPartial(PartialOutage.of(after, hierarchy, operation));
        if (reached) {
            var result = hasEndedByStop(after, hierarchy, operation) ? OperationResult.STOPPED : OperationResult.DONE;
            step.put(endedAtHome(operation), result, OutageTimes.endMillis(step.applied, hierarchy));
        } else {
            step.put(
                    isNews ? OutageTimes.whileUnanswered(step.applied, before, operation) : operation,
                    result(operation, now));
        }
    }

    /** The times of an outage must not depend on commands about other things, for which the hierarchy is not always visited. */
    private static boolean hasChanged(AppliedCommand applied, Hierarchy hierarchy) {
        var before = applied.before();
        var after = applied.after();
        return !before.placementOf(hierarchy.key()).equals(after.placementOf(hierarchy.key()))
                || hierarchy.members().stream()
                        .anyMatch(tag -> !Objects.equals(
                                before.states().get(tag), after.states().get(tag)));
    }

    /**
     * The move that is being prepared, before its first pause. Only the first attempts of a move are an operation: one that is refused for
     * days would fill the history.
     */
    static Optional<PlannedMove> preparing(Placement placement) {
        return placement.preparing().filter(move -> move.retries() == 0);
    }

    private static boolean isAbandoned(Placement before, Placement now) {
        return preparing(before)
                .filter(move -> (now.phase() == Phase.PLACED && now.epoch() == before.epoch())
                        ? preparing(now)
                                .filter(next -> next.kind() == move.kind())
                                .isEmpty()
                        : now.phase() != Phase.RELEASING || !now.cause().equals(move.cause()))
                .isPresent();
    }

    static Operation placed(Operation operation, Hierarchy hierarchy, Placement now) {
        var target = now.phase() == Phase.RELEASING
                ? now.next()
                : preparing(now).map(PlannedMove::to).orElse(now.owner());
        return operation.of(hierarchy.members(), operation.route().to(target));
    }

    /** The result so far of an operation that has not ended. */
    static OperationResult result(Operation operation, Placement now) {
        if (operation.partial().exists()) {
            return OperationResult.PARTIAL;
        }
        return now.phase() == Phase.OUT ? OperationResult.NOWHERE : OperationResult.IN_PROGRESS;
    }

    /** Whether the hierarchy is in service where it is wanted, and nowhere else. A database must also have been able to commit. */
    static boolean isInDesiredState(ClusterState state, Hierarchy hierarchy) {
        return isInDesiredState(state, hierarchy, state.placementOf(hierarchy.key()));
    }

    private static boolean isInDesiredState(ClusterState state, Hierarchy hierarchy, Placement placement) {
        var owner = placement.owner();
        return switch (placement.phase()) {
            case OUT -> !state.anyWanted(hierarchy);
            case PLACED, UNPROTECTED ->
                owner != null
                        && preparing(placement).isEmpty()
                        && hierarchy.members().stream().allMatch(tag -> isInDesiredState(state, tag, owner));
            case RELEASING -> false;
        };
    }

    private static boolean isInDesiredState(ClusterState state, Tag tag, NodeId owner) {
        var there = state.statusOf(tag, owner).state();
        return isWanted(state, tag)
                ? there.inService()
                        && PausedParts.isToRun(state, tag)
                        && !state.replicationOf(tag).awaitsFirstCommit()
                : there == ResourceState.OSU || there == ResourceState.OSF;
    }

    private static Operation begin(
            HistoryStep step, Hierarchy hierarchy, @Nullable ServiceRequest request, Placement before, Placement now) {
        if (request != null) {
            return step.begin(
                    step.takeIdOfRequest(),
                    request.kind(),
                    request.subject(hierarchy).value(),
                    hierarchy.members(),
                    Route.from(before.owner(), request.on()),
                    Steps.of(signs(step, before)));
        }
        var isScheduled = step.applied.submission().command() instanceof Command.SwitchoverDue due
                && hierarchy.members().contains(due.tag());
        var kind = isScheduled ? OperationKind.SWITCHOVER : kind(step.applied.after(), hierarchy, before, now);
        var stopping = stoppingPart(step.applied.after(), hierarchy, now);
        if (kind == OperationKind.RECOVERY && stopping.isPresent()) {
            return step.begin(
                    step.nextId(),
                    OperationKind.REMOVE,
                    stopping.get().value(),
                    hierarchy.members(),
                    Route.from(before.owner(), null),
                    Steps.NONE);
        }
        var operation = step.begin(
                step.nextId(),
                kind,
                hierarchy.name().value(),
                hierarchy.members(),
                Route.from(before.owner(), null),
                Steps.of(kind.isFailure() ? causes(step, hierarchy, before) : signs(step, before)));
        var owner = before.owner() == null ? null : step.applied.after().nodes().get(before.owner());
        var isHandover = kind == OperationKind.SWITCHOVER
                && owner != null
                && owner.health().sick()
                && preparing(now)
                        .map(move -> move.kind() == PlannedMove.Kind.HANDOVER)
                        .orElse(now.next() != null);
        if (isScheduled || isHandover) {
            return operation.withBy(isScheduled ? "schedule" : "health check");
        }
        return DrillOperations.attributed(
                step.applied, kind.isFailure() ? OutageTimes.begun(step, hierarchy, before, operation) : operation);
    }

    /** A part that should not run and may, while all else is in service. Stopping it is no outage. */
    private static Optional<Tag> stoppingPart(ClusterState state, Hierarchy hierarchy, Placement placement) {
        var owner = placement.owner();
        return owner == null || isDown(state, hierarchy)
                ? Optional.empty()
                : hierarchy.members().stream()
                        .filter(tag -> !isInDesiredState(state, tag, owner))
                        .findFirst();
    }

    private static OperationKind kind(ClusterState after, Hierarchy hierarchy, Placement before, Placement now) {
        var owner = before.owner();
        if (owner == null) {
            return OperationKind.RESTORE;
        }
        var node = after.nodes().get(owner);
        if (node == null || !node.isCurrent(before.incarnation())) {
            return OperationKind.FAILOVER;
        }
        var planned = preparing(now).map(PlannedMove::kind);
        if (planned.isPresent()) {
            return planned.get() == PlannedMove.Kind.SWITCHBACK ? OperationKind.SWITCHBACK : OperationKind.SWITCHOVER;
        }
        if (now.phase() != Phase.RELEASING) {
            var isRestart = !now.parts()
                    .paused(pause -> pause.stage() == PartPause.Stage.RESTART)
                    .isEmpty();
            var atHome = isRestart ? OperationKind.RESTART : OperationKind.RECOVERY;
            return now.epoch() == before.epoch() ? atHome : OperationKind.FAILOVER;
        }
        if (after.isStopped() || QuorumEnd.announcedBy(after).isPresent()) {
            return OperationKind.SWITCHOVER;
        }
        if (owner.equals(now.next())) {
            return OperationKind.RESTART;
        }
        if (node.presence() == MembershipState.LEAVING || node.mode() == NodeMode.STANDBY) {
            return OperationKind.SWITCHOVER;
        }
        if (now.next() != null) {
            return node.health().sick() ? OperationKind.SWITCHOVER : OperationKind.SWITCHBACK;
        }
        return after.anyWanted(hierarchy) ? OperationKind.FAILOVER : OperationKind.REMOVE;
    }

    /** A recovery becomes a failover when the hierarchy leaves its node, but not when an operator stops or restarts it there. */
    private static Operation continued(Operation ongoing, boolean isWanted, Placement before, Placement now) {
        var home = ongoing.route().from();
        var stays = switch (now.phase()) {
            case PLACED ->
                now.epoch() == before.epoch()
                        || (before.phase() == Phase.RELEASING && Objects.equals(now.owner(), home));
            case RELEASING -> now.next() != null && now.next().equals(home);
            case OUT, UNPROTECTED -> false;
        };
        return ongoing.kind() == OperationKind.RECOVERY && isWanted && !stays
                ? ongoing.withKind(OperationKind.FAILOVER)
                : ongoing;
    }

    /** Whether an operation is over only because an operator has stopped what it waited for. A move counts as done if anything has arrived. */
    private static boolean hasEndedByStop(ClusterState after, Hierarchy hierarchy, Operation operation) {
        var stop = operation.stopRequest();
        if (operation.kind() == OperationKind.REMOVE || stop.isEmpty()) {
            return false;
        }
        var from = operation.route().from();
        var hasMoved = from != null && !from.equals(operation.route().to());
        var hasStartedSince = operation.steps().kept().stream()
                .anyMatch(each ->
                        each.index() > stop.get().index() && each.message().is(MessageId.SERVICE_IN_SERVICE));
        return !after.anyWanted(hierarchy) || !(hasMoved || hasStartedSince);
    }

    private static Operation endedAtHome(Operation operation) {
        var route = operation.route();
        return operation.kind() == OperationKind.FAILOVER
                        && route.from() != null
                        && route.from().equals(route.to())
                ? operation.withKind(OperationKind.RECOVERY)
                : operation;
    }

    /** The events that led to a failover, from the first failed check or the first suspicion. */
    private static List<ClusterEvent> causes(HistoryStep step, Hierarchy hierarchy, Placement before) {
        var all = new ArrayList<>(OutageTimes.signsOfOutage(step, before));
        hierarchy
                .members()
                .forEach(tag -> all.addAll(
                        step.failedChecks.getOrDefault(tag, Steps.NONE).kept()));
        all.sort(Comparator.comparingLong(ClusterEvent::index));
        return all;
    }

    /** The events about the owner before it was lost; empty if it is not lost. */
    static List<ClusterEvent> signs(HistoryStep step, Placement before) {
        var owner = before.owner();
        return owner == null || step.applied.after().isCurrent(owner, before.incarnation())
                ? List.of()
                : step.before.stepsOf(owner).kept();
    }

    /** The subjects whose events are steps of the operation: the service, its resources, and the nodes when the hierarchy moves. */
    private static Set<String> subjects(Hierarchy hierarchy, Placement before, Placement now) {
        var subjects = new TreeSet<>(Set.of(hierarchy.name().value()));
        hierarchy.members().forEach(tag -> subjects.add(tag.value()));
        if (before.phase() != now.phase()
                || before.epoch() != now.epoch()
                || (preparing(before).isEmpty() && preparing(now).isPresent())) {
            for (var node : new @Nullable NodeId[] {before.owner(), now.owner(), now.next()}) {
                if (node != null) {
                    subjects.add(node.value());
                }
            }
        }
        return subjects;
    }

    /**
     * What an operator asked for a hierarchy.
     *
     * @param on the node that it shall be on; null when the cluster chooses
     */
    private record ServiceRequest(
            OperationKind kind, Tag tag, @Nullable NodeId on) {
        /** The request that a command makes of this hierarchy; null if it makes none, or is about another hierarchy. */
        static @Nullable ServiceRequest of(Command command, Hierarchy hierarchy) {
            var request = of(command);
            return request != null && hierarchy.isMeantBy(request.tag.value()) ? request : null;
        }

        private static @Nullable ServiceRequest of(Command command) {
            if (command instanceof Command.Restore restore) {
                return new ServiceRequest(OperationKind.RESTORE, restore.tag(), restore.on());
            } else if (command instanceof Command.Remove remove) {
                return new ServiceRequest(OperationKind.REMOVE, remove.tag(), null);
            } else if (command instanceof Command.Restart restart) {
                return new ServiceRequest(OperationKind.RESTART, restart.tag(), null);
            } else if (command instanceof Command.Switchover switchover) {
                return new ServiceRequest(OperationKind.SWITCHOVER, switchover.tag(), switchover.to());
            }
            return null;
        }

        /** What the operation is named after. Only a move is always about all of the service. */
        Tag subject(Hierarchy hierarchy) {
            return kind == OperationKind.SWITCHOVER ? hierarchy.name() : tag;
        }

        /** A switchover to the owner only cancels the one that is being prepared. */
        boolean callsOff(ClusterState before) {
            var placement = before.placementOf(tag);
            return kind == OperationKind.SWITCHOVER
                    && placement.preparing().isPresent()
                    && Objects.equals(on, placement.owner());
        }

        /**
         * Whether it moves the hierarchy, or changes what is wanted. The restore of what has failed on every node does neither.
         */
        boolean isNew(ClusterState before) {
            Set<Tag> named =
                    before.isServiceName(tag) ? Hierarchies.of(before, tag).members() : Set.of(tag);
            return kind.isPlanned()
                    || named.stream().anyMatch(each -> isWanted(before, each) == (kind == OperationKind.REMOVE));
        }
    }
}

package io.genericark.core.rules.scheduler;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlannedMove.Kind;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.FailoverQuestions;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.candidates.Patience;
import io.genericark.core.rules.candidates.PlacementRetries;
import io.genericark.core.rules.data.Elections;
import io.genericark.core.rules.fencing.FailedStops;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.rules.releases.LastOwners;
import io.genericark.core.rules.releases.PendingReleases;
import io.genericark.core.rules.releases.UnreleasedResources;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.PausedParts;
import io.genericark.core.state.QuorumEnd;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which node owns each hierarchy. Runs after every command, and is level-triggered: it acts on the current state,
 * not on the last event.
 *
 * <pre>
 * phase      owner      condition                                     then
 * OUT        -          something wanted, a candidate there           PLACED, epoch + 1
 * OUT        -          something wanted, a candidate has given way   PLACED there again ({@link Patience})
 * OUT        -          something wanted, failed on every candidate   waits for TryAgain ({@link PlacementRetries})
 * PLACED     is gone    its incarnation is lost, left or replaced     OUT, and on as above
 * PLACED     current    nothing wanted, or the owner is leaving       RELEASING
 * PLACED     current    it is drained, and another node can take it   RELEASING ({@link Drains})
 * PLACED     current    the cluster is stopped                        RELEASING, and then no node is a candidate
 * PLACED     current    the stop of a node ends the quorum            the same ({@link QuorumEnd})
 * PLACED     current    its neighbours have changed                   RELEASING ({@link ColocationConstraints})
 * PLACED     current    a part has failed, another node has turned up RELEASING ({@link PartialServices})
 * PLACED     current    it is sick, and a healthy node can take it    RELEASING towards that one ({@link Handovers})
 * PLACED     current    a better node has returned                    RELEASING towards it ({@link AutomaticSwitchback})
 * UNPROTECTED           until its node is back                        stays ({@code UnprotectedServices})
 * RELEASING  is gone    nothing of it runs any more                   OUT, and on as above
 * RELEASING  current    waits for Released
 * </pre>
 *
 * A hierarchy in service is released for a drain, a stop, a handover or a switchback only after the step of {@link PlannedMoves}.
 * What is in {@link Maintenance} stays with its owner: OUT waits for that node, and PLACED is not moved. {@link FailoverLimits} may keep
 * a hierarchy from some of the candidates. A hierarchy with a replicated resource is placed after its {@link Elections}.
 *
 * <p>A hierarchy has at most one owner. It gets a new one only from OUT, which it reaches when its owner has reported the release, or when
 * the log says that the owner's incarnation is over. Every placement takes a new epoch, by which kits and reports tell the owner from its
 * predecessors. A shortcut from one owner to the next would run the service on two nodes.
 */
public final class PlacementScheduler {

    private PlacementScheduler() {}

    public static void settle(ClusterTransaction tx) {
        if (tx.scope.isAll()) { // otherwise no node has changed
            AutomaticSwitchback.forgetReturned(tx);
        }
        for (var hierarchy : ColocationConstraints.inOrder(tx.state(), tx.scope)) {
            freeFromGoneOwner(tx, hierarchy);
            PartialServices.settle(tx, hierarchy);
            releaseWhereDue(tx, hierarchy);
            placeWhereWanted(tx, hierarchy);
        }
        FailoverLimits.settle(tx);
    }

    private static void freeFromGoneOwner(ClusterTransaction tx, Hierarchy hierarchy) {
        var placement = tx.placement(hierarchy);
        var owner = placement.owner();
        if (owner == null || isCurrent(tx, owner, placement.incarnation()) || staysUnprotected(tx, placement)) {
            return;
        }
        var node = tx.nodes.get(owner);
        var why = whyGone(owner, node, placement.incarnation());
        LastOwners.ended(tx, hierarchy, owner, LastOwner.Ending.FAILED);
        UnreleasedResources.keep(tx, hierarchy, owner, placement);
        var out = PendingReleases.await(tx, hierarchy, placement, placement.out(why, tx.atMillis));
        var target = placement.next();
        var waits = target == null
                && placement.phase() == Phase.PLACED
                && hierarchy.isAnyWanted(tx.resources)
                && Maintenance.includes(tx, hierarchy, owner);
        var onlyFailedLeft = Candidates.best(tx, hierarchy, out).isEmpty()
                && (FailoverLimits.of(tx.state(), hierarchy) == Failover.AUTOMATIC
                        || Candidates.best(tx, hierarchy, out.withFailedOn(new TreeMap<>()))
                                .isPresent());
        tx.placement(
                hierarchy,
                onlyFailedLeft && !out.failedOn().isEmpty()
                        ? out.withFailedOn(new TreeMap<>())
                                .withCause(Message.of("{}; retrying the nodes where it failed before", why))
                        : out);
        if (target != null) {
            var both = Message.of("{}; before that, {}", why, placement.cause());
            tx.placement(hierarchy, p -> p.preferring(target, both));
        } else if (waits) {
            tx.placement(hierarchy, p -> p.preferring(owner, Maintenance.waiting(why, hierarchy, owner)));
        }
        Fences.await(tx, hierarchy, owner, placement.incarnation());
    }

    private static Message whyGone(NodeId owner, @Nullable ClusterNode node, long incarnation) {
        if (node == null) {
            return Message.of("{} is gone", owner);
        }
        if (node.incarnation() != incarnation) {
            return Message.of(MessageId.OWNER_RESTARTED, owner);
        }
        return node.presence() == MembershipState.LOST
                ? Message.of(MessageId.NODE_IS_LOST, owner)
                : Message.of("{} is left", owner);
    }

    private static boolean isCurrent(ClusterTransaction tx, NodeId owner, long incarnation) {
        var node = tx.nodes.get(owner);
        return node != null
                && node.presence().mayAct()
                && (node.incarnation() == incarnation || !tx.keeps(Safeguard.OWNER_BY_INCARNATION));
    }

    private static void releaseWhereDue(ClusterTransaction tx, Hierarchy hierarchy) {
        var placement = tx.placement(hierarchy);
        if (placement.phase() != Phase.PLACED) {
            return;
        }
        var owner = tx.node(Objects.requireNonNull(placement.owner()));
        var quorumEnder = QuorumEnd.announcedBy(tx.state());
        if (!hierarchy.isAnyWanted(tx.resources)) {
            release(tx, hierarchy, null, Message.of("a stop was requested"));
        } else if (tx.reconfiguration.stopped()) {
            var returns = tx.has(Feature.START_ON_LAST_OWNER) && tx.keeps(Safeguard.STOP_REMEMBERS_OWNER);
            if (!returns) {
                FailoverLimits.requested(tx, hierarchy);
            }
            var keeper = returns || Maintenance.includes(tx, hierarchy, owner.id()) ? owner.id() : null;
            release(tx, hierarchy, keeper, Message.of("the cluster was stopped"));
        } else if (quorumEnder.isPresent()) {
            release(tx, hierarchy, owner.id(), Message.of("the quorum ends with the stop of {}", quorumEnder.get()));
        } else if (!PartialServices.maybeRestartWhole(tx, hierarchy, owner.id())
                && !PlannedMoves.maybeAdvanceRequest(tx, hierarchy)
                && !maybeMove(tx, hierarchy, owner)) {
            PlannedMoves.forget(tx, hierarchy);
        }
    }

    /**
     * Acts on the most urgent reason to move the hierarchy, so the order of the calls is their priority. Like each of them, it returns true
     * if its reason holds, also while the move is being prepared or pauses after a refusal.
     */
    private static boolean maybeMove(ClusterTransaction tx, Hierarchy hierarchy, ClusterNode owner) {
        if (owner.presence() == MembershipState.LEAVING) {
            stopWith(tx, hierarchy, owner.id());
            return true;
        }
        if (owner.mode() == NodeMode.STANDBY) {
            return !Drains.waitsForMaintenance(tx, hierarchy, owner) && maybeDrain(tx, hierarchy, owner);
        }
        return !Maintenance.includes(tx, hierarchy, owner.id())
                && (PartialServices.maybeLeave(tx, hierarchy, owner.id())
                        || maybeMakeWay(tx, hierarchy, owner.id())
                        || maybeLeaveBeforeFencing(tx, hierarchy, owner.id())
                        || maybeHandOver(tx, hierarchy, owner)
                        || maybeSwitchBack(tx, hierarchy, owner.id()));
    }

    private static boolean maybeDrain(ClusterTransaction tx, Hierarchy hierarchy, ClusterNode owner) {
        FailoverLimits.requested(tx, hierarchy);
        var why = Message.of("{} is drained", owner.id());
        if (!Drains.isSafe(tx, owner)) {
            vacate(tx, hierarchy, owner.id(), Kind.STANDBY, why);
            return true;
        }
        var target = Drains.target(tx, hierarchy, Kind.STANDBY);
        if (target.isEmpty()) {
            return (!Maintenance.includes(tx, hierarchy, owner.id()) && maybeMakeWay(tx, hierarchy, owner.id()))
                    || PlannedMoves.isRefusedWhileDown(tx, hierarchy)
                    || PlannedMoves.maybeSuspend(tx, hierarchy, Kind.STANDBY);
        }
        releaseWhenConfirmed(tx, hierarchy, Kind.STANDBY, target.get(), why);
        return true;
    }

    /**
     * Prepares the move, and releases the hierarchy once that is confirmed. Unless a better node was passed over, the release names no
     * target: what is released together may have to be spread over several.
     */
    private static void releaseWhenConfirmed(
            ClusterTransaction tx, Hierarchy hierarchy, Kind kind, NodeId to, Message why) {
        if (PlannedMoves.isConfirmed(tx, hierarchy, kind, to)) {
            var isBest = Candidates.best(tx, hierarchy, tx.placement(hierarchy)).equals(Optional.of(to));
            release(tx, hierarchy, isBest ? null : to, why);
        } else {
            PlannedMoves.prepare(tx, hierarchy, kind, to, why);
        }
    }

    /** Takes the hierarchy off its owner, even if no other node can take it. */
    private static void vacate(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner, Kind kind, Message why) {
        if (!PlannedMoves.applies(tx, hierarchy)) {
            release(tx, hierarchy, null, why);
            return;
        }
        var target = Candidates.best(tx, hierarchy, tx.placement(hierarchy), PlannedMoves.skipped(tx, hierarchy, kind));
        if (target.isPresent()) {
            releaseWhenConfirmed(tx, hierarchy, kind, target.get(), why);
        } else if (ColocationConstraints.followsOnNode(tx.state(), hierarchy, owner)) {
            PlannedMoves.forget(tx, hierarchy);
        } else if (kind == Kind.STOP || !PlannedMoves.maybeSuspend(tx, hierarchy, kind)) {
            release(tx, hierarchy, null, why);
        }
    }

    private static boolean maybeLeaveBeforeFencing(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner) {
        if (!FailedStops.isPending(tx.state(), owner)) {
            return false;
        }
        var target = Drains.target(tx, hierarchy, Kind.HANDOVER);
        target.ifPresent(to ->
                releaseWhenConfirmed(tx, hierarchy, Kind.HANDOVER, to, Message.of("{} is to be shut down", owner)));
        return target.isPresent() || PlannedMoves.maybeSuspend(tx, hierarchy, Kind.HANDOVER);
    }

    private static boolean maybeHandOver(ClusterTransaction tx, Hierarchy hierarchy, ClusterNode owner) {
        var targets = Handovers.targets(tx, hierarchy, owner);
        var skipped = PlannedMoves.skipped(tx, hierarchy, Kind.HANDOVER);
        var to = targets.stream()
                .filter(node -> !skipped.contains(node))
                .findFirst()
                .orElse(null);
        if (to == null) {
            return !targets.isEmpty() && PlannedMoves.maybeSuspend(tx, hierarchy, Kind.HANDOVER);
        }
        var why = Message.of(
                "handover to {}, because {}", to, owner.health().verdict().about(owner.id()));
        if (PlannedMoves.isConfirmed(tx, hierarchy, Kind.HANDOVER, to)) {
            Handovers.begin(tx, hierarchy, owner, to);
            release(tx, hierarchy, to, why);
        } else {
            PlannedMoves.prepare(tx, hierarchy, Kind.HANDOVER, to, why);
        }
        return true;
    }

    private static boolean maybeSwitchBack(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner) {
        if (!AutomaticSwitchback.isEnabled(tx, hierarchy) || PlannedMoves.wouldBeUnprepared(tx, hierarchy)) {
            return false;
        }
        var skipped = PlannedMoves.skipped(tx, hierarchy, Kind.SWITCHBACK);
        var to = DelayedSwitchback.countDown(tx, hierarchy, owner, skipped).orElse(null);
        if (to == null) {
            return AutomaticSwitchback.target(tx, hierarchy, owner, Set.of())
                            .filter(skipped::contains)
                            .isPresent()
                    && PlannedMoves.maybeSuspend(tx, hierarchy, Kind.SWITCHBACK);
        }
        var why = Message.of("switchback to {}, which has the better priority", to);
        if (PlannedMoves.isConfirmed(tx, hierarchy, Kind.SWITCHBACK, to)) {
            release(tx, hierarchy, to, why);
        } else {
            PlannedMoves.prepare(tx, hierarchy, Kind.SWITCHBACK, to, why);
        }
        return true;
    }

    private static boolean maybeMakeWay(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner) {
        if (tx.policies.rules().colocations().isEmpty()) {
            return false;
        }
        var why = ColocationConstraints.reasonToLeave(tx.state(), hierarchy, owner);
        why.ifPresent(reason -> {
            if (!tx.has(Feature.DISPLACEMENT_OBEYS_POLICY)) {
                FailoverLimits.requested(tx, hierarchy);
            }
            release(tx, hierarchy, null, reason);
        });
        return why.isPresent();
    }

    private static void stopWith(ClusterTransaction tx, Hierarchy hierarchy, NodeId owner) {
        var why = Message.of(MessageId.NODE_STOPPING, owner);
        if (Maintenance.includes(tx, hierarchy, owner)) {
            release(tx, hierarchy, owner, Maintenance.waiting(why, hierarchy, owner));
        } else {
            if (isBeingRemoved(tx, owner)) {
                FailoverLimits.requested(tx, hierarchy);
            }
            vacate(tx, hierarchy, owner, Kind.STOP, why);
        }
    }

    static void release(ClusterTransaction tx, Hierarchy hierarchy, @Nullable NodeId target, Message why) {
        if (target != null
                && target.equals(tx.placement(hierarchy).owner())
                && !PausedParts.failed(tx.state(), hierarchy).isEmpty()) {
            tx.placement(hierarchy, p -> p.cleared(target)); // or else it could not return there
        }
        tx.placement(hierarchy, p -> p.releasing(target, why, tx.atMillis));
        if (!tx.keeps(Safeguard.RELEASE_BEFORE_MOVE)) {
            tx.placement(hierarchy, p -> p.out(why, tx.atMillis));
        }
        if (!tx.has(Feature.QUIET_RELEASE) || !wasStopped(tx.before, hierarchy)) {
            tx.info(hierarchy.name(), MessageId.SERVICE_BEING_STOPPED, hierarchy.name(), why);
        }
    }

    /** Whether the hierarchy was stopped already, like a stopped resource that is split off a running one. Its owner still confirms the release. */
    private static boolean wasStopped(ClusterState before, Hierarchy hierarchy) {
        return !before.anyWanted(hierarchy)
                && hierarchy.members().stream().allMatch(tag -> {
                    var owner = before.placementOf(tag).owner();
                    return owner != null && before.statusOf(tag, owner).state() == ResourceState.OSU;
                });
    }

    private static void placeWhereWanted(ClusterTransaction tx, Hierarchy hierarchy) {
        if (tx.placement(hierarchy).phase() != Phase.OUT) {
            return;
        }
        Patience.nextRound(tx, hierarchy);
        var placement = tx.placement(hierarchy);
        Elections.advance(tx, hierarchy);
        if (!hierarchy.isAnyWanted(tx.resources) || Elections.isAwaited(tx, hierarchy)) {
            return;
        }
        var state = tx.state();
        var asked = placement.next();
        var target = asked != null
                        && Maintenance.inability(state, hierarchy, asked) == null
                        && !placement.failedOn().containsKey(asked)
                ? asked
                : Candidates.best(tx, hierarchy, placement)
                        .or(() -> Drains.formerOwner(tx, hierarchy))
                        .orElse(null);
        if (target == null) {
            if (FailoverQuestions.maybeApproveByDefault(tx, hierarchy)) {
                placeWhereWanted(tx, hierarchy);
            } else {
                announceOutage(tx, hierarchy, placement);
            }
            return;
        }
        tx.epoch++;
        var why = tx.node(target).mode() == NodeMode.STANDBY
                ? Message.of("no other node can take it any more")
                : target.equals(asked)
                        ? placement.cause()
                        : reason(tx, hierarchy, notAsked(state, hierarchy, placement), target);
        Elections.promote(tx, hierarchy, target);
        tx.placement(hierarchy, placement.placed(target, tx.node(target).incarnation(), tx.epoch, why, tx.atMillis));
        UnreleasedResources.moveToPlacement(tx, hierarchy, target);
        tx.info(hierarchy.name(), MessageId.SERVICE_MOVED, hierarchy.name(), target, tx.epoch, why);
        if (!target.equals(asked)) {
            tx.placement(hierarchy, p -> p.withDeclined(new TreeMap<>()));
            warnOfKits(tx, hierarchy, target);
        }
        placement
                .release()
                .awaited()
                .forEach((owner, release) -> tx.info(
                        hierarchy.name(),
                        MessageId.AWAITING_LONG_RELEASE,
                        target,
                        release.millis(),
                        release.tag(),
                        owner));
    }

    private static void warnOfKits(ClusterTransaction tx, Hierarchy hierarchy, NodeId target) {
        var kits = KitCompatibility.of(tx.state(), hierarchy, target);
        if (kits.fit() == KitCompatibility.Fit.DIFFERS || kits.isObstacle()) {
            tx.warning(hierarchy.name(), MessageId.MOVED_DESPITE_KITS, hierarchy.name(), target, kits.problem());
        }
    }

    /** The placement, with the reason why the requested node does not get the hierarchy. */
    private static Placement notAsked(ClusterState state, Hierarchy hierarchy, Placement placement) {
        var asked = placement.next();
        if (asked == null) {
            return placement;
        }
        var obstacle = Candidates.inability(state, hierarchy, asked);
        return placement.withCause(
                obstacle == null
                        ? Message.of("{}, but it failed on {}", placement.cause(), asked)
                        : Message.of("{}, but {} cannot take it: {}", placement.cause(), asked, obstacle));
    }

    private static Message reason(ClusterTransaction tx, Hierarchy hierarchy, Placement placement, NodeId target) {
        var priority = Candidates.priority(tx.state(), hierarchy, target);
        var suspectedSkipped = Candidates.passedOver(tx.state(), hierarchy, placement, target);
        var reasons = new ArrayList<Message>();
        if (placement.epoch() == 0) {
            reasons.add(Message.of(
                    suspectedSkipped
                            ? "best priority ({}) of the nodes that can take it and are not suspected"
                            : "best priority ({}) of the nodes that can take it",
                    priority));
        } else {
            reasons.add(placement.cause());
            reasons.add(Message.of(
                    suspectedSkipped
                            ? "{} has the best priority ({}) of the nodes that can take it and are not suspected"
                            : "{} has the best priority ({}) of the nodes that can take it",
                    target,
                    priority));
        }
        Candidates.passedOverForKits(tx.state(), hierarchy, placement, target)
                .forEach((node, why) -> reasons.add(Message.of("{} was skipped: {}", node, why)));
        Candidates.passedOverForCopies(tx.state(), hierarchy, placement, target)
                .forEach((node, tag) ->
                        reasons.add(Message.of("{} was skipped: {} runs there outside of the cluster", node, tag)));
        Candidates.passedOverForHealth(tx.state(), hierarchy, placement, target)
                .forEach((node, why) -> reasons.add(Message.of("{} was skipped: {}", node, why)));
        Candidates.passedOverForNeighbours(tx.state(), hierarchy, placement, target)
                .forEach((node, other) -> reasons.add(
                        Message.of("{} was skipped: {} is on it, which {} avoids", node, other, hierarchy.name())));
        return Message.joined(reasons);
    }

    private static void announceOutage(ClusterTransaction tx, Hierarchy hierarchy, Placement placement) {
        var before = tx.before.placements().getOrDefault(hierarchy.key(), Placement.NONE);
        var newlyOut = before.phase() != Phase.OUT || !tx.before.anyWanted(hierarchy);
        var onRequest = FailoverLimits.onRequest(tx.state(), hierarchy);
        var isNewOnRequest = onRequest.isPresent() && !onRequest.equals(FailoverLimits.onRequest(tx.before, hierarchy));
        if (!newlyOut && !isNewOnRequest && !tx.asked.contains(hierarchy.key())) {
            return;
        }
        var name = hierarchy.name();
        if (tx.reconfiguration.stopped()) {
            tx.warning(
                    name,
                    MessageId.OUTAGE_WITH_ADVICE,
                    name,
                    Message.of(MessageId.CLUSTER_IS_STOPPED),
                    Message.of("ark cluster start"));
            return;
        }
        var obstacles = obstacles(tx.state(), hierarchy, placement);
        if (onRequest.isPresent()) {
            FailoverLimits.announceWait(tx, hierarchy, obstacles, onRequest.get());
            return;
        }
        var remedy = Maintenance.next(tx.state(), hierarchy);
        if (remedy.isPresent()) {
            tx.error(
                    name,
                    MessageId.OUTAGE_WITH_ADVICE,
                    name,
                    obstacles,
                    remedy.get().text());
        } else if (placement.failedOn().isEmpty()) {
            tx.error(name, MessageId.OUTAGE_WITH_REASON, name, obstacles, name);
        } else if (PlacementRetries.first(tx.state(), hierarchy).isEmpty()) {
            tx.error(name, MessageId.OUTAGE_AFTER_FAILURES, name, obstacles, name, name);
        } else {
            tx.error(name, MessageId.OUTAGE_WITH_RETRY, name, obstacles, placement.pauseMillis() / 1_000, name, name);
        }
    }

    private static Message obstacles(ClusterState state, Hierarchy hierarchy, Placement placement) {
        return Message.joined(state.nodes().keySet().stream()
                .map(n -> {
                    var obstacle = Candidates.obstacle(state, hierarchy, n);
                    return Message.of(
                            "{}: {}",
                            n,
                            obstacle == null ? placement.failedOn().getOrDefault(n, Message.of("")) : obstacle);
                })
                .toList());
    }

    /** True when an operator wants this node to leave the cluster for good. */
    private static boolean isBeingRemoved(ClusterTransaction tx, NodeId node) {
        var change = tx.reconfiguration.nodes();
        return change != null && node.equals(change.removing());
    }

    private static boolean staysUnprotected(ClusterTransaction tx, Placement placement) {
        return placement.phase() == Phase.UNPROTECTED && tx.keeps(Safeguard.UNPROTECTED_RUNS_NOWHERE_ELSE);
    }
}

package io.genericark.core.node.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.node.Activity;
import io.genericark.core.node.Divergence;
import io.genericark.core.node.Effect;
import io.genericark.core.node.Lease;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.SignsOfLife;
import io.genericark.core.node.SoleVoter;
import io.genericark.core.node.lease.ClockJumps;
import io.genericark.core.node.lease.FailedStopEviction;
import io.genericark.core.node.lease.FailureDetector;
import io.genericark.core.node.lease.StoreLease;
import io.genericark.core.node.resources.Adoption;
import io.genericark.core.node.resources.UnprotectedStop;
import io.genericark.core.rules.data.Elections;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.rules.releases.UnreleasedResources;
import io.genericark.core.rules.services.UnprotectedServices;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.QuorumEnd;
import java.util.ArrayList;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node joins, begins to act, releases everything, and leaves; {@link Activity} has the transitions. It also renews the
 * lease from the heartbeat rounds that a majority has acknowledged.
 *
 * <p>The node acts only while its incarnation is current and its lease runs, and that is checked before each event. It joins only after its
 * release has ended, and names what it could not release. The other nodes take a join as proof that nothing else of an earlier incarnation
 * runs, so an early one could start a service twice.
 */
final class NodeLifecycle {
    private NodeLifecycle() {}

    /** Releases everything if the lease or the incarnation is over. It runs before anything else, whatever the event. */
    static void loseWhereDue(NodeStep step) {
        if (step.activity != Activity.HOLDING) {
            return;
        }
        if (step.lease.isFrozen() && !ClockJumps.isAsking(step)) {
            step.releaseAll(
                    Severity.WARNING,
                    "the wall clock jumped past the end of the lease, and no majority of the voters answered");
        } else if (!step.lease.runs(step.now) && !step.lease.isFrozen() && step.keeps(Safeguard.RELEASE_AT_LEASE_END)) {
            step.releaseAll(
                    Severity.WARNING, "the lease ran out: no majority of the voters acknowledged a heartbeat in time");
        } else if (!step.isCurrent()) {
            notCurrent(step);
        }
    }

    private static void notCurrent(NodeStep step) {
        var node = step.cluster.nodes().get(step.self);
        if (node != null && node.presence() == MembershipState.LEFT) {
            step.releaseAll(Severity.INFO, Message.of(MessageId.NODE_LEFT, step.self));
        } else {
            step.releaseAll(Severity.WARNING, "the cluster has declared this incarnation of " + step.self + " lost");
        }
    }

    static void pass(NodeStep step) {
        loseWhereDue(step);
        UnprotectedStop.pass(step);
        Adoption.pass(step);
        forgetConfirmed(step);
        repeatRelease(step);
        membership(step);
    }

    private static void repeatRelease(NodeStep step) {
        if (step.activity == Activity.LETTING_GO && step.isReleaseOverdue()) {
            step.note(Severity.WARNING, MessageId.STILL_RELEASING_ALL, Message.unstructured(step.activityReason));
            step.askToRelease();
        }
    }

    /** Discards the release steps of a resource that an operator has stopped by hand, which need not succeed any more. */
    private static void forgetConfirmed(NodeStep step) {
        var node = step.cluster.nodes().get(step.self);
        if (step.activity != Activity.LETTING_GO || node == null) {
            return;
        }
        for (var tag : step.left.keySet()) {
            var leftover = node.leftovers().get(tag);
            if (leftover != null && !leftover.mayRun() && step.maybeBeginAttempt("forget the release of " + tag)) {
                step.emit(new Effect.ForgetRelease(tag));
            }
        }
    }

    /**
     * Joins, takes a new incarnation, or stops, whichever is due. A node that could not release something joins as well: its vote counts,
     * and the others learn what may still run here.
     */
    private static void membership(NodeStep step) {
        var node = step.cluster.nodes().get(step.self);
        if (step.activity == Activity.LETTING_GO && step.left.isEmpty() && step.keeps(Safeguard.JOIN_AFTER_RELEASE)) {
            return;
        }
        if (step.activity == Activity.UNPROTECTED && step.wish == NodeView.Wish.RUN && !Adoption.isPending(step)) {
            return; // the log does not show yet what runs here
        }
        if (step.wish == NodeView.Wish.STOP) {
            trackTimeAlone(step);
        }
        if (step.wish == NodeView.Wish.STOP && (isKnownWhatIsLeft(step, node) || isAlone(step))) {
            stop(step, node);
        } else if (node == null) {
            return; // not a member: nothing to join
        } else if (node.incarnation() < step.incarnation) {
            join(step);
        } else if (!step.isCurrent() || !isKnownWhatIsLeft(step, node)) {
            takeIncarnation(step, node.incarnation() + 1);
        }
    }

    /** True when the cluster knows what this node could not release, even if that is nothing. */
    private static boolean isKnownWhatIsLeft(NodeStep step, @Nullable ClusterNode node) {
        return node == null || UnreleasedResources.reportedBy(node).keySet().equals(step.left.keySet());
    }

    /**
     * Joins once a majority answers. A node that joins while its heartbeats are unanswered gets no lease and is lost again. A hierarchy
     * that moved to it from another node would then be out of service.
     */
    private static void join(NodeStep step) {
        if (Fences.isBeingShutDown(step.cluster, step.self) || FailedStopEviction.isEvicted(step)) {
            return;
        }
        if (FailureDetector.isAnsweredByMajority(step) || !step.keeps(Safeguard.JOIN_WHEN_ANSWERED)) {
            step.ask(
                    new Command.Join(step.self, step.incarnation, step.left),
                    new Command.Join(step.self, step.incarnation, step.left, SignsOfLife.silence(step, step.self)));
        }
    }

    private static void takeIncarnation(NodeStep step, long atLeast) {
        var key = "incarnation " + atLeast;
        if (step.maybeRemember(key)) {
            step.emit(new Effect.TakeIncarnation(atLeast));
        }
    }

    private static void stop(NodeStep step, @Nullable ClusterNode node) {
        if (node == null || !step.isCurrent()) {
            step.emit(new Effect.Stop());
        } else if (isAlone(step)) {
            step.note(
                    Severity.WARNING,
                    MessageId.STOPPING_WITHOUT_QUORUM,
                    step.self,
                    Message.of(
                            step.activity == Activity.UNPROTECTED
                                    ? "Its services keep running"
                                    : "Nothing runs here any more"));
            step.emit(new Effect.Stop());
        } else if (UnprotectedStop.isPending(step)) {
            UnprotectedStop.ask(step);
        } else if (node.presence() == MembershipState.JOINED) {
            if (!Adoption.isUnderWay(step)) { // afterwards its services move like all others
                step.ask(new Command.BeginLeave(step.self, step.incarnation));
            }
        } else if (Adoption.isPending(step) && step.activity != Activity.UNPROTECTED) {
            if (!step.lease.isFrozen() || !step.keeps(Safeguard.FROZEN_IS_NOT_RELEASED)) {
                UnprotectedStop.proposeReleased(step, UnprotectedServices.on(step.cluster, step.self));
            }
        } else if (!UnprotectedStop.removed(step).isEmpty()) {
            UnprotectedStop.proposeReleased(step, UnprotectedStop.removed(step));
        } else if (step.activity == Activity.UNPROTECTED && step.ownsAnyHierarchy()) {
            UnprotectedStop.releaseNeverStarted(step);
        } else if (!step.ownsAnyHierarchy()
                && !Elections.isAnswerDue(step.cluster, node)
                && !QuorumEnd.holdsBack(step.cluster, step.self)) {
            StoreLease.beginHandOver(step);
            if (StoreLease.mayLeave(step)) {
                step.ask(new Command.Leave(step.self, step.incarnation));
            }
        } else if (step.ownsAnyHierarchy() && QuorumEnd.isToBeAnnounced(step.cluster, node)) {
            // This node will stop despite its blocked service, so the others have to know.
            step.ask(new Command.Leave(step.self, step.incarnation));
        }
    }

    /** Records since when a node that should stop has had no lease, and has released everything or left it running. */
    private static void trackTimeAlone(NodeStep step) {
        var rests = step.activity == Activity.EMPTY_HANDED
                || (step.activity == Activity.UNPROTECTED && !step.lease.runs(step.now));
        step.aloneSinceNanos = rests ? OptionalLong.of(step.aloneSinceNanos.orElse(step.now)) : OptionalLong.empty();
    }

    /** True when this node has been without a lease for longer than a majority needs to notice that. */
    private static boolean isAlone(NodeStep step) {
        return step.aloneSinceNanos.isPresent()
                && step.now - step.aloneSinceNanos.getAsLong() >= 2 * step.timing.promiseNanos();
    }

    /** A round that a majority has acknowledged extends the lease, counted from when the round was sent. */
    static void renewLease(NodeStep step) {
        var majority = step.cluster.majority();
        var until = step.lease.untilNanos();
        for (var round : step.lease.open()) {
            if (round.acks().size() >= majority) {
                var from = step.keeps(Safeguard.LEASE_FROM_SEND) ? round.sentNanos() : step.now;
                until = Math.max(until, from + step.leaseNanos);
                StoreLease.acknowledged(step, round);
            }
        }
        until = Math.max(until, StoreLease.untilNanos(step));
        var end = until;
        var open = new ArrayList<>(step.lease.open());
        open.removeIf(r -> r.acks().size() >= majority || r.sentNanos() + step.leaseNanos <= step.now);
        var longer = end > step.lease.untilNanos();
        step.lease = step.lease.withOpen(open).withUntilNanos(end);
        ClockJumps.thawWhenLeased(step);
        beginActing(step);
        if ((longer || SoleVoter.hasChanged(step)) && step.activity == Activity.HOLDING && !step.lease.isFrozen()) {
            step.extendLease();
        }
    }

    private static void beginActing(NodeStep step) {
        var ready = step.activity == Activity.EMPTY_HANDED
                || Adoption.isReady(step)
                || (step.activity == Activity.LETTING_GO && !step.keeps(Safeguard.ACT_AFTER_RELEASE));
        var node = step.cluster.nodes().get(step.self);
        if (ready
                && step.isCurrent()
                && step.lease.runs(step.now)
                && isKnownWhatIsLeft(step, node)
                && !Divergence.holdsBack(step)) {
            step.activity = Activity.HOLDING;
            step.activityReason = "";
            step.unprotected = step.unprotected.since(Lease.NONE);
            step.note(Severity.INFO, MessageId.LEASE_HELD, step.self);
            step.extendLease();
        }
    }
}

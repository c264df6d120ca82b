package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlannedMove.Kind;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.candidates.PlacementRetries;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.rules.scheduler.AutomaticSwitchback;
import io.genericark.core.rules.scheduler.BlockedReleases;
import io.genericark.core.rules.scheduler.Handovers;
import io.genericark.core.rules.scheduler.PartialServices;
import io.genericark.core.rules.scheduler.PlannedMoves;
import io.genericark.core.rules.services.StopRequests;
import io.genericark.core.rules.services.UnprotectedServices;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;

/**
 * Applies an operator's requests to start, stop, restart or move a service, and to clear its failures. They record what is wanted, or begin
 * a release; the scheduler and the owner do the rest.
 */
final class ServiceCommands {
    private ServiceCommands() {}

    static void restore(ClusterTransaction tx, Command.Restore c) {
        var hierarchy = Preconditions.knownService(tx, c.tag());
        var placement = tx.placement(hierarchy);
        if (c.on() != null) {
            UnprotectedServices.requireProtected(tx, hierarchy, c.tag());
            if (!c.on().equals(placement.owner()) || !BlockedReleases.canBeCalledOff(tx.state(), hierarchy)) {
                requireCandidate(tx, hierarchy, c.on(), c.overlook());
            }
            if (placement.phase() == Phase.PLACED && !c.on().equals(placement.owner())) {
                throw RejectedException.because(
                        "{} is on {}; to move it: ark switchover {} --to {}",
                        c.tag(),
                        placement.owner(),
                        c.tag(),
                        c.on());
            }
        }
        for (var tag : Hierarchies.withDescendants(tx.state(), c.tag())) {
            tx.resource(Preconditions.knownResource(tx, tag).withGoal(DesiredState.IN_SERVICE));
        }
        tx.asked.addAll(hierarchy.members());
        FailoverLimits.requested(tx, hierarchy);
        var undecided = placement.phase() == Phase.OUT ? placement.preferring(null, placement.cause()) : placement;
        // If its failures were forgotten, the next one of a part would move a service that runs.
        var runsInPart = !PausedParts.failed(tx.state(), hierarchy).isEmpty();
        var fresh = runsInPart ? undecided : askedAgain(undecided, Message.of(MessageId.RESTORE_REQUESTED, c.tag()));
        if (c.on() == null) {
            tx.placement(hierarchy, fresh);
            tx.info(c.tag(), MessageId.RESTORE_REQUESTED, c.tag());
        } else {
            tx.placement(hierarchy, fresh.preferring(c.on(), Message.of("restore on {} requested", c.on())));
            AutomaticSwitchback.chosen(tx, hierarchy, c.on());
            if (placement.phase() != Phase.PLACED) {
                Handovers.chosen(tx, hierarchy, c.on());
            }
            tx.info(c.tag(), MessageId.RESTORE_REQUESTED_ON_NODE, c.tag(), c.on());
        }
        var started = Hierarchies.withDescendants(tx.state(), c.tag());
        PlacementRetries.retryParts(tx, hierarchy, started);
        PartialServices.callOffBlockedRestarts(tx, hierarchy, started);
        ReleaseConfirmations.asked(tx, hierarchy);
        if (c.on() == null || c.on().equals(placement.owner())) {
            BlockedReleases.maybeCallOff(tx, hierarchy);
        }
    }

    static void remove(ClusterTransaction tx, Command.Remove c) {
        var hierarchy = Preconditions.knownService(tx, c.tag());
        var stopped = Hierarchies.withAncestors(tx.state(), c.tag());
        StopRequests.record(tx, stopped, c.reason());
        for (var tag : stopped) {
            tx.resource(Preconditions.knownResource(tx, tag).withGoal(DesiredState.OUT_OF_SERVICE));
        }
        ReleaseConfirmations.asked(tx, hierarchy);
        var untilBack = UnprotectedServices.untilBack(tx.placement(hierarchy));
        tx.info(
                c.tag(),
                MessageId.REMOVE_REQUESTED,
                c.tag(),
                c.reason().isEmpty() || !untilBack.isEmpty()
                        ? untilBack
                        : Message.of(": {}", Message.literal(c.reason())));
    }

    static void switchover(ClusterTransaction tx, Command.Switchover c) {
        switchover(tx, c, c.restartsCopies() ? Kind.RESTART : Kind.SWITCHOVER, Message.literal(c.reason()));
    }

    /** @param reason in place of the command's, which is always the text of a user */
    public static void switchover(ClusterTransaction tx, Command.Switchover c, Kind kind, Message reason) {
        var hierarchy = Preconditions.knownService(tx, c.tag());
        UnprotectedServices.requireProtected(tx, hierarchy, c.tag());
        var placement = tx.placement(hierarchy);
        var requested = placement.preparing().filter(move -> move.kind().isRequest());
        if (requested.isPresent() && c.to().equals(placement.owner())) {
            PlannedMoves.maybeCancel(tx, hierarchy);
            return;
        }
        if (c.to().equals(placement.owner()) && BlockedReleases.maybeCallOff(tx, hierarchy)) {
            return;
        }
        requireCandidate(tx, hierarchy, c.to(), c.overlook());
        if (placement.phase() == Phase.OUT) {
            throw RejectedException.because(
                    "{} is not in service; start it there: ark resource start {} --on {}", c.tag(), c.tag(), c.to());
        }
        if (placement.phase() == Phase.PLACED && c.to().equals(placement.owner())) {
            throw RejectedException.stale("{} is on {} already", c.tag(), c.to());
        }
        var health = Preconditions.knownNode(tx, c.to()).health();
        if (health.sick() && c.overlook() == KitOverride.NOTHING) {
            throw RejectedException.because(
                    "{}; to move the service there all the same, use --force",
                    health.verdict().about(c.to()));
        }
        var why = reason.text().isBlank()
                ? Message.of(MessageId.SWITCHOVER_WITHOUT_REASON, c.to())
                : Message.of(MessageId.SWITCHOVER_REQUESTED, c.to(), reason);
        var isPrepared = c.overlook() == KitOverride.NOTHING && PlannedMoves.applies(tx, hierarchy);
        if (isPrepared
                && requested
                        .filter(move -> move.kind() == kind && move.to().equals(c.to()))
                        .isPresent()) {
            throw RejectedException.stale("{} keeps running while its move to {} is prepared", c.tag(), c.to());
        }
        if (!isPrepared) {
            PlannedMoves.carryOut(tx, hierarchy, c.to(), why);
        }
        ScheduledSwitchovers.forgetFailed(tx, hierarchy);
        ReleaseConfirmations.asked(tx, hierarchy);
        var name = tx.has(Feature.STABLE_NAMES) ? hierarchy.name() : c.tag();
        tx.addEvent(Severity.INFO, name, Message.of("{}: {}", name, why));
        if (isPrepared) {
            PlannedMoves.request(tx, hierarchy, kind, c.to(), why);
        }
    }

    /** Restarts a part, or else the hierarchy: its owner gets it again after the release, unless that node can no longer take it. */
    static void restart(ClusterTransaction tx, Command.Restart c) {
        var hierarchy = Preconditions.knownService(tx, c.tag());
        UnprotectedServices.requireProtected(tx, hierarchy, c.tag());
        var placement = tx.placement(hierarchy);
        var owner = placement.owner();
        if (owner == null) {
            throw RejectedException.because("{} is not in service; start it: ark resource start {}", c.tag(), c.tag());
        }
        if (placement.phase() == Phase.RELEASING) {
            throw RejectedException.because(
                    "{} is being stopped on {} already: {}. Next: ark why {}",
                    c.tag(),
                    owner,
                    placement.cause(),
                    c.tag());
        }
        var isPart = c.extent() == Command.Restart.Extent.PART && PausedParts.canPause(tx.state(), c.tag());
        var inability = isPart ? null : Maintenance.inability(tx.state(), hierarchy, owner);
        if (inability != null) {
            throw RejectedException.because(
                    "{} could not start {} again: {}. Next: ark switchover {} --to NODE",
                    owner,
                    c.tag(),
                    inability,
                    c.tag());
        }
        var requested = Message.of(MessageId.RESTART_REQUESTED, owner);
        var why = c.reason().isEmpty() ? requested : Message.of("{}: {}", requested, Message.literal(c.reason()));
        if (isPart) {
            PartialServices.restart(tx, hierarchy, c.tag());
        } else {
            tx.placement(hierarchy, placement.cleared(owner).releasing(owner, why, tx.atMillis));
        }
        ReleaseConfirmations.asked(tx, hierarchy);
        tx.addEvent(Severity.INFO, c.tag(), Message.of("{}: {}", c.tag(), why));
    }

    static void clearFailures(ClusterTransaction tx, Command.ClearFailures c) {
        var hierarchy = Preconditions.knownService(tx, c.tag());
        tx.asked.addAll(hierarchy.members());
        tx.placement(hierarchy, p -> askedAgain(p, Message.of("failures were cleared")));
        PlacementRetries.retryParts(tx, hierarchy, hierarchy.members());
        Handovers.forget(tx, hierarchy);
        PlannedMoves.clear(tx, hierarchy);
        ReleaseConfirmations.asked(tx, hierarchy);
        tx.info(c.tag(), MessageId.FAILURES_CLEARED, c.tag());
    }

    private static Placement askedAgain(Placement placement, Message why) {
        var fresh = placement.withoutFailures();
        var undecided =
                (placement.phase() == Phase.OUT || placement.phase() == Phase.RELEASING) && placement.next() == null;
        return undecided ? fresh.withCause(why) : fresh;
    }

    private static void requireCandidate(
            ClusterTransaction tx, Hierarchy hierarchy, NodeId node, KitOverride kitOverride) {
        Preconditions.knownNode(tx, node);
        var inability = Candidates.inability(FencedNodes.assumingFenced(tx.state()), hierarchy, node);
        if (inability != null) {
            throw RejectedException.because("{} cannot take it: {}", node, inability);
        }
        var kits = KitCompatibility.of(tx.state(), hierarchy, node);
        if (kits.fit() != KitCompatibility.Fit.FITS && kitOverride != KitOverride.KITS) {
            throw RejectedException.because(
                    "{} should not take it: {}. Next: {}; to override, use --force",
                    node,
                    kits.problem(),
                    kits.remedy());
        }
    }
}

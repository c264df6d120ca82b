package io.genericark.core.machine;

import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Dependency;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.rules.releases.UnreleasedResources;
import io.genericark.core.rules.scheduler.AutomaticSwitchback;
import io.genericark.core.rules.services.ServiceNames;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Joins and splits hierarchies.
 *
 * <p>Two hierarchies are joined only while at most one of them is placed, or both have the same owner and the same phase:
 * the joined one then has one owner, and nothing moves.
 */
final class DependencyCommands {
    private DependencyCommands() {}

    static void depend(ClusterTransaction tx, Command.Depend c) {
        Preconditions.knownResource(tx, c.parent());
        Preconditions.knownResource(tx, c.child());
        var state = tx.state();
        if (c.parent().equals(c.child())) {
            throw RejectedException.because("{} cannot need itself", c.parent());
        }
        if (Hierarchies.withDescendants(state, c.child()).contains(c.parent())) {
            throw RejectedException.because(
                    "{} cannot need {}, because {} already needs {}", c.parent(), c.child(), c.child(), c.parent());
        }
        var upper = tx.placement(Hierarchies.of(state, c.parent()));
        var lower = tx.placement(Hierarchies.of(state, c.child()));
        requireReleased(upper, c.parent());
        requireReleased(lower, c.child());
        var joined = join(tx, upper, lower, c);
        requireExtended(tx, joined.owner(), c);
        requireNothingLeft(tx, joined.owner(), c);
        requireCurrentData(tx, joined.owner(), c);
        requireElected(tx, joined.owner(), c);
        tx.placements = tx.placements.without(Hierarchies.of(state, c.parent()).key());
        tx.placements = tx.placements.without(Hierarchies.of(state, c.child()).key());
        tx.depend(new Dependency(c.parent(), c.child()));
        ServiceNames.joined(tx, state, c.parent(), c.child());
        var hierarchy = Hierarchies.of(tx.state(), c.parent());
        ColocationConstraints.requireOrderAfterJoin(tx.state(), hierarchy);
        tx.placement(hierarchy, joined);
        if (joined.owner() != null) {
            UnreleasedResources.moveToPlacement(tx, hierarchy, joined.owner());
        }
        if (Preconditions.knownResource(tx, c.parent()).wanted()) {
            for (var tag : Hierarchies.withDescendants(tx.state(), c.child())) {
                tx.resource(Preconditions.knownResource(tx, tag).withGoal(DesiredState.IN_SERVICE));
            }
        }
        tx.info(c.parent(), MessageId.DEPENDENCY_ADDED, c.parent(), c.child());
        if (!hierarchy.name().equals(hierarchy.top())
                && !Hierarchies.of(state, c.parent()).name().equals(hierarchy.name())) {
            tx.info(c.parent(), MessageId.JOINED_SERVICE, c.parent(), hierarchy.name());
        }
        AutomaticSwitchback.reconfigured(tx, c.parent());
    }

    /**
     * The placement of the joined hierarchy. An owner continues under a new epoch: it is greater than that of either half, and earlier
     * reports of the owner no longer count.
     */
    private static Placement join(ClusterTransaction tx, Placement upper, Placement lower, Command.Depend c) {
        var later = upper.epoch() > lower.epoch() ? upper : lower;
        if (upper.phase() == Phase.OUT && lower.phase() == Phase.OUT) {
            return later;
        }
        if (upper.phase() == Phase.OUT || lower.phase() == Phase.OUT) {
            return (upper.phase() == Phase.OUT ? lower : upper).withNewEpoch(++tx.epoch);
        }
        if (upper.phase() != lower.phase()
                || !Objects.equals(upper.owner(), lower.owner())
                || upper.incarnation() != lower.incarnation()) {
            throw RejectedException.because(
                    "{} is on {} and {} on {}; move them to one node first: ark switchover {} {}",
                    c.parent(),
                    upper.owner(),
                    c.child(),
                    lower.owner(),
                    c.parent(),
                    Objects.requireNonNullElse(lower.owner(), "NODE"));
        }
        return (upper.epoch() > lower.epoch() ? upper.joined(lower) : lower.joined(upper)).withNewEpoch(++tx.epoch);
    }

    /**
     * Rejects the dependency while a release is awaited. A hierarchy that waits for a lost owner runs nowhere else. Joined with a running
     * one, that would no longer be true.
     */
    private static void requireReleased(Placement placement, Tag tag) {
        if (!placement.release().awaited().isEmpty()) {
            throw RejectedException.because(
                    "{} waits for its release on {}; try again when it is in service",
                    tag,
                    placement.release().awaited().firstKey());
        }
    }

    /** Refuses a dependency that would make the owner start a resource that another node may still run. */
    private static void requireNothingLeft(ClusterTransaction tx, @Nullable NodeId owner, Command.Depend c) {
        for (var tag : List.of(c.parent(), c.child())) {
            var elsewhere = owner == null
                    ? null
                    : UnreleasedResources.elsewhere(tx.state(), Hierarchies.of(tx.state(), tag), owner);
            if (elsewhere != null) {
                throw RejectedException.because("{}, and the hierarchy is on {}; see: ark status", elsewhere, owner);
            }
        }
    }

    /**
     * Rejects the dependency if the owner's copy of the data is not current for the half that is out of service. That half gets its owner
     * here, without the scheduler's checks.
     */
    private static void requireCurrentData(ClusterTransaction tx, @Nullable NodeId owner, Command.Depend c) {
        if (owner == null || !tx.keeps(Safeguard.DEPEND_NEEDS_CURRENT_COPY)) {
            return;
        }
        for (var tag : List.of(c.parent(), c.child())) {
            var half = Hierarchies.of(tx.state(), tag);
            var obstacle = CopyObstacles.of(tx.state(), half, owner);
            if (obstacle != null && tx.placement(half).phase() == Phase.OUT) {
                throw RejectedException.because("{} would move to {}, but {}. Next: ark data", tag, owner, obstacle);
            }
        }
    }

    /** Refuses a dependency that would make a node the primary without an election. */
    private static void requireElected(ClusterTransaction tx, @Nullable NodeId owner, Command.Depend c) {
        if (owner == null || !tx.keeps(Safeguard.DEPEND_NEEDS_ELECTION)) {
            return;
        }
        var state = tx.state();
        for (var half : List.of(c.parent(), c.child())) {
            for (var tag : Hierarchies.of(state, half).members()) {
                if (state.replicationOf(tag).isOn() && state.placementOf(tag).phase() == Phase.OUT) {
                    throw RejectedException.because(
                            "{} is replicated, and the cluster has not chosen its primary. First: ark resource start {} --on {}",
                            tag,
                            tag,
                            owner);
                }
            }
        }
    }

    private static void requireExtended(ClusterTransaction tx, @Nullable NodeId owner, Command.Depend c) {
        for (var tag : List.of(c.parent(), c.child())) {
            for (var member : Hierarchies.of(tx.state(), tag).members()) {
                if (owner != null
                        && !Preconditions.knownResource(tx, member).priorities().containsKey(owner)) {
                    throw RejectedException.because(
                            "{} is not extended to {}, where the hierarchy is; extend it first: ark resource extend {}"
                                    + " {}:PRIORITY",
                            member,
                            owner,
                            member,
                            owner);
                }
            }
        }
    }

    static void undepend(ClusterTransaction tx, Command.Undepend c) {
        var before = tx.state();
        var hierarchy = Hierarchies.of(
                before, Preconditions.knownResource(tx, c.parent()).tag());
        var placement = tx.placement(hierarchy);
        if (!tx.maybeUndepend(new Dependency(c.parent(), c.child()))) {
            throw RejectedException.notFound(
                    "{} does not need {} directly; see: ark resource tree", c.parent(), c.child());
        }
        ServiceNames.split(tx, before, c.parent(), c.child());
        tx.placements = tx.placements.without(hierarchy.key());
        for (var half : List.of(c.parent(), c.child())) {
            var theirs = Hierarchies.of(tx.state(), half);
            tx.placement(
                    theirs,
                    placement.withRelease(placement.release().of(theirs)).withMove(null));
        }
        tx.info(c.parent(), MessageId.DEPENDENCY_REMOVED, c.parent(), c.child());
        AutomaticSwitchback.reconfigured(tx, c.parent());
        AutomaticSwitchback.reconfigured(tx, c.child());
    }
}

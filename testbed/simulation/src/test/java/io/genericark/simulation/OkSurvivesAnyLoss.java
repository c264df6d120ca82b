package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.health.ClusterProblems;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.data.ReplicationForecast;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Fence;
import io.genericark.core.state.Hierarchies;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * While neither the cluster nor a node shows a problem, every service with a standby survives the loss of any one node. After each command, the loss of each
 * node is applied to a copy of the state. At the end of a {@link CombinedPlan}, one machine really is switched off for good.
 *
 * <p>Whether a service has a standby follows from its configuration alone. Whatever else keeps that node from taking over must be a problem.
 */
final class OkSurvivesAnyLoss implements Invariant {
    private static final long PATIENCE_SECONDS = 40;

    @Override
    public void decided(World world, Command command, ClusterState before, ClusterState after) {
        if (!isOk(world)) {
            return;
        }
        for (var lost : after.voters()) {
            var services = withStandby(after, lost);
            var without = services.isEmpty() ? after : without(world, after, lost);
            for (var tag : services) {
                var placement = without == null ? null : without.placementOf(tag);
                if (placement == null || !survives(placement, lost)) {
                    throw new Violation(
                            this,
                            world,
                            "the cluster is ok, but " + tag + " would not survive the loss of " + lost + ": "
                                    + (placement == null ? "no quorum" : placement));
                }
            }
        }
    }

    /** Whether a placement has survived the loss of a node. That loss may also begin a switchback between two other nodes. */
    private static boolean survives(Placement placement, NodeId lost) {
        var next = placement.next();
        var movesOn = placement.phase() == Phase.RELEASING && next != null && !next.equals(lost);
        return !lost.equals(placement.owner()) && (placement.phase() == Phase.PLACED || movesOn);
    }

    private static boolean isOk(World world) {
        return world.judgesOutages()
                && ClusterProblems.of(world.log.newest()).isEmpty()
                && !world.slowDisks.isShown()
                && world.machines().stream().noneMatch(world.disturbances.store::isShownBy);
    }

    /** The services that are meant to go on without this node. Those with a colocation or in maintenance may be meant to wait. */
    private static List<Tag> withStandby(ClusterState state, NodeId lost) {
        var services = new ArrayList<Tag>();
        for (var hierarchy : Hierarchies.withPlacement(state, placement -> placement.phase() == Phase.PLACED)) {
            var owner =
                    Objects.requireNonNull(state.placementOf(hierarchy.key()).owner());
            var hasStandby = state.voters().stream()
                    .anyMatch(node -> !node.equals(owner)
                            && hierarchy.isExtendedTo(node, state.resources())
                            && (!owner.equals(lost) || FailoverLimits.obstacle(state, hierarchy, node) == null));
            if (hasStandby
                    && !RunsBesideWhatItMay.binds(state, hierarchy.key())
                    && !Maintenance.includes(state, hierarchy, owner)) {
                hierarchy.members().stream()
                        .filter(tag -> Objects.requireNonNull(state.resources().get(tag))
                                .wanted())
                        .forEach(services::add);
            }
        }
        return services;
    }

    /** The state when the others have done all that they can about the loss; null when they have no quorum. */
    private static @Nullable ClusterState without(World world, ClusterState state, NodeId lost) {
        var incarnation = Objects.requireNonNull(state.nodes().get(lost)).incarnation();
        var others = state.nodes().values().stream()
                .filter(node -> !node.id().equals(lost))
                .toList();
        var hasStore = state.store() != null
                && others.stream().noneMatch(node -> world.disturbances.store.isOverlooked(node.id()));
        if (others.size() + (hasStore ? 1 : 0) < state.majority()) {
            return null;
        }
        var first = others.getFirst();
        var after = state.store() == null
                ? state
                : apply(
                        state,
                        new Command.HasVote(
                                first.id(), state.store().id(), state.store().number() + 1));
        for (var other : others) {
            after = apply(
                    after, new Command.Suspect(other.id(), other.incarnation(), lost, incarnation, Long.MAX_VALUE));
        }
        for (var report : ReplicationForecast.reports(after)) {
            after = apply(after, report);
        }
        var fencer = Fences.fencingNode(after, lost);
        if (fencer != null && Fences.isDue(after, lost, Safeguard.ALL::contains)) {
            var its = Objects.requireNonNull(after.nodes().get(fencer)).incarnation();
            after = apply(after, new Command.BeginFencing(fencer, its, lost, incarnation, 1));
            after = apply(after, new Command.EndFencing(fencer, its, lost, incarnation, 1, Fence.Outcome.OFF, ""));
        }
        return after;
    }

    private static ClusterState apply(ClusterState state, Command command) {
        return ClusterMachine.apply(state, state.index() + 1, new Submission(command, "simulation", 0))
                .state();
    }

    /** Runs the last part of the simulation. False when the cluster has a problem, so that the run needs another end. */
    static boolean play(World world) {
        // a node reports a vote that does not rest as its own problem, which the simulation leaves out
        for (var i = 0; i < 2 * PATIENCE_SECONDS && world.store.vote().of() != null; i++) {
            world.until(world.agenda.now() + World.SECOND);
        }
        if (!isOk(world)) {
            return false;
        }
        var voters = List.copyOf(world.log.newest().voters());
        lose(world, world.machine(new Chance(world.plan.seed() ^ Plan.CUTS).pick(voters)));
        return true;
    }

    /** Switches a machine off for good. If the cluster has a problem, only the other invariants apply. */
    static void lose(World world, Machine victim) {
        var services = isOk(world) ? withStandby(world.log.newest(), victim.id) : List.<Tag>of();
        world.trace.add(world.agenda.now(), "*", () -> "for good: " + victim + " dies; " + services + " must survive");
        victim.crash();
        Predicate<Tag> isDown = tag -> world.machines().stream().noneMatch(machine -> machine.acting.works(tag));
        world.until(world.agenda.now() + 2 * world.covering.promiseNanos());
        for (var i = 0; i < PATIENCE_SECONDS && services.stream().anyMatch(isDown); i++) {
            world.until(world.agenda.now() + World.SECOND);
        }
        services.stream().filter(isDown).findFirst().ifPresent(tag -> {
            throw new Violation(
                    new OkSurvivesAnyLoss(),
                    world,
                    "the cluster was ok, but " + tag + " has not survived the loss of " + victim + ": "
                            + world.log.newest().placementOf(tag));
        });
    }
}

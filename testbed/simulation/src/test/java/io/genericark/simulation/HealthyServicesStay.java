package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.Effect;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.StepResult;
import io.genericark.core.placement.PartPause;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Switchback;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.fencing.FailedStops;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.PausedParts;
import io.genericark.core.state.QuorumEnd;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * A healthy service stops only for a fault of its node, for the loss of that node's quorum, or on a command that said so. A policy such as
 * automatic switchback, a health check or colocation counts as such a command. Checks each decision that ends a service: of the log, of a node, of a guard.
 */
final class HealthyServicesStay implements Invariant {
    /** The give-ups that were seen already, because a node repeats its proposal until it is committed. */
    private final Set<Command> givenUp = new HashSet<>();

    @Override
    public void decided(World world, Command command, ClusterState before, ClusterState after) {
        for (var hierarchy : Hierarchies.withPlacement(before, placement -> placement.phase() == Phase.PLACED)) {
            var owner = world.machine(
                    Objects.requireNonNull(before.placementOf(hierarchy.key()).owner()));
            for (var tag : hierarchy.members()) {
                if (world.judgesOutages()
                        && owner.acting.works(tag)
                        && isKept(before, tag, owner)
                        && !isKept(after, tag, owner)
                        && !isAsked(command, before, after, tag, owner)
                        && !isMovedByDrill(before, after, tag)
                        && !hasFault(
                                world, after, owner, before.placementOf(tag).incarnation())) {
                    throw new Violation(
                            this,
                            world,
                            tag + " is healthy on " + owner + ", and stops after " + command + ": "
                                    + after.placementOf(tag));
                }
            }
        }
    }

    private static boolean isKept(ClusterState state, Tag tag, Machine owner) {
        var placement = state.placementOf(tag);
        return PausedParts.isToRun(state, tag)
                && owner.id.equals(placement.owner())
                && placement.phase() != Phase.RELEASING;
    }

    private static boolean isAsked(Command command, ClusterState before, ClusterState after, Tag tag, Machine owner) {
        var members = Hierarchies.of(before, tag).members();
        return switch (command) {
            case Command.Remove c
            when Hierarchies.withAncestors(before, c.tag()).contains(tag) -> true;
            case Command.Switchover c when members.contains(c.tag()) -> true;
            case Command.SwitchoverDue c when members.contains(c.tag()) -> true;
            case Command.Restart c
            when after.placementOf(tag).phase() == Phase.RELEASING
                    ? members.contains(c.tag())
                    : Hierarchies.withAncestors(before, c.tag()).contains(tag) -> true;
            case Command.Depend c
            when !PausedParts.isToRun(after, c.child())
                    && Hierarchies.withAncestors(before, c.parent()).contains(tag) -> true;
            case Command.SetMode c when c.node().equals(owner.id) && c.mode() == NodeMode.STANDBY -> true;
            case Command.BeginLeave c when c.node().equals(owner.id) -> true;
            case Command.GiveUp c when members.contains(c.tag()) -> true; // judged when it was proposed
            case Command.Batch c -> c.commands().stream().anyMatch(each -> isAsked(each, before, after, tag, owner));
            default ->
                after.isStopped()
                        || QuorumEnd.announcedBy(after).isPresent()
                        || wasAsked(before, after, tag, owner.id)
                        || isByPolicy(after, tag, owner.id)
                        || isForAPausedPart(after, tag, owner.id);
        };
    }

    /** A service leaves for a node that may run its failed critical part, and is restarted whole if a primary needs a paused part. */
    private static boolean isForAPausedPart(ClusterState state, Tag tag, NodeId owner) {
        var placement = state.placementOf(tag);
        return placement.phase() == Phase.RELEASING
                && placement.parts().paused(PartPause::holds).stream()
                        .anyMatch(part -> owner.equals(placement.next())
                                ? PausedParts.wouldStopAPrimary(state, part)
                                : placement.failedOn().containsKey(owner)
                                        && PausedParts.isCritical(state, part)
                                        && Candidates.isAnotherLeft(state, Hierarchies.of(state, tag)));
    }

    /** Whether an earlier command asked for this move, which has been prepared since. */
    private static boolean wasAsked(ClusterState before, ClusterState after, Tag tag, NodeId owner) {
        var node = Objects.requireNonNull(before.nodes().get(owner));
        return node.mode() == NodeMode.STANDBY
                || node.presence() == MembershipState.LEAVING
                || before.placementOf(tag)
                        .preparing()
                        .filter(move -> move.kind().isRequest()
                                && move.to().equals(after.placementOf(tag).next()))
                        .isPresent();
    }

    /** A drill moves its own service to the target of its plan, and any other one only back to where it was. */
    private static boolean isMovedByDrill(ClusterState before, ClusterState after, Tag tag) {
        var run = before.drills().running();
        var next = after.placementOf(tag).next();
        if (run == null || next == null) {
            return false;
        }
        var isSwitchover = run.stage() == DrillRun.Stage.WAITING && run.step() == DrillCase.SWITCHOVER;
        return Hierarchies.of(after, tag).members().stream()
                .anyMatch(member -> isSwitchover
                        ? member.equals(run.plan().tag())
                                && next.equals(run.plan().to())
                        : next.equals(
                                run.homes().get(Hierarchies.of(before, member).key())));
    }

    private static boolean isByPolicy(ClusterState state, Tag tag, NodeId owner) {
        var hierarchy = Hierarchies.of(state, tag);
        var root = Objects.requireNonNull(state.resources().get(hierarchy.top()));
        var next = state.placementOf(tag).next();
        var returns = root.policy().switchback() == Switchback.AUTOMATIC
                && next != null
                && root.priorities().getOrDefault(next, Integer.MAX_VALUE)
                        < root.priorities().getOrDefault(owner, 0);
        var isSick = Objects.requireNonNull(state.nodes().get(owner)).health().sick();
        return returns
                || FailedStops.isPending(state, owner)
                || (isSick && next != null)
                || ColocationConstraints.obstacle(state, hierarchy, owner) != null;
    }

    private static boolean hasFault(World world, ClusterState after, Machine owner, long incarnation) {
        return !after.isCurrent(owner.id, incarnation) && world.disturbances.mayLoseLease(owner);
    }

    @Override
    public void stepped(World world, Machine machine, StepResult next) {
        for (var effect : next.effects()) {
            if (effect instanceof Effect.Propose(Command.GiveUp giveUp)
                    && world.judgesOutages()
                    && givenUp.add(giveUp)
                    && !world.disturbances.hadKitTrouble(machine)) {
                throw new Violation(this, world, machine + " has had no fault, and gives up: " + giveUp);
            }
        }
    }

    @Override
    public void ordered(World world, Machine machine, ActionOrder order) {
        var process = machine.process();
        if (order.action() == Action.REMOVE
                && process != null
                && world.judgesOutages()
                && machine.acting.works(order.tag())
                && isKept(process.view().cluster(), order.tag(), machine)
                && !isExcused(world, machine)
                && !world.disturbances.hadKitTrouble(machine)) {
            throw new Violation(
                    this, world, machine + " removes " + order.tag() + ", which is healthy and wanted there");
        }
    }

    @Override
    public void releasing(World world, Machine machine) {
        for (var tag : machine.acting.all().keySet()) {
            if (world.judgesOutages()
                    && machine.acting.works(tag)
                    && isKept(world.log.newest(), tag, machine)
                    && !isExcused(world, machine)) {
                throw new Violation(
                        this,
                        world,
                        "the guard of " + machine + " ends " + tag + ", although that node is sound and has quorum");
            }
        }
    }

    private static boolean isExcused(World world, Machine machine) {
        var process = machine.process();
        return process == null
                || process.view().wish() == NodeView.Wish.STOP
                || world.disturbances.mayLoseLease(machine);
    }
}

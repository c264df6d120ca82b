package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.machine.DrillChecks;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.simulation.MoveFaults.Conduct;
import java.util.List;
import java.util.Objects;

/**
 * A planned move without a further fault leaves the service running, on one node or the other. Ends some runs: in the settled cluster, the
 * other nodes become slow or unable to act without anybody's knowledge, and then the service is to move.
 */
final class PlannedMoveKeepsService implements Invariant {
    private static final long STREAM = 0x6B656570;
    private static final long NANOS_PER_NODE = 15 * World.SECOND;

    private final Hierarchy hierarchy;

    private PlannedMoveKeepsService(Hierarchy hierarchy) {
        this.hierarchy = hierarchy;
    }

    /** Plays a planned move at the end of the run. Returns false when this run has another end. */
    static boolean play(World world) {
        var chance = new Chance(world.plan.seed() ^ STREAM);
        var state = world.log.newest();
        var served = Hierarchies.all(state).stream()
                .filter(each -> works(world, each) && each.members().stream().noneMatch(world.silent::affects))
                .filter(each -> !targets(state, each).isEmpty())
                .toList();
        var isDrawn = chance.happens(0.2) || !world.safeguards.contains(Safeguard.PREPARE_BEFORE_MOVE);
        if (!isDrawn || !world.preparesMoves || !state.has(Feature.PREPARED_MOVES) || served.isEmpty()) {
            return false;
        }
        new PlannedMoveKeepsService(chance.pick(served)).move(world, chance);
        return true;
    }

    private void move(World world, Chance chance) {
        var state = world.log.newest();
        var tag = hierarchy.key();
        var owner = Objects.requireNonNull(state.placementOf(tag).owner());
        var targets = targets(state, hierarchy);
        targets.forEach(node -> world.moves.lasting.put(node, chance.pick(List.of(Conduct.values()))));
        world.invariants.add(this);
        var to = chance.pick(targets);
        var kind = chance.below(state.policies().rules().colocations().isEmpty() ? 3 : 2);
        if (kind == 0) {
            world.submit(new Command.Switchover(tag, to, ""));
        } else if (kind == 1) {
            schedule(world, tag, to);
        } else {
            world.operator.endsStandbys = false;
            world.submit(new Command.SetMode(owner, NodeMode.STANDBY));
        }
        var latest = world.agenda.now() + (targets.size() + 2) * NANOS_PER_NODE;
        do {
            world.until(world.agenda.now() + World.SECOND);
        } while (world.agenda.now() < latest && !isOver(world));
        var placement = world.log.newest().placementOf(tag);
        if (!isOver(world)) {
            throw new Violation(this, world, tag + " does not run after a planned move: " + placement);
        }
        if (kind == 2 && owner.equals(placement.owner()) && targets.stream().anyMatch(world.moves::canAct)) {
            throw new Violation(
                    this, world, tag + " stays on " + owner + ", although a node can take it: " + placement);
        }
    }

    private static void schedule(World world, Tag tag, NodeId to) {
        world.submit(new Command.ScheduleSwitchover(tag, to, 0, "02:00", "", KitOverride.NOTHING));
        var since = world.log.newest().index();
        world.submit(new Command.SwitchoverDue(to, world.machine(to).lastIncarnation(), tag, since, 0));
    }

    private boolean isOver(World world) {
        return works(world, hierarchy)
                && world.log.newest().placementOf(hierarchy.key()).preparing().isEmpty();
    }

    private static boolean works(World world, Hierarchy hierarchy) {
        var state = world.log.newest();
        var owner = state.placementOf(hierarchy.key()).owner();
        return owner != null
                && DrillChecks.isServed(state, hierarchy.key())
                && hierarchy.members().stream().allMatch(world.machine(owner).acting::works);
    }

    private static List<NodeId> targets(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        return state.nodes().keySet().stream()
                .filter(node ->
                        !node.equals(placement.owner()) && !placement.failedOn().containsKey(node))
                .filter(node -> Candidates.obstacle(state, hierarchy, node) == null)
                .toList();
    }

    @Override
    public void ordered(World world, Machine machine, ActionOrder order) {
        if (order.action() == Action.RESTORE
                && hierarchy.members().contains(order.tag())
                && !world.moves.canAct(machine.id)) {
            throw new Violation(this, world, order.tag() + " was stopped for " + machine + ", which cannot start it");
        }
    }
}

package io.genericark.simulation;

import io.genericark.core.command.Command;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.state.NodeMode;
import java.util.List;

/** Upgrades nodes as operators do: puts one in maintenance, stops or kills its node process, and starts it again. */
final class Upgrader {
    private final World world;
    private final Operator operator;

    /** A random stream of its own, so that each seed without maintenance keeps its meaning. */
    private final Chance chance;

    Upgrader(World world, Operator operator) {
        this.world = world;
        this.operator = operator;
        chance = new Chance(world.plan.seed() ^ Plan.UPGRADES);
    }

    void start() {
        if (world.plan.maintenanceGapMillis() > 0) {
            next();
        }
    }

    private void next() {
        world.agenda.in(chance.millis(1, 3 * world.plan.maintenanceGapMillis()), () -> {
            if (!world.isCalm()) {
                var owners = world.machines().stream()
                        .filter(m -> !m.acting.isEmpty())
                        .toList();
                upgrade(chance.pick(owners.isEmpty() ? List.copyOf(world.machines()) : owners));
                next();
            }
        });
    }

    private void upgrade(Machine machine) {
        operator.ask(new Command.SetMode(machine.id, NodeMode.MAINTENANCE));
        var stop = chance.mostlyShort(10, 2_000);
        var start = stop + chance.mostlyShort(50, 8_000);
        world.agenda.in(stop, () -> {
            if (!world.isCalm()) { // otherwise the cluster may have settled already
                machine.deliver(new NodeEvent.StopRequested());
            }
        });
        if (chance.happens(0.2)) {
            world.agenda.in(
                    stop + chance.mostlyShort(5, 1_000),
                    () -> machine.whenItRuns(() -> {
                        if (!world.isCalm()) {
                            machine.endNode("killed while it stops");
                        }
                    }));
        }
        world.agenda.in(start, machine::startNode);
        world.agenda.in(start + 10 * World.SECOND, machine::startNode);
        world.agenda.in(
                chance.happens(0.5) ? start + World.SECOND : chance.millis(1, 10_000),
                () -> operator.ask(new Command.SetMode(machine.id, NodeMode.ONLINE)));
    }
}

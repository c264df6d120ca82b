package io.genericark.simulation;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.state.NodeMode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Changes parameters, restarts hierarchies, and puts resources and nodes in maintenance. */
final class Maintainer {
    private final World world;
    private final Operator operator;

    /** A random stream of its own, so that each seed without maintenance keeps its meaning. */
    private final Chance chance;

    private final Chance partChance;

    Maintainer(World world, Operator operator) {
        this.world = world;
        this.operator = operator;
        chance = new Chance(world.plan.seed() ^ Plan.MAINTENANCE);
        partChance = new Chance(world.plan.seed() ^ Plan.PARTS);
    }

    void start() {
        if (world.plan.maintenanceGapMillis() > 0) {
            next();
        }
    }

    private void next() {
        world.agenda.in(chance.millis(1, 2 * world.plan.maintenanceGapMillis()), () -> {
            var tags = List.copyOf(world.log.newest().resources().keySet());
            if (!world.isCalm() && !tags.isEmpty()) {
                operator.ask(command(chance.pick(tags)));
                if (world.managesParts && partChance.happens(0.4)) {
                    operator.ask(partCommand(partChance.pick(tags)));
                }
                next();
            }
        });
    }

    private Command partCommand(Tag tag) {
        var state = world.log.newest();
        return switch (partChance.below(4)) {
            case 0 -> new Command.RenameService(tag, new Tag("service" + partChance.below(3)));
            case 1 ->
                new Command.SetFailover(
                        tag, state.policies().rules().failoverOf(tag).withCritical(false));
            default -> Command.Restart.ofPart(state, tag, "");
        };
    }

    private Command command(Tag tag) {
        var node = chance.pick(List.copyOf(world.machines())).id;
        var parameter = new TreeMap<>(Map.of("port", "" + chance.below(3)));
        return switch (chance.below(8)) {
            case 0, 1 -> new Command.SetParameters(tag, parameter);
            case 2 -> new Command.SetNodeParameters(tag, node, parameter);
            case 3 -> new Command.Restart(tag);
            case 4 -> new Command.SetMonitoring(tag, Monitoring.MAINTENANCE);
            case 5 -> new Command.SetMonitoring(tag, Monitoring.ON);
            case 6 -> new Command.SetMode(node, NodeMode.MAINTENANCE);
            default -> new Command.SetMode(node, NodeMode.ONLINE);
        };
    }
}

package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Switchback;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Seeds in which an operator begins two things at a time and finishes neither, while the faults of a {@link CombinedPlan} go on. Checks depend
 * on what their resource needs, and some resources are busy, so that their stop fails until an operator helps. An {@link AdvisedOperator}
 * ends these runs.
 */
final class UnfinishedOperations {
    static final long FIRST_SEED = CombinedPlan.FIRST_SEED + 500_000;
    /** The first seed of the runs with a {@link ReplicatedDatabase}. */
    static final long FIRST_SEED_WITH_DATABASE = CombinedPlan.FIRST_SEED + ReplicatedDatabase.FIRST_SEED;

    static final Set<Safeguard> SAFEGUARDS = Set.of(
            Safeguard.MAINTENANCE_COVERS_SERVICE,
            Safeguard.DRAIN_STRANDS_NOTHING,
            Safeguard.FAILURE_PREVENTS_SWITCHBACK,
            Safeguard.STOP_REMEMBERS_OWNER,
            Safeguard.SERVICES_STOP_BEFORE_QUORUM_ENDS,
            Safeguard.BLOCKED_RELEASE_RETURNS);

    private static final long STREAM = 0x756E6669;

    private enum Operation {
        RESOURCE_MAINTENANCE,
        NODE_MAINTENANCE,
        DRAIN,
        REFUSED_DRAIN,
        CLUSTER_STOP,
        SCHEDULED_MOVE,
        BLOCKED_MOVE,
        CHANGED_PARAMETERS,
        STOPPED_NODE,
        OLD_FAILURE
    }

    private record Busy(NodeId node, Tag tag) {}

    private final World world;
    private final Chance chance;
    private final Set<Busy> busy = new HashSet<>();

    UnfinishedOperations(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ STREAM);
    }

    boolean occur() {
        return world.isCombined() && world.plan.seed() >= FIRST_SEED;
    }

    void start() {
        if (occur()) {
            next();
        }
    }

    private void next() {
        world.agenda.in(chance.millis(3_000, 14_000), () -> {
            if (!world.isCalm()) {
                begin();
                world.agenda.in(chance.mostlyShort(1, 4_000), this::begin);
                next();
            }
        });
    }

    private void begin() {
        var state = world.log.newest();
        var running = state.resources().keySet().stream()
                .filter(tag -> state.placementOf(tag).phase() == Phase.PLACED)
                .toList();
        if (world.isCalm()) {
            return;
        } else if (running.isEmpty()) {
            ask(new Command.StartCluster());
            return;
        }
        var tag = chance.pick(running);
        var owner = world.machine(Objects.requireNonNull(state.placementOf(tag).owner()));
        var any = chance.pick(List.copyOf(state.nodes().keySet()));
        switch (chance.pick(List.of(Operation.values()))) {
            case RESOURCE_MAINTENANCE -> {
                ask(new Command.SetMonitoring(tag, Monitoring.MAINTENANCE));
                world.agenda.in(chance.millis(500, 3_000), () -> fail(owner, tag));
            }
            case NODE_MAINTENANCE -> ask(new Command.SetMode(any, NodeMode.MAINTENANCE));
            case DRAIN ->
                ask(new Command.SetMode(
                        chance.pick(List.of(owner.id, any)),
                        NodeMode.STANDBY,
                        chance.happens(0.2) ? Drain.FORCED : Drain.SAFE));
            case REFUSED_DRAIN -> {
                world.moves.lasting.put(any, MoveFaults.Conduct.FAILS);
                ask(new Command.SetMode(owner.id, NodeMode.STANDBY));
            }
            case CLUSTER_STOP -> {
                if (chance.happens(0.3)) {
                    busy.add(new Busy(owner.id, tag));
                }
                ask(new Command.StopCluster());
            }
            case SCHEDULED_MOVE -> ask(new Command.ScheduleSwitchover(tag, any, 0, "02:00", "", KitOverride.NOTHING));
            case BLOCKED_MOVE -> {
                busy.add(new Busy(owner.id, tag));
                ask(new Command.Switchover(tag, any, ""));
            }
            case CHANGED_PARAMETERS ->
                ask(new Command.SetParameters(tag, new TreeMap<>(Map.of("port", "" + chance.below(3)))));
            case STOPPED_NODE -> world.machine(any).deliver(new NodeEvent.StopRequested());
            case OLD_FAILURE -> failLongAgo(owner, Hierarchies.of(state, tag).top());
        }
    }

    /** Breaks a resource, but only where a check can notice it. */
    private void fail(Machine machine, Tag tag) {
        var resource = world.log.newest().resources().get(tag);
        if (!world.isCalm()
                && resource != null
                && !resource.kit().equals(KitHost.BARE)
                && machine.acting.works(tag)
                && !machine.kitHost.isBusyWith(tag)
                && machine.trueStates.mayFallSick(tag)) {
            machine.acting.set(tag, RunningResources.Condition.BROKEN);
        }
    }

    /** Simulates a failure long ago. No run lasts until a service counts as stable, so its next owner reports that early. */
    private void failLongAgo(Machine owner, Tag root) {
        var policy =
                Objects.requireNonNull(world.log.newest().resources().get(root)).policy();
        ask(new Command.SetPolicy(
                root, policy.withSwitchback(Switchback.AUTOMATIC).withLocalRecovery(LocalRecovery.OFF)));
        fail(owner, root);
        world.agenda.in(8 * World.SECOND, () -> {
            var placement = world.log.newest().placementOf(root);
            var next = placement.owner();
            if (next != null && !world.isCalm()) {
                ask(new Command.Stable(next, placement.incarnation(), placement.epoch(), root));
            }
        });
    }

    private void ask(Command command) {
        world.operator.ask(command);
    }

    /** Whether neither its kit nor a forced removal stops it. */
    boolean isBusy(Machine machine, Tag tag) {
        return machine.acting.has(tag) && busy.contains(new Busy(machine.id, tag));
    }

    void stoppedByHand(Machine machine, Tag tag) {
        busy.remove(new Busy(machine.id, tag));
    }

    /** Whether the check of the resource fails for something that it needs. */
    boolean failsForChild(Machine machine, Tag tag) {
        return occur()
                && Hierarchies.children(world.log.newest(), tag).stream()
                        .anyMatch(child -> machine.acting.all().get(child) == RunningResources.Condition.BROKEN);
    }
}

package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Switchback;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Creates hierarchies, and submits commands at bad moments. */
final class Operator {
    /** The kind of commands that the operator submits. */
    enum Habit {
        ANYTHING,
        SWITCHOVERS,
        /** Confirms the loss of a node that is running. */
        WRONG_NODE_CONFIRMED,
        VOTER_CHANGES,
        /** Replaces the two voters that do not suspect an owner. */
        TRUSTING_VOTERS_GO,
        /** Leaves everything to the {@link TimingChanger}. */
        TIMING_CHANGES
    }

    boolean endsStandbys = true;

    private final World world;

    Operator(World world) {
        this.world = world;
    }

    void createHierarchies() {
        for (var h = 0; h < world.plan.hierarchies(); h++) {
            var size = 1 + world.chance.below(4);
            for (var r = 0; r < size; r++) {
                world.submit(new Command.CreateResource(resource(tag(h, r))));
            }
            for (var r = 1; r < size; r++) {
                world.submit(new Command.Depend(tag(h, world.chance.below(r)), tag(h, r)));
            }
            world.submit(new Command.Restore(tag(h, 0), null));
        }
    }

    private static Tag tag(int hierarchy, int member) {
        return new Tag("" + (char) ('a' + hierarchy) + member);
    }

    private Resource resource(Tag tag) {
        var policy = new Policy(
                world.chance.millis(500, 3_000) / 1_000_000,
                1 + world.chance.below(2),
                2_000,
                1_500,
                1_000,
                1_500,
                world.chance.happens(0.8) ? LocalRecovery.ON : LocalRecovery.OFF,
                world.chance.happens(0.2) ? Switchback.AUTOMATIC : Switchback.INTELLIGENT);
        var kit = world.chance.happens(0.2) ? KitHost.BARE : KitHost.PLAIN;
        return Resource.of(tag, kit, tag.value(), new TreeMap<>())
                .withPolicy(policy.withReleaseMillis(releaseMillis(tag)));
    }

    /** Uses its own random stream, so that each seed without slow releases keeps its meaning. */
    private long releaseMillis(Tag tag) {
        var chance = new Chance(world.plan.seed() * 31 + tag.hashCode());
        return chance.happens(world.plan.slowReleaseMillionths() / 1e6) ? chance.millis(500, 6_000) / 1_000_000 : 0;
    }

    void start() {
        endByHand();
        if (world.plan.operatorGapMillis() > 0) {
            next();
        }
    }

    /** Now and then stops by hand what nodes could not release, and confirms it. */
    private void endByHand() {
        if (world.plan.slowReleaseMillionths() == 0) {
            return;
        }
        world.agenda.in(world.releaseChance.millis(1_000, 8_000), () -> {
            if (world.isCalm() && world.operations.occur()) {
                return;
            }
            var state = world.log.newest();
            for (var node : state.nodes().values()) {
                node.leftovers().keySet().stream()
                        .filter(node::mayRun)
                        .forEach(tag -> endByHand(world.machine(node.id()), node.incarnation(), tag));
            }
            for (var placement : state.placements().values()) {
                var owner = placement.owner();
                if (owner != null) {
                    placement.release().blocked().keySet().stream()
                            .filter(tag -> !servesUnchecked(world.machine(owner), tag))
                            .forEach(tag -> endByHand(world.machine(owner), placement.incarnation(), tag));
                }
            }
            endByHand();
        });
    }

    /** Whether the owner has restored the resource again, and its kit has no quickCheck that could detect that it was stopped. */
    private boolean servesUnchecked(Machine owner, Tag tag) {
        var state = world.log.newest();
        var resource = state.resources().get(tag);
        return resource != null
                && resource.kit().equals(KitHost.BARE)
                && resource.wanted()
                && state.placementOf(tag).phase() == Phase.PLACED
                && owner.acting.works(tag);
    }

    private void endByHand(Machine machine, long incarnation, Tag tag) {
        if (machine.runs() || machine.isOff()) {
            stopByHand(machine, tag);
            ask(new Command.ConfirmReleased(machine.id, incarnation, new TreeSet<>(Set.of(tag))));
        }
    }

    void stopByHand(Machine machine, Tag tag) {
        world.invariants.forEach(i -> i.stoppedByHand(world, machine, tag));
        world.operations.stoppedByHand(machine, tag);
        machine.remains.end(tag);
        machine.acting.end(tag);
    }

    private void next() {
        world.agenda.in(world.chance.millis(1, 2 * world.plan.operatorGapMillis()), () -> {
            if (!world.isCalm()) {
                act();
                next();
            }
        });
    }

    private void act() {
        switch (world.plan.habit()) {
            case ANYTHING -> {
                var at = world.chance.pick(List.copyOf(world.machines()));
                if (world.chance.happens(0.15)) {
                    stop(at);
                } else {
                    ask(at, anything());
                }
            }
            case SWITCHOVERS -> {
                var to = world.chance.pick(List.copyOf(world.machines())).id;
                ask(new Command.Switchover(tag(0, 0), to, ""));
            }
            case WRONG_NODE_CONFIRMED -> {
                var one = world.chance.pick(List.copyOf(world.machines()));
                ask(new Command.ConfirmLost(one.id, one.lastIncarnation(), "the operator"));
            }
            case VOTER_CHANGES -> replaceTwo(Set.of());
            case TRUSTING_VOTERS_GO -> {
                var suspicious = suspicious();
                if (suspicious.size() == 2) {
                    replaceTwo(suspicious);
                }
            }
            case TIMING_CHANGES -> {}
        }
    }

    private Set<NodeId> suspicious() {
        return world.log.newest().nodes().values().stream()
                .filter(n -> !world.machine(n.id()).acting.isEmpty())
                .flatMap(n -> n.suspectedBy().stream())
                .collect(Collectors.toSet());
    }

    /** Stops two nodes, removes them from the voters as soon as that is accepted, and adds them again. */
    private void replaceTwo(Set<NodeId> staying) {
        var idle = new ArrayList<Machine>();
        world.machines().stream()
                .filter(m -> m.acting.isEmpty() && m.isUp() && !staying.contains(m.id))
                .forEach(idle::add);
        if (idle.size() + staying.size() < 4 || world.log.newest().nodes().size() < 5) {
            return;
        }
        while (idle.size() > 2) {
            idle.remove(world.chance.below(idle.size()));
        }
        for (var machine : idle) {
            machine.deliver(new NodeEvent.StopRequested());
            for (var i = 1; i < 20; i++) {
                world.agenda.in(i * World.SECOND / 20, () -> ask(new Command.RemoveVoter(machine.id)));
                world.agenda.in(
                        (i + 2) * World.SECOND / 2, () -> ask(new Command.AddVoter(machine.id, NodeRole.VOTER)));
                world.agenda.in((i + 4) * World.SECOND / 2, machine::startNode);
            }
        }
    }

    private void stop(Machine machine) {
        machine.deliver(new NodeEvent.StopRequested());
        world.agenda.in(world.chance.millis(2_000, 15_000), machine::startNode);
    }

    private void ask(Machine at, Command command) {
        if (at.isUp()) {
            world.log.propose(at.id, command);
        }
    }

    private Command anything() {
        var node = world.chance.pick(List.copyOf(world.machines())).id;
        var state = world.log.newest();
        var tags = List.copyOf(state.resources().keySet());
        var tag = tags.isEmpty() ? tag(0, 0) : world.chance.pick(tags);
        var other = tags.isEmpty() ? tag(0, 1) : world.chance.pick(tags);
        return switch (world.chance.below(16)) {
            case 0, 1 -> new Command.Restore(tag, world.chance.happens(0.5) ? null : node);
            case 2 -> new Command.Remove(tag);
            case 3, 4, 5, 6 -> new Command.Switchover(tag, node, "");
            case 7 -> new Command.SetMode(node, world.chance.happens(0.5) ? NodeMode.ONLINE : NodeMode.STANDBY);
            case 8 -> new Command.Depend(tag, other);
            case 9 -> undepend(tag, other);
            case 10 -> new Command.DeleteResource(tag);
            case 11 -> new Command.CreateResource(resource(tag(world.chance.below(3), world.chance.below(4))));
            case 12 -> world.isCombined() ? new Command.Restore(tag, null) : voters(node); // see MembershipChanger
            case 13 -> new Command.ClearFailures(tag);
            default -> confirmLost(tag);
        };
    }

    private Command undepend(Tag tag, Tag other) {
        var all = List.copyOf(world.log.newest().dependencies());
        if (all.isEmpty()) {
            return new Command.Undepend(tag, other);
        }
        var one = world.chance.pick(all);
        return new Command.Undepend(one.parent(), one.child());
    }

    private Command voters(NodeId node) {
        if (world.log.newest().nodes().containsKey(node)) {
            return new Command.RemoveVoter(node);
        }
        world.agenda.in(
                world.chance.millis(500, 5_000), () -> world.machine(node).boot());
        return new Command.AddVoter(node, world.chance.happens(0.7) ? NodeRole.VOTER : NodeRole.WITNESS);
    }

    /**
     * Confirms the loss of a machine that really is off, perhaps before the others suspect it. Names the incarnation that
     * ended with it.
     */
    private Command confirmLost(Tag tag) {
        for (var machine : world.machines()) {
            if (machine.isOff() && machine.lastIncarnation() > 0) {
                return new Command.ConfirmLost(machine.id, machine.lastIncarnation(), "the operator");
            }
        }
        return new Command.Restore(tag, null);
    }

    /** At the end, asks for everything to be in service, repeatedly. What failed on every node is left to the cluster's own retries. */
    void wantEverything() {
        var state = world.log.newest();
        if (state.isStopped()) {
            ask(new Command.StartCluster());
        }
        state.nodes().values().stream()
                .filter(n -> n.mode() != NodeMode.ONLINE && endsStandbys)
                .forEach(n -> ask(new Command.SetMode(n.id(), NodeMode.ONLINE)));
        state.resources().values().stream()
                .filter(r -> !r.wanted())
                .forEach(r -> ask(new Command.Restore(r.tag(), null)));
        state.resources().values().stream()
                .filter(r -> r.monitoring() != Monitoring.ON)
                .forEach(r -> ask(new Command.SetMonitoring(r.tag(), Monitoring.ON)));
        world.agenda.in(World.SECOND, this::wantEverything);
    }

    void ask(Command command) {
        world.machines().stream().filter(Machine::isUp).findFirst().ifPresent(m -> ask(m, command));
    }
}

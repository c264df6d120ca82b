package io.genericark.simulation;

import io.genericark.core.command.Command;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeAddress;
import io.genericark.core.state.NodeRole;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** Under a {@link CombinedPlan}, adds, removes and replaces nodes as operators do, and changes to which nodes hierarchies are extended. */
final class MembershipChanger {
    private static final long STREAM = 0x6D656D62;
    private static final long GAP_MILLIS = 7_000;

    private final World world;
    private final Operator operator;
    private final Chance chance;

    MembershipChanger(World world, Operator operator) {
        this.world = world;
        this.operator = operator;
        chance = new Chance(world.plan.seed() ^ STREAM);
    }

    void start() {
        if (world.isCombined() && world.database == null) { // the simulated database keeps its members
            next();
            carryOut();
        }
    }

    private void next() {
        world.agenda.in(chance.millis(1, 2 * GAP_MILLIS), () -> {
            if (!world.isCalm()) {
                change(world.log.newest());
                next();
            }
        });
    }

    private void change(ClusterState state) {
        var node = chance.pick(List.copyOf(world.machines())).id;
        var hierarchies = Hierarchies.all(state);
        if (!state.nodes().containsKey(node)) {
            var old = chance.happens(0.4) ? chance.pick(List.copyOf(state.voters())) : null;
            var role = chance.happens(0.8) ? NodeRole.VOTER : NodeRole.WITNESS;
            operator.ask(new Command.AddNode(
                    node, role, new NodeAddress(node + ":1", List.of(node + ":2")), new TreeMap<>(), old));
        } else if (state.nodes().size() > 2 && chance.happens(0.2)) {
            operator.ask(new Command.RemoveNode(node));
        } else if (!hierarchies.isEmpty()) {
            var members = chance.pick(hierarchies).members();
            var priority = 10 + chance.below(900);
            var extend = chance.happens(0.7);
            members.forEach(tag ->
                    operator.ask(extend ? new Command.Extend(tag, node, priority) : new Command.Unextend(tag, node)));
        }
    }

    /** What the leader of the log and the nodes do about a change. */
    private void carryOut() {
        world.agenda.in(chance.millis(100, 600), () -> {
            var state = world.log.newest();
            var change = state.reconfiguration().nodes();
            if (change != null) {
                switch (change.next(state)) {
                    case ADD -> add(state, world.machine(Objects.requireNonNull(change.adding())), change.role());
                    case JOIN ->
                        world.machine(Objects.requireNonNull(change.adding())).startNode();
                    case STOP ->
                        world.machine(Objects.requireNonNull(change.removing())).deliver(new NodeEvent.StopRequested());
                    case REMOVE -> remove(Objects.requireNonNull(state.nodes().get(change.removing())));
                }
            }
            carryOut();
        });
    }

    private void add(ClusterState state, Machine machine, NodeRole role) {
        machine.boot();
        machine.startNode();
        if (machine.isUp()) {
            operator.ask(
                    state.store() == null
                            ? new Command.AddVoter(machine.id, role)
                            : new Command.RemoveStore(state.store().id()));
        }
    }

    private void remove(ClusterNode node) {
        if (node.leftovers().keySet().stream().noneMatch(node::mayRun)) {
            operator.ask(new Command.RemoveVoter(node.id()));
        }
    }
}

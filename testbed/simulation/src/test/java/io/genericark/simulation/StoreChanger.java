package io.genericark.simulation;

import io.genericark.core.command.Command;
import io.genericark.core.state.StoreChange;

/** Gives the nodes another store at bad moments, or takes it away for a while. Each node finds the new one as soon as it knows of it. */
final class StoreChanger {
    /** Separates its random stream from all others. */
    private static final long STREAM = 0x6368616E;

    private final World world;
    private final Operator operator;
    private final Chance chance;
    private int made;

    StoreChanger(World world, Operator operator) {
        this.world = world;
        this.operator = operator;
        chance = new Chance(world.plan.seed() ^ STREAM);
    }

    void start() {
        if (world.store.plan().changeGapMillis() > 0) {
            next();
            carryOut();
        }
    }

    private void next() {
        world.agenda.in(chance.millis(1, 2 * world.store.plan().changeGapMillis()), () -> {
            if (!world.isCalm()) {
                var voting = world.log.newest().store();
                operator.ask(voting != null && chance.happens(0.3) ? new Command.RemoveStore(voting.id()) : another());
                next();
            }
        });
    }

    private Command another() {
        made++;
        return new Command.ChooseStore("store-" + made, "place-" + made);
    }

    /** What nodes do: both look for it, and the leader of the log makes it a voter. At the end the nodes have a store in any case. */
    private void carryOut() {
        world.agenda.in(chance.millis(50, 500), () -> {
            var state = world.log.newest();
            var change = state.reconfiguration().store();
            if (change != null) {
                state.nodes().keySet().stream()
                        .filter(id -> !change.foundBy().contains(id))
                        .forEach(id -> find(world.machine(id), change));
            }
            var timing = world.store.plan().timing();
            if (change != null && state.store() == null && change.isFound(state) && timing != null) {
                operator.ask(new Command.AddStore(change.id(), timing));
            } else if (change == null && state.store() == null && world.isCalm()) {
                operator.ask(another());
            }
            carryOut();
        });
    }

    private void find(Machine machine, StoreChange change) {
        var process = machine.process();
        if (process != null
                && world.store.reaches(machine.id)
                && change.equals(process.view().cluster().reconfiguration().store())) {
            world.log.propose(
                    machine.id,
                    new Command.AnswerStore(machine.id, process.view().incarnation(), change.id(), ""));
        }
    }
}

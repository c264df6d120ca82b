package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.state.TimingChange;
import java.util.List;

/** Changes the cluster's timing at bad moments. All nodes agree to each timing, as soon as they know of it. */
final class TimingChanger {
    /** Separates its random stream from all others, so that each seed without changes of timing keeps its meaning. */
    private static final long STREAM = 0x74696D65;

    private static final long GAP_MILLIS = 6_000;

    /**
     * The timings to change between. The last has a short lease and a long release time, so that neither timing of a change
     * covers the other.
     */
    private static final List<Timing> TIMINGS =
            List.of(Timing.DEFAULT, Timing.FAST, Timing.WAN, new Timing(200, 800, 2_500, Timing.DEFAULT.driftPpm()));

    private final World world;
    private final Operator operator;
    private final Chance chance;
    private final long gapMillis;

    TimingChanger(World world, Operator operator) {
        this.world = world;
        this.operator = operator;
        chance = new Chance(world.plan.seed() ^ STREAM);
        var amongOthers = world.plan.maintenanceGapMillis() > 0 && chance.happens(0.5) ? GAP_MILLIS : 0;
        gapMillis = world.plan.habit() == Operator.Habit.TIMING_CHANGES ? world.plan.operatorGapMillis() : amongOthers;
    }

    void start() {
        // with a store, a short lease ends before its vote is taken; 'ark cluster store add' refuses it
        if (gapMillis > 0 && !world.store.exists()) {
            next();
            agree();
        }
    }

    private void next() {
        world.agenda.in(chance.millis(1, 2 * gapMillis), () -> {
            if (!world.isCalm()) {
                operator.ask(new Command.SetTiming(chance.pick(TIMINGS)));
                next();
            }
        });
    }

    private void agree() {
        world.agenda.in(chance.millis(20, 200), () -> {
            var change = world.log.newest().reconfiguration().timing();
            if (change != null && change.stage() == TimingChange.Stage.PROPOSED) {
                world.log.newest().nodes().keySet().stream()
                        .filter(id -> !change.agreed().contains(id))
                        .forEach(id -> agree(id, change));
            }
            agree();
        });
    }

    private void agree(NodeId id, TimingChange change) {
        var process = world.machine(id).process();
        if (process != null
                && change.equals(process.view().cluster().reconfiguration().timing())) {
            world.log.propose(id, new Command.AnswerTiming(id, process.view().incarnation(), change.to(), ""));
        }
    }
}

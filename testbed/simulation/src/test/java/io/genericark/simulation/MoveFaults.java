package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.ActionResult.Outcome;
import io.genericark.core.placement.Placement;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Under some seeds, {@code prepareMove} is slow, fails or never answers, and an operator schedules switchovers. */
final class MoveFaults {
    /** How a node answers. */
    enum Conduct {
        QUICK,
        SLOW,
        FAILS,
        HANGS;

        boolean canAct() {
            return this == QUICK || this == SLOW;
        }
    }

    /** An answer of the kit-host, and how long it takes. */
    record Answer(long nanos, ActionResult result) {}

    private static final long STREAM = 0x6D6F7665;
    private static final int SCHEDULED = 6;

    /** Nodes that always answer in the same way. */
    final SortedMap<NodeId, Conduct> lasting = new TreeMap<>();

    private final World world;
    private final Chance chance;
    private final boolean occur;

    MoveFaults(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ STREAM);
        occur = chance.happens(0.4) || world.plan.seed() >= UnfinishedOperations.FIRST_SEED;
    }

    void start() {
        for (var i = 0; occur && world.preparesMoves && i < SCHEDULED; i++) {
            world.agenda.in(chance.millis(1, world.plan.faultsMillis()), this::schedule);
        }
        if (occur && world.preparesMoves) {
            reportDue();
        }
    }

    private void schedule() {
        var tags = List.copyOf(world.log.newest().resources().keySet());
        var nodes = List.copyOf(world.machines());
        var at = chance.pick(nodes);
        if (!tags.isEmpty() && at.isUp()) {
            var tag = chance.pick(tags);
            world.log.propose(
                    at.id,
                    chance.happens(0.2)
                            ? new Command.CancelSwitchover(tag)
                            : new Command.ScheduleSwitchover(
                                    tag, chance.pick(nodes).id, 0, "02:00", "", KitOverride.NOTHING));
        }
    }

    /** The time of each scheduled switchover comes within seconds. */
    private void reportDue() {
        world.agenda.in(chance.millis(500, 3_000), () -> {
            var at = chance.pick(List.copyOf(world.machines()));
            if (!world.isCalm()) {
                world.log.newest().policies().switchovers().forEach((tag, due) -> {
                    if (due.waits() && at.isUp()) {
                        world.log.propose(
                                at.id, new Command.SwitchoverDue(at.id, at.lastIncarnation(), tag, due.since(), 0));
                    }
                });
                reportDue();
            }
        });
    }

    boolean canAct(NodeId node) {
        return lasting.getOrDefault(node, Conduct.QUICK).canAct();
    }

    Answer answer(Machine machine, ActionOrder order) {
        var isDrawn = occur && !world.isCalm() && chance.happens(0.15);
        var conduct =
                lasting.getOrDefault(machine.id, isDrawn ? chance.pick(List.of(Conduct.values())) : Conduct.QUICK);
        if (!machine.kits.has(order.kit())) {
            return new Answer(
                    chance.millis(2, 50), ActionResult.of(Outcome.POSTPONED, "no kit " + order.kit() + " here"));
        }
        var fine = order.kit().equals(KitHost.BARE)
                ? ActionResult.of(Outcome.UNSUPPORTED, "no prepareMove")
                : ActionResult.OK;
        return switch (conduct) {
            case QUICK -> new Answer(chance.mostlyShort(2, 100), fine);
            case SLOW -> new Answer(chance.millis(order.timeoutMillis() / 2, order.timeoutMillis()), fine);
            case FAILS ->
                new Answer(chance.millis(2, order.timeoutMillis()), ActionResult.of(Outcome.FAILED, "not now"));
            case HANGS -> new Answer(600 * World.SECOND, ActionResult.of(Outcome.TIMED_OUT, "no answer"));
        };
    }

    /** The longest pause that a refused move may still have before it. */
    long pauseNanos() {
        return world.log.newest().placements().values().stream()
                .mapToLong(p ->
                        p.move() == null ? 0 : Placement.pauseMillis(p.move().retries()) * 1_000_000)
                .max()
                .orElse(0);
    }
}

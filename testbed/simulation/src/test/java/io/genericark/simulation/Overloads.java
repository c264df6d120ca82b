package io.genericark.simulation;

import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.command.Command;
import io.genericark.core.kit.KitHostRestarts;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.ActionResult.Outcome;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.resource.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Under some seeds, kit-hosts get no CPU time, stay slow, do not start or keep ending, each for many seconds. Nodes keep their leases. */
final class Overloads {
    private static final Set<Safeguard> SAFEGUARDS = Set.of(
            Safeguard.STALL_DOES_NOT_COUNT,
            Safeguard.STALL_EXCUSE_ENDS,
            Safeguard.KIT_HOST_BACKS_OFF,
            Safeguard.KIT_HOST_FAILURE_IS_REPORTED);

    /** Separates this random stream from all others. */
    private static final long STREAM = 0x6C6F6164;

    private static final long TICK_NANOS = World.SECOND / 2;

    enum Kind {
        /** Every action times out, and its answer is late. */
        STARVED,
        /** Restores and removes are often postponed. */
        LOADS_SLOWLY,
        DOES_NOT_START,
        /** The kit-host keeps ending, but lives for more than ten seconds each time. */
        KEEPS_ENDING
    }

    record Answer(long afterNanos, ActionResult result) {}

    /** What one machine suffers from, and what its node makes of that. */
    final class Overload {
        final Kind kind;
        final KitHostRestarts restarts = new KitHostRestarts(world.safeguards);
        final List<Long> starts = new ArrayList<>();
        private final long sinceNanos = world.agenda.now();
        private long untilNanos;
        private boolean isUp;

        Overload(Kind kind, long untilNanos) {
            this.kind = kind;
            this.untilNanos = untilNanos;
        }
    }

    final Chance chance;
    private final World world;
    private final Map<Machine, Overload> present = new HashMap<>();
    private boolean occur;

    /** Whether the run ends with a {@link LastingOverload}. */
    boolean last;

    Overloads(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ STREAM);
        occur = chance.happens(0.15) || Boolean.getBoolean("ark.overloads");
        last = occur && chance.happens(0.3);
    }

    /** Switches overloads off for a mutation, so that the seeds that were found without them keep their meaning. */
    void only(Safeguard removed) {
        occur = false;
        last = SAFEGUARDS.contains(removed);
    }

    void start() {
        if (occur) {
            world.agenda.in(chance.millis(1_000, 15_000), this::strike);
        }
    }

    private void strike() {
        var left = world.plan.faultsMillis() * 1_000_000 - world.agenda.now();
        if (left > 0) {
            var machine = chance.pick(List.copyOf(world.machines()));
            if (!present.containsKey(machine)) {
                begin(machine, chance.pick(List.of(Kind.values())), Math.min(left, chance.millis(3_000, 25_000)));
            }
            start();
        }
    }

    Overload begin(Machine machine, Kind kind, long forNanos) {
        world.trace.add(
                world.agenda.now(), machine.id, () -> "its kit-host: " + kind + " for " + forNanos / 1e9 + " s");
        var overload = new Overload(kind, world.agenda.now() + forNanos);
        present.put(machine, overload);
        tick(machine, overload);
        return overload;
    }

    boolean starves(Machine machine) {
        var overload = present.get(machine);
        return overload != null && overload.kind == Kind.STARVED && world.agenda.now() < overload.untilNanos;
    }

    /** For how long this machine has been overloaded. */
    long nanosOf(Machine machine) {
        var overload = present.get(machine);
        return overload == null ? 0 : world.agenda.now() - overload.sinceNanos;
    }

    /** Ends the overloads that would last. */
    void heal() {
        present.values().forEach(overload -> overload.untilNanos = world.agenda.now());
    }

    /** True while no overload lasts, and none is reported. */
    boolean areOver() {
        return present.isEmpty();
    }

    private void tick(Machine machine, Overload overload) {
        var now = world.agenda.now();
        var lasts = now < overload.untilNanos;
        if (lasts && overload.kind == Kind.STARVED) {
            machine.deliverSoon(new NodeEvent.KitHostStarved(TICK_NANOS));
        } else if (lasts && overload.kind != Kind.LOADS_SLOWLY) {
            restart(machine, overload, now);
        }
        var isReported = report(machine, lasts ? overload : null);
        if (lasts || !isReported) {
            world.agenda.in(TICK_NANOS, () -> tick(machine, overload));
        } else {
            present.remove(machine);
        }
    }

    private void restart(Machine machine, Overload overload, long now) {
        var life = overload.kind == Kind.KEEPS_ENDING ? 11 * World.SECOND : 0;
        overload.restarts.wanted(now);
        if (!overload.isUp && now >= overload.restarts.nextStartNanos()) {
            overload.isUp = true;
            overload.starts.add(now);
            if (overload.kind == Kind.KEEPS_ENDING) {
                overload.restarts.ready(now);
            }
        }
        if (overload.isUp && now >= overload.starts.getLast() + life) {
            overload.isUp = false;
            overload.restarts.failed("it has ended", now);
            if (machine.runs()) {
                machine.kitHost.kill("it has ended");
            }
        }
    }

    /** Reports a machine's overload as a node reports its problems. Returns whether the log has them. */
    private boolean report(Machine machine, @Nullable Overload overload) {
        var node = world.log.newest().nodes().get(machine.id);
        if (node == null) {
            return true;
        }
        var problems = new ArrayList<>(node.problems());
        problems.removeIf(problem -> problem.title().is(MessageId.KIT_HOST_DOWN));
        if (overload != null) {
            overload.restarts.problem(machine.id, world.agenda.now()).ifPresent(problems::add);
        }
        var isReported = problems.equals(node.problems());
        if (!isReported && machine.isUp()) {
            world.log.propose(machine.id, new Command.ReportNode(machine.id, node.incarnation(), problems));
        }
        return isReported;
    }

    /** How the order ends instead of as usual, or null. */
    @Nullable
    Answer answer(Machine machine, ActionOrder order) {
        var overload = present.get(machine);
        if (overload == null || world.agenda.now() >= overload.untilNanos) {
            return null;
        }
        var timeout = order.timeoutMillis();
        var mayWait = order.action() == Action.RESTORE || order.action() == Action.REMOVE;
        return switch (overload.kind) {
            case STARVED ->
                order.kit().equals(KitHost.BARE) && !mayWait
                        ? null
                        : answer(
                                timeout,
                                timeout + 8_000,
                                order.action() == Action.QUICK_CHECK ? Outcome.UNANSWERED : Outcome.TIMED_OUT);
            case LOADS_SLOWLY -> mayWait && chance.happens(0.7) ? answer(2, timeout, Outcome.POSTPONED) : null;
            case DOES_NOT_START, KEEPS_ENDING -> {
                if (overload.isUp) {
                    yield null;
                } else if (mayWait && !overload.restarts.doesNotStart()) {
                    yield answer(timeout, timeout, Outcome.POSTPONED);
                }
                yield answer(
                        timeout, timeout, order.action() == Action.RESTORE ? Outcome.NOT_STARTED : Outcome.TIMED_OUT);
            }
        };
    }

    private Answer answer(long fromMillis, long toMillis, Outcome outcome) {
        return new Answer(chance.millis(fromMillis, toMillis), ActionResult.of(outcome, "overload"));
    }
}

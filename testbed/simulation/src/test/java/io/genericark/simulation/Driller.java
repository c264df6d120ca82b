package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillStep;
import io.genericark.core.drill.agent.DrillAgent;
import io.genericark.core.drill.agent.DrillEffect;
import io.genericark.core.drill.agent.OutageMeter;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.placement.Colocation;
import io.genericark.core.state.ClusterState;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Under some seeds, asks for drills at any moment, schedules and cancels some, gives services neighbours, and runs the real {@link DrillAgent} of each node process. No fault is injected
 * twice, every drill ends, and no fault is left then.
 */
final class Driller implements Invariant {
    /** Separates its random stream from all others, so that each seed without drills keeps its meaning. */
    private static final long STREAM = 0x6472696C;

    private static final double SEEDS = 0.25;
    private static final long GAP_MILLIS = 1_500;
    private static final long TICK_NANOS = World.SECOND / 20;
    private static final DrillAgent.Machine ABLE = new DrillAgent.Machine("simulated", Set.of(), "");
    static final List<DrillCase> CASES = List.copyOf(EnumSet.complementOf(EnumSet.of(DrillCase.RETURN)));

    /** What belongs to one node process. */
    private static final class Part {
        final NodeProcess process;
        final DrillAgent agent = new DrillAgent();
        long heartbeatsCutUntil = Long.MIN_VALUE;
        long storeCutUntil = Long.MIN_VALUE;

        Part(NodeProcess process) {
            this.process = process;
        }
    }

    private final World world;
    private final Operator operator;
    private final Chance chance;

    /** A separate random stream for further variations, so that they leave the other draws of a seed unchanged. */
    private final Chance variations;

    private final DrillsEndTheirOutages outages;
    private final Map<NodeId, Part> parts = new TreeMap<>();
    private final Set<Long> injected = new TreeSet<>();

    /** The cases whose steps have passed. */
    final Set<DrillCase> passed = EnumSet.noneOf(DrillCase.class);

    boolean occur;

    Driller(World world, Operator operator) {
        this.world = world;
        this.operator = operator;
        chance = new Chance(world.plan.seed() ^ STREAM);
        variations = new Chance(~world.plan.seed() ^ STREAM);
        outages = new DrillsEndTheirOutages(world);
        occur = chance.happens(SEEDS) && world.safeguards.containsAll(Safeguard.ALL);
    }

    void start() {
        if (occur) {
            world.invariants.add(this);
            world.invariants.add(outages);
            ask();
            tick();
        }
    }

    /** Plays one more drill in the settled cluster. */
    void playOneMore() {
        if (occur) {
            outages.play();
        }
    }

    private void ask() {
        world.agenda.in(chance.millis(1, 2 * GAP_MILLIS), () -> {
            if (world.isCalm()) {
                return;
            }
            var state = world.log.newest();
            var tags = List.copyOf(state.resources().keySet());
            if (state.drills().running() != null && chance.happens(0.1)) {
                operator.ask(Command.CancelDrill.of(state, state.drills().lastId()));
            } else if (state.drills().running() != null && variations.happens(0.5)) {
                operator.ask(new Command.SetSite(
                        variations.pick(List.copyOf(world.machines())).id, variations.pick(List.of("", "tokyo"))));
            } else if (!tags.isEmpty()) {
                var tag = chance.pick(tags);
                var cases = Stream.generate(() -> chance.pick(CASES)).limit(1 + chance.below(2));
                var plan = DrillPlan.of(tag, cases.toList(), chance.pick(List.of(2_000L, 10_000L)));
                if (variations.happens(0.1)) {
                    var others = new TreeSet<>(List.of(tag));
                    operator.ask(new Command.SetColocation(
                            variations.pick(tags),
                            variations.happens(0.5)
                                    ? Colocation.ANY.withNeverWith(others)
                                    : Colocation.ANY.withOnlyWith(others)));
                }
                operator.ask(new Command.StartDrill(
                        variations.happens(0.2) ? scheduled(plan) : plan,
                        state.drills().lastId()));
            }
            ask();
        });
    }

    private DrillPlan scheduled(DrillPlan plan) {
        var at = (world.agenda.now() + variations.millis(1, 3_000)) / 1_000_000;
        var window = variations.pick(List.of(1_000L, 5_000L));
        return new DrillPlan(
                plan.tag(), plan.cases(), null, plan.probe(), null, plan.timeoutMillis(), at, window, plan.warnings());
    }

    private void tick() {
        for (var machine : world.machines()) {
            var process = machine.process();
            if (process != null && machine.isUp()) {
                var known = parts.get(machine.id);
                var part = known != null && known.process == process ? known : new Part(process);
                parts.put(machine.id, part);
                var now = machine.clock.read(world.agenda.now());
                part.agent
                        .step(process.view(), ABLE, new OutageMeter(), world.agenda.now() / 1_000_000, now)
                        .forEach(effect -> perform(machine, part, effect, now));
                keepCut(machine, part, now);
            }
        }
        world.agenda.in(TICK_NANOS, this::tick);
    }

    private void keepCut(Machine machine, Part part, long now) {
        if (now < part.heartbeatsCutUntil) {
            for (var other : world.machines()) {
                world.network.filter(machine.id, other.id, TICK_NANOS + 1);
                world.network.filter(other.id, machine.id, TICK_NANOS + 1);
            }
        }
        if (now < part.storeCutUntil) {
            world.store.cut(machine.id, TICK_NANOS + 1);
        }
    }

    private void perform(Machine machine, Part part, DrillEffect effect, long now) {
        world.trace.add(world.agenda.now(), machine.id, () -> "drill -> " + effect);
        switch (effect) {
            case DrillEffect.Propose(Command command) -> world.log.propose(machine.id, command);
            case DrillEffect.Post(NodeEvent event) -> {
                world.disturbances.kit(machine);
                machine.deliver(event);
            }
            case DrillEffect.CutHeartbeats(long until) -> part.heartbeatsCutUntil = cut(part, until, now);
            case DrillEffect.CutStore(long until) -> part.storeCutUntil = cut(part, until, now);
            case DrillEffect.ReadStore(String store) -> world.store.read(machine, store);
            case DrillEffect.KillService(Tag tag) -> {
                once(part);
                var resource = world.log.newest().resources().get(tag);
                // a kit without a quickCheck notices nothing, by design
                if (machine.acting.works(tag)
                        && resource != null
                        && !resource.kit().equals(KitHost.BARE)) {
                    machine.acting.set(tag, RunningResources.Condition.BROKEN);
                    world.disturbances.kit(machine);
                    machine.deliver(new NodeEvent.ProcessExited(tag));
                }
            }
            case DrillEffect.KillNode() -> {
                once(part);
                machine.endNode("killed by a drill");
                world.agenda.in(chance.millis(20, 2_000), machine::startNode);
            }
        }
    }

    private long cut(Part part, long until, long now) {
        if (until > now) {
            once(part);
        }
        return until;
    }

    private void once(Part part) {
        var run = Objects.requireNonNull(part.process.view().cluster().drills().running());
        if (!injected.add(run.since())) {
            throw new Violation(this, world, "the fault of this step is injected a second time: " + run);
        }
    }

    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        var run = before.drills().running();
        if (run == null || after.drills().running() != null) {
            return;
        }
        var drill = after.drills().finished().getLast();
        drill.steps().stream()
                .filter(step -> step.result() == DrillResult.PASSED)
                .forEach(step -> passed.add(step.kind()));
        var tried = drill.steps().stream().map(DrillStep::kind).filter(kind -> kind != DrillCase.RETURN);
        var isAsBefore = run.homes().entrySet().stream()
                .allMatch(home ->
                        home.getValue().equals(after.placementOf(home.getKey()).owner())
                                && after.placementOf(home.getKey()).failedOn().keySet().stream()
                                        .noneMatch(run.home()::equals));
        if (drill.result() == DrillResult.PASSED
                && !(isAsBefore && tried.toList().equals(drill.plan().cases()))) {
            throw new Violation(this, world, "it has passed, but was not tried or has left a trace: " + drill);
        }
    }

    @Override
    public void ended(World world) {
        parts.forEach((id, part) -> {
            var now = world.machine(id).clock.read(world.agenda.now());
            if (part.agent.isBusy() || now < part.heartbeatsCutUntil || now < part.storeCutUntil) {
                throw new Violation(this, world, id + " is still at a drill, or has a fault of one");
            }
        });
    }
}

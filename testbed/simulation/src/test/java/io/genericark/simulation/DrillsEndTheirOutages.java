package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.health.DrillProblems;
import io.genericark.core.machine.DrillChecks;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * After a drill, everything runs that ran before. Among other faults, a drill does not end while a neighbour is down that its return would
 * start. When the cluster has settled, {@link #play} runs one more drill, after which every resource has to work again.
 */
final class DrillsEndTheirOutages implements Invariant {
    private static final long STREAM = 0x61667465;
    private static final Tag NEIGHBOUR = new Tag("neighbour");
    private static final long TIMEOUT_MILLIS = 15_000;
    private static final long PATIENCE_NANOS = 400 * World.SECOND;

    private final World world;
    private final Chance chance;

    DrillsEndTheirOutages(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ STREAM);
    }

    @Override
    public void decided(World world, Command command, ClusterState before, ClusterState after) {
        var run = before.drills().running();
        var isPlacedByOperator = command instanceof Command.Switchover || command instanceof Command.Restore;
        if (run == null
                || after.drills().running() != null
                || !after.has(Feature.DRILLS_GIVE_BACK)
                || isPlacedByOperator
                || run.step() != DrillCase.RETURN
                || run.stage() != DrillRun.Stage.WAITING
                || !couldReturn(after, run)) {
            return;
        }
        run.homes().forEach((key, home) -> {
            var hierarchy = Hierarchies.of(after, key);
            if (after.anyWanted(hierarchy)
                    && after.placementOf(key).phase() == Phase.OUT
                    && ColocationConstraints.obstacle(after, hierarchy, home) != null) {
                throw new Violation(
                        this,
                        world,
                        key + " stays down: " + after.drills().finished().getLast());
            }
        });
    }

    private static boolean couldReturn(ClusterState state, DrillRun run) {
        var hierarchy = Hierarchies.of(state, run.plan().tag());
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.owner();
        return run.homes().containsKey(hierarchy.key())
                && placement.phase() == Phase.PLACED
                && placement.preparing().isEmpty()
                && owner != null
                && !owner.equals(run.home())
                && !placement.failedOn().containsKey(run.home())
                && Candidates.obstacleOnRequest(state, hierarchy, run.home()) == null
                && !Objects.requireNonNull(state.nodes().get(run.home()))
                        .health()
                        .sick()
                && !Maintenance.includes(state, hierarchy, owner);
    }

    /** A drill without other faults: with a new neighbour, and with commands that are about something else. */
    void play() {
        if (world.silent.exists()) {
            return;
        }
        Hierarchies.withPlacement(world.log.newest(), Placement::remembersFailures)
                .forEach(each -> world.submit(new Command.ClearFailures(each.key())));
        await("the cluster has not settled again", () -> SettledCheck.is(world));
        var settled = world.log.newest();
        var served = settled.resources().keySet().stream()
                .filter(tag -> DrillChecks.isServed(settled, tag))
                .toList();
        if (!settled.has(Feature.DRILLS_GIVE_BACK) || served.isEmpty()) {
            return;
        }
        var tag = chance.pick(served);
        var drawn = DrillPlan.of(tag, List.of(chance.pick(Driller.CASES)), TIMEOUT_MILLIS);
        var switchover = DrillPlan.of(tag, List.of(DrillCase.SWITCHOVER), TIMEOUT_MILLIS);
        if (DrillChecks.obstacle(settled, switchover).isPresent()) {
            return;
        }
        addNeighbour(
                settled,
                tag,
                Objects.requireNonNull(DrillChecks.resolved(settled, switchover).to()));
        await("the neighbour has not started", () -> SettledCheck.is(world));

        var working = world.log.newest().resources().keySet().stream()
                .filter(this::works)
                .toList();
        var isDegraded =
                DrillProblems.degradation(world.log.newest(), drawn.warnings()).isPresent();
        var plan = !isDegraded
                        && chance.happens(0.6)
                        && DrillChecks.obstacle(world.log.newest(), drawn).isEmpty()
                ? drawn
                : switchover;
        world.trace.add(world.agenda.now(), "*", () -> "one more drill: " + plan);
        world.submit(new Command.StartDrill(plan, world.log.newest().drills().lastId()));
        var id = world.log.newest().drills().lastId();
        if (world.log.newest().drills().running() == null) {
            return;
        }
        if (isDegraded) { // as if the nodes had been ready before: the observer misses the beginning, and the drill
            // fails
            settled.nodes()
                    .values()
                    .forEach(node ->
                            world.submit(new Command.DrillReady(node.id(), node.incarnation(), id, "simulated")));
        }
        for (var command : List.of(
                new Command.SetSite(chance.pick(List.copyOf(settled.nodes().keySet())), "kyoto"),
                new Command.SetParameters(NEIGHBOUR, new TreeMap<>(Map.of("note", "new"))),
                new Command.CancelDrill(chance.happens(0.3) ? id : 0, DrillResult.PASSED))) {
            world.agenda.in(chance.mostlyShort(50, 2_000), () -> submitDuringDrill(command));
        }
        await("the cluster has not settled after the drill", () -> SettledCheck.is(world));

        var drill = world.log.newest().drills().find(id).orElseThrow();
        var down = working.stream().filter(each -> !works(each)).toList();
        if (!down.isEmpty() || drill.result() == DrillResult.ABORTED) {
            throw new Violation(this, world, "down: " + down + ", after " + drill);
        }
    }

    private void submitDuringDrill(Command command) {
        if (world.log.newest().drills().running() != null) {
            world.submit(command);
            world.disks.storedEverywhere(world.log.newest().index());
        }
    }

    /** Adds a service that follows the drilled one, or has to make way for it, with or without another node to move to. */
    private void addNeighbour(ClusterState state, Tag drilled, NodeId target) {
        var policy = Objects.requireNonNull(state.resources().get(drilled)).policy();
        world.submit(
                new Command.CreateResource(Resource.of(NEIGHBOUR, KitHost.PLAIN, NEIGHBOUR.value(), new TreeMap<>())
                        .withPolicy(policy)));
        var others = new TreeSet<>(List.of(drilled));
        var follows = chance.happens(0.3);
        world.submit(new Command.SetColocation(
                NEIGHBOUR, follows ? Colocation.ANY.withOnlyWith(others) : Colocation.ANY.withNeverWith(others)));
        var home = follows ? Objects.requireNonNull(state.placementOf(drilled).owner()) : target;
        if (chance.happens(0.5)) {
            state.nodes().keySet().stream()
                    .filter(node -> !node.equals(home))
                    .forEach(node -> world.submit(new Command.Unextend(NEIGHBOUR, node)));
        }
        world.submit(new Command.Restore(NEIGHBOUR, home));
    }

    private boolean works(Tag tag) {
        return world.machines().stream().anyMatch(machine -> machine.acting.works(tag));
    }

    private void await(String otherwise, BooleanSupplier condition) {
        var latest = world.agenda.now() + PATIENCE_NANOS;
        while (!condition.getAsBoolean()) {
            if (world.agenda.now() > latest) {
                throw new Violation(this, world, otherwise + ": " + SettledCheck.obstacle(world));
            }
            world.until(world.agenda.now() + World.SECOND);
            world.startAll();
        }
    }
}

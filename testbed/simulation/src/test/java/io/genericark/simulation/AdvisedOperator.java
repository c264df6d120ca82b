package io.genericark.simulation;

import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Remedy;
import io.genericark.core.command.Command;
import io.genericark.core.health.ClusterProblems;
import io.genericark.core.health.HealthProblems;
import io.genericark.core.health.Problem;
import io.genericark.core.node.Activity;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.Hierarchies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Once the faults have healed, does only what the status advises, and nothing that is not true: the cluster must become ok, with every wanted
 * service running. Of several options it takes any, so each must lead on. A problem whose advice is only to look must pass by itself.
 */
final class AdvisedOperator implements Invariant {
    private static final long STREAM = 0x61647669;
    private static final long PAUSE_NANOS = 4 * World.SECOND;
    private static final int MOST_ROUNDS = 80;

    private final World world;
    private final Chance chance;
    /** If set, a service that works is not stopped by hand until it has returned to its node once and is blocked again. */
    private final boolean sparesUsers;

    /** The epoch in which each resource was first to be stopped by hand. */
    private final Map<Tag, Long> firstBlocked = new HashMap<>();

    private AdvisedOperator(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ STREAM);
        sparesUsers = chance.happens(0.5);
    }

    static void play(World world) {
        new AdvisedOperator(world).play();
    }

    private void play() {

        var earlier = Set.<String>of();
        for (var round = 0; round < MOST_ROUNDS; round++) {
            world.until(world.agenda.now() + PAUSE_NANOS);
            var problems = ClusterProblems.of(world.log.newest());
            if (!hasQuorum()) {
                world.startAll(); // as ark cluster quorum advises
            } else if (world.log.newest().formatLevel() < FormatLevels.NEWEST) {
                ask(new Command.FinishUpgrade(
                        FormatLevels.NEWEST, new TreeSet<>())); // earlier levels lack some ways out
            } else if (onlyDecisionsAreLeft(problems)
                    && keys(problems).equals(earlier)
                    && world.log.isQuiet()
                    && notRunning().isEmpty()) {
                return;
            } else {
                var lasting = earlier;
                follow(Stream.concat(problems.stream().filter(problem -> lasting.contains(problem.key())), refusals())
                        .toList());
            }

            earlier = keys(problems);
        }
        var problems = ClusterProblems.of(world.log.newest());
        throw new Violation(
                this,
                world,
                problems.isEmpty()
                        ? "the cluster is ok, but " + notRunning() + " does not run"
                        : "the advice does not lead out: "
                                + problems.stream().map(Problem::sentence).toList());
    }

    private static Set<String> keys(List<Problem> problems) {
        return problems.stream().map(Problem::key).collect(Collectors.toSet());
    }

    /**
     * Whether the remaining problems need an operator's decision. The random commands may have defined what cannot work,
     * such as two voters, or services that exclude each other on their only node.
     */
    private boolean onlyDecisionsAreLeft(List<Problem> problems) {
        var state = world.log.newest();
        var undecided = problems.stream()
                .filter(problem -> problem.kind() == Problem.Kind.OUTAGE && needsDecision(problem))
                .flatMap(problem -> Hierarchies.of(state, new Tag(problem.subject())).members().stream())
                .map(Tag::value)
                .toList();
        return problems.stream()
                .allMatch(problem -> needsDecision(problem)
                        || (undecided.contains(problem.subject())
                                && options(problem).isEmpty()));
    }

    private static boolean needsDecision(Problem problem) {
        var remedies = problem.advice().options().stream().flatMap(List::stream).toList();
        return remedies.stream().anyMatch(Remedy.Decision.class::isInstance)
                && remedies.stream()
                        .allMatch(remedy -> remedy instanceof Remedy.Decision || remedy instanceof Remedy.Inspection);
    }

    private boolean hasQuorum() {
        return world.log.isLed()
                && world.machines().stream()
                        .flatMap(machine -> Stream.ofNullable(machine.process()))
                        .anyMatch(process -> process.view().activity() == Activity.HOLDING);
    }

    /** What the status calls in service, although it is not. What its operator has put in maintenance need not run. */
    private List<Tag> notRunning() {
        var state = world.log.newest();
        return state.resources().values().stream()
                .filter(Resource::wanted)
                .map(Resource::tag)
                .filter(tag -> {
                    var owner = state.placementOf(tag).owner();
                    return owner != null
                            && !(world.machine(owner).acting.works(tag)
                                    || Maintenance.includes(state, Hierarchies.of(state, tag), owner));
                })
                .toList();
    }

    /** The refused switchovers. The status has those only as notes, because their command has printed the advice. */
    private Stream<Problem> refusals() {
        var state = world.log.newest();
        return Hierarchies.all(state).stream()
                .flatMap(hierarchy -> HealthProblems.planned(state, hierarchy).stream())
                .filter(problem -> problem.severity() == Severity.INFO);
    }

    private void follow(List<Problem> problems) {
        var options =
                problems.stream().flatMap(problem -> options(problem).stream()).toList();
        if (!options.isEmpty()) {
            var option = chance.pick(options);
            world.trace.add(
                    world.agenda.now(),
                    "*",
                    () -> "advised: " + option.stream().map(Remedy::text).toList());
            option.forEach(this::carryOut);
        }
    }

    private List<List<Remedy>> options(Problem problem) {
        var all = problem.advice().options().stream()
                .filter(option -> option.stream().noneMatch(Remedy.Decision.class::isInstance)
                        && !option.stream().allMatch(Remedy.Inspection.class::isInstance))
                .toList();
        var hasWayBack = all.stream()
                .flatMap(List::stream)
                .anyMatch(remedy -> remedy instanceof Remedy.Request(var _, var command)
                        && !(command instanceof Command.ClearFailures || command instanceof Command.ConfirmReleased));
        return all.stream()
                .filter(option -> !sparesUsers || !hasWayBack || option.stream().noneMatch(this::stopsWhatWorks))
                .toList();
    }

    private boolean stopsWhatWorks(Remedy remedy) {
        return remedy instanceof Remedy.Work(var _, var _, NodeId node, Tag tag)
                && node != null
                && tag != null
                && world.machine(node).acting.works(tag)
                && !hasReturned(tag);
    }

    private boolean hasReturned(Tag tag) {
        var epoch = world.log.newest().placementOf(tag).epoch();
        return firstBlocked.computeIfAbsent(tag, _ -> epoch) != epoch;
    }

    private void carryOut(Remedy remedy) {
        switch (remedy) {
            case Remedy.Request request -> ask(request.command());
            case Remedy.Work work -> carryOut(work);
            case Remedy.Inspection _, Remedy.Decision _ -> {}
        }
    }

    private void ask(Command command) {
        world.machines().stream()
                .filter(machine -> machine.isUp() && world.log.reaches(machine.id))
                .findFirst()
                .ifPresent(at -> world.log.propose(at.id, command));
    }

    private void carryOut(Remedy.Work work) {
        if (work.task() == Remedy.Task.REPAIR) {
            world.moves.lasting.clear();
            world.kitEditor.push();
            return;
        }
        var machine = world.machine(Objects.requireNonNull(work.node()));
        switch (work.task()) {
            case START_NODE -> {
                machine.boot();
                machine.startNode();
            }
            case POWER_OFF -> machine.crash();
            case RESTART_MACHINE -> world.crash(machine);
            case STOP_BY_HAND -> world.operator.stopByHand(machine, Objects.requireNonNull(work.tag()));
            case REPAIR -> {}
        }
    }
}

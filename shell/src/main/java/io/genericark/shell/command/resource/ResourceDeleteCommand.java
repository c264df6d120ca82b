package io.genericark.shell.command.resource;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.session.CommandFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@picocli.CommandLine.Command(
        name = "delete",
        description = "Deletes stopped resources that have no dependencies, or stops and deletes whole services.")
final class ResourceDeleteCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", arity = "1..*", completionCandidates = TagNames.class)
    private List<Tag> tags = List.of();

    @Option(names = "--service", description = "stop the whole service, and delete all its resources; asks first")
    private boolean service;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "2m",
            description = "how long to wait for the result; default: ${DEFAULT-VALUE}")
    private Duration timeout = Duration.ZERO;

    /** Removes dependencies only after the stop has ended, so that nothing runs without what it needs. */
    @Override
    public Integer call() throws InterruptedException {
        var snapshot = ark().node().bareSnapshot();
        var state = snapshot.state();
        service |= tags.stream().allMatch(state::isServiceName);
        if (!service) {
            tags.stream().filter(state::isServiceName).forEach(name -> Lookup.resource(snapshot, name));
        }
        if (tags.size() == 1 && !service && !planning.isPlan()) {
            return submitter().now(new Command.DeleteResource(tags.getFirst()));
        }
        var services = Lookup.services(snapshot, tags);
        var stop = GroupStop.ofServices(
                state,
                services.stream()
                        .filter(each -> service && !isStopped(state, each))
                        .toList());
        var stops = stop.commands("");
        var deletions = deletions(state, services);
        submitter().requirePermitted(deletions);
        var steps = Plans.stepsInStages(snapshot, List.of(stops, deletions));
        var all = Stream.concat(stops.stream(), deletions.stream()).toList();
        if (planning.isPlan()) {
            return plans().printSteps(snapshot, all, steps);
        }
        if (service && !yes) {
            plans().confirmSteps(snapshot, all, steps);
        } else {
            plans().warnOfBystanders(snapshot, all); // the review of the first stage would call them stopped
        }
        if (!stops.isEmpty()) {
            await(stop, stops);
        }
        return submitter().now(deletions, Message.of("ark resource list, and delete what is left"));
    }

    private void await(GroupStop stop, List<Command> stops) throws InterruptedException {
        ark().node().requireClient();
        var submitter = submitter();
        stops.subList(0, stops.size() - 1).forEach(submitter::quietly);
        try {
            submitter.quietly(stops.getLast(), WaitOptions.atMost(timeout), now -> stop.progress(submitter, now));
        } catch (CommandFailure e) {
            throw e.exit()
                    .failure("{}\nNothing was deleted. When the service has stopped, repeat the command", e.message());
        }
    }

    private List<Command> deletions(ClusterState state, List<Hierarchy> services) {
        var doomed = services.stream()
                .flatMap(each -> each.restoreOrder().reversed().stream())
                .filter(tag -> service || tags.contains(tag))
                .toList();
        var dependencies = state.dependencies().stream()
                .filter(needs -> doomed.contains(needs.parent()) && doomed.contains(needs.child()))
                .filter(needs -> service || isStopped(state, Hierarchies.of(state, needs.parent())))
                .<Command>map(needs -> new Command.Undepend(needs.parent(), needs.child()));
        return Stream.concat(dependencies, doomed.stream().map(Command.DeleteResource::new))
                .toList();
    }

    private static boolean isStopped(ClusterState state, Hierarchy hierarchy) {
        return !state.anyWanted(hierarchy) && state.placementOf(hierarchy.key()).phase() == Phase.OUT;
    }
}

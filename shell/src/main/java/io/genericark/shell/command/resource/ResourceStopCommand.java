package io.genericark.shell.command.resource;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Stops;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@picocli.CommandLine.Command(
        name = "stop",
        description = "Stops resources and everything that needs them, or whole services; asks first.")
final class ResourceStopCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", arity = "1..*", completionCandidates = TagNames.class)
    private List<Tag> tags = List.of();

    @Option(names = "--service", description = "stop the whole service, also what TAG needs")
    private boolean service;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private GroupOptions members = new GroupOptions();

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = ark().node().bareSnapshot();
        var stop = stop(snapshot);
        var commands = stop.commands(ark().reason());
        var left = left(snapshot, commands);
        if (planning.isPlan()) {
            return plans().printSteps(snapshot, commands, steps(snapshot, commands, left));
        }
        if (!yes) {
            plans().confirm(snapshot, commands, steps(snapshot, commands, left));
        }
        var code = submitter().services(commands, wait, now -> stop.progress(submitter(), now));
        left.forEach(text -> printErr("note: {}", text));
        return code;
    }

    private GroupStop stop(ClusterSnapshot snapshot) {
        if (!service) {
            return new GroupStop(tags.stream()
                    .distinct()
                    .map(tag -> members.resolve(ark(), tag))
                    .toList());
        }
        allowOnly("--service", "TAG", "--service", "--plan", "--reason", "--yes", "--no-wait", "--timeout");
        return GroupStop.ofServices(snapshot.state(), Lookup.services(snapshot, tags));
    }

    private static List<Step> steps(ClusterSnapshot snapshot, List<Command> commands, List<Message> left) {
        var steps = new ArrayList<>(Plans.steps(snapshot, commands));
        left.forEach(text -> steps.add(new Step(Step.Kind.DECIDED, text)));
        return steps;
    }

    /** What keeps running of each service. */
    private List<Message> left(ClusterSnapshot snapshot, List<Command> commands) {
        if (service || !ark().node().runsServices()) {
            return List.of();
        }
        var after = Plans.after(snapshot, commands);
        return tags.stream()
                .filter(after.resources()::containsKey)
                .flatMap(tag -> Stops.rest(after, tag).stream())
                .distinct()
                .toList();
    }
}

package io.genericark.shell.command.resource;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.definition.Restarts;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.Progress;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@picocli.CommandLine.Command(
        name = "restart",
        description = "Restarts resources and everything that needs them, or whole services; asks first.")
final class ResourceRestartCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", arity = "1..*", completionCandidates = TagNames.class)
    private List<Tag> tags = List.of();

    @Option(names = "--service", description = "restart the whole service, also what TAG needs")
    private boolean service;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    /** Submits each restart as one command, so that no interruption can leave it stopped. */
    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        var services = Lookup.services(snapshot, tags);
        for (var tag : tags) {
            if (service ? !snapshot.state().anyWanted(Lookup.service(snapshot, tag)) : !snapshot.isWanted(tag)) {
                throw Exit.REFUSED.failure("{} is not in service; start it: ark resource start {}", tag, tag);
            }
        }
        var state = snapshot.state();
        var reason = ark().reason();
        var restarts = services.stream()
                .flatMap(each -> service
                        ? Stream.of(new Command.Restart(each.name(), reason, Command.Restart.Extent.SERVICE))
                        : Restarts.of(
                                state,
                                tags.stream()
                                        .filter(tag -> each.isMeantBy(tag.value()))
                                        .toList(),
                                reason)
                                .stream())
                .toList();
        var commands = List.<Command>copyOf(restarts);
        if (planning.isPlan()) {
            return plans().printSteps(snapshot, commands, Plans.steps(snapshot, commands));
        }
        if (!yes) {
            plans().confirm(snapshot, commands);
        }
        return submitter()
                .services(
                        commands,
                        wait,
                        now -> Progress.all(restarts.stream()
                                .map(each -> Progress.restarted(
                                        now, each, state.placementOf(each.tag()).owner()))
                                .toList()));
    }
}

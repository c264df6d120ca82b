package io.genericark.shell.command.resource;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.Progress;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@picocli.CommandLine.Command(
        name = "restart",
        description = "Restarts resources with their whole services on the same nodes; asks first.")
final class ResourceRestartCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", arity = "1..*", completionCandidates = TagNames.class)
    private List<Tag> tags = List.of();

    /** Accepted because the other commands for a whole service need it. */
    @Option(names = "--service", hidden = true)
    boolean service;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    /** Submits the restart of each service as one command, so that no interruption can leave it stopped. */
    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        var services = Lookup.services(snapshot, tags);
        for (var tag : tags) {
            if (!snapshot.isWanted(tag)) {
                throw Exit.REFUSED.failure("{} is not in service; start it: ark resource start {}", tag, tag);
            }
        }
        var state = snapshot.state();
        var reason = ark().reason();
        var commands = services.stream()
                .map(each -> tags.stream()
                        .filter(each.members()::contains)
                        .findFirst()
                        .orElseThrow())
                .<Command>map(tag -> new Command.Restart(tag, reason))
                .toList();
        if (planning.isPlan()) {
            return plans().printSteps(snapshot, commands, Plans.steps(snapshot, commands));
        }
        if (!yes) {
            plans().confirm(snapshot, commands);
        }
        var roots = services.stream()
                .flatMap(each -> Hierarchies.wantedRoots(state, each).stream())
                .toList();
        return submitter()
                .services(
                        commands,
                        wait,
                        now -> Progress.all(roots.stream()
                                .map(root -> Progress.toService(
                                        now, root, state.placementOf(root).owner()))
                                .toList()));
    }
}

package io.genericark.shell.command.resource;

import io.genericark.core.Tag;
import io.genericark.core.command.Command.Restart;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.Progress;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "restart", description = "Restarts a resource with its whole service on the same node; asks first.")
final class ResourceRestartCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    /** Submits the restart as one command, so that no interruption can leave the service stopped. */
    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        if (!Lookup.resource(snapshot, tag).wanted()) {
            throw Exit.REFUSED.failure("{} is not in service; start it: ark resource start {}", tag, tag);
        }
        var command = new Restart(tag);
        if (!yes) {
            plans().confirm(snapshot, command);
        }
        var owner = snapshot.state().placementOf(tag).owner();
        var services = Hierarchies.wantedRoots(snapshot.state(), Hierarchies.of(snapshot.state(), tag));
        return submitter()
                .service(
                        command,
                        wait,
                        now -> Progress.all(services.stream()
                                .map(each -> Progress.toService(now, each, owner))
                                .toList()));
    }
}

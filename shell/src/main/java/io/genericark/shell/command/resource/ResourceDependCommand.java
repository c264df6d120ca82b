package io.genericark.shell.command.resource;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Dependency;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.dryrun.ChildStart;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@picocli.CommandLine.Command(
        name = "depend",
        description =
                "PARENT needs CHILD: CHILD is restored first and removed last. If PARENT is in service, CHILD starts on"
                        + " its node, and the dependency is added only if that succeeds.")
final class ResourceDependCommand extends Subcommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "PARENT", completionCandidates = TagNames.class)
    private Tag parent = Placeholders.TAG;

    @Parameters(index = "1", paramLabel = "CHILD", completionCandidates = TagNames.class)
    private Tag child = Placeholders.TAG;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        var depend = new Command.Depend(parent, child);
        var snapshot = snapshot();
        if (planning.isPlan()) {
            return plans().preview(snapshot, List.of(depend));
        }
        var owner = snapshot.state().placementOf(parent).owner();
        var needs = new Dependency(parent, child);
        if (owner != null && ChildStart.isNeeded(snapshot.state(), needs)) {
            submitter().requirePermitted(List.of(depend));
            Plans.requirePossible(snapshot, List.of(depend));
            if (wait.waits() && ChildStart.command(snapshot.state(), needs).isPresent()) {
                startChild(snapshot, owner);
            } else if (!yes) {
                printErr("{} starts on {}. If that fails, {} stops there, too", child, owner, parent);
                plans().ask("Continue?");
            }
        }
        return submitter().now(depend);
    }

    private void startChild(ClusterSnapshot before, NodeId owner) throws InterruptedException {
        ark().node().requireClient();
        var submitter = submitter();
        try {
            submitter.quietly(new Command.Restore(child, owner), wait, now -> started(now, owner));
        } catch (CommandFailure e) {
            if (e.exit() == Exit.FAILED) {
                Hierarchies.withDescendants(before.state(), child).stream()
                        .filter(tag -> !before.isWanted(tag))
                        .forEach(tag -> submitter.quietly(new Command.Remove(tag)));
            }
            throw new CommandFailure(
                    e.exit(),
                    Message.of(
                            "{}\n{} does not need {} yet. When {} can start, repeat the command",
                            e.message(),
                            parent,
                            child,
                            child));
        } catch (InterruptedException e) {
            printErr("{} does not need {} yet. Next: repeat the command", parent, child);
            throw e;
        }
    }

    /** The progress of the child's start. A failure on the owner ends the wait at once: on another node the child is of no use. */
    private Progress started(ClusterSnapshot now, NodeId owner) {
        var failure = now.state().placementOf(child).failedOn().get(owner);
        return failure == null ? Progress.toService(now, child, owner) : new Progress.Failed(failure);
    }
}

package io.genericark.shell.command.resource;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Command.Unextend;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@picocli.CommandLine.Command(
        name = "unextend",
        description = "Removes a node from those where a resource may run, and so its whole service.")
final class ResourceUnextendCommand extends Subcommand implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Parameters(index = "1", paramLabel = "NODE", completionCandidates = NodeNames.class)
    private NodeId node = Placeholders.NODE;

    @Option(
            names = {"--hierarchy", "--service"},
            description = "remove it from every resource of the hierarchy")
    private boolean hierarchy;

    @Override
    public Integer call() {
        var submitter = submitter();
        if (!hierarchy) {
            return submitter.now(new Unextend(tag, node));
        }
        var snapshot = snapshot();
        var commands = members(snapshot);
        if (commands.isEmpty()) {
            return submitter.unchanged("nothing of the hierarchy of " + tag + " is extended to " + node);
        }
        Plans.requirePossible(snapshot, commands);
        return submitter.each(commands);
    }

    private List<Command> members(ClusterSnapshot snapshot) {
        Lookup.resource(snapshot, tag);
        Lookup.node(snapshot, node);
        return Hierarchies.of(snapshot.state(), tag).members().stream()
                .filter(member -> Objects.requireNonNull(
                                snapshot.state().resources().get(member))
                        .priorities()
                        .containsKey(node))
                .map(member -> (Command) new Unextend(member, node))
                .toList();
    }
}

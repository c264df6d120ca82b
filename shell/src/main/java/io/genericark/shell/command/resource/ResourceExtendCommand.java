package io.genericark.shell.command.resource;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Command.Extend;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.ExtensionNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.Extensions;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@picocli.CommandLine.Command(
        name = "extend",
        description =
                "Lets a resource run on another node, with its whole service: what needs it, and what it needs. Priority"
                        + " 1 is tried first.")
final class ResourceExtendCommand extends Subcommand implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Parameters(index = "1", paramLabel = "NODE:PRIORITY", completionCandidates = ExtensionNames.class)
    private String extensions = "";

    @Option(names = "--only", description = "extend only TAG, not the rest of its service")
    private boolean only;

    @Override
    public Integer call() {
        var snapshot = snapshot();
        var resource = Lookup.resource(snapshot, tag);
        var commands = new ArrayList<Command>();
        Extensions.parse(extensions).forEach((node, priority) -> {
            if (!only) {
                commands.addAll(others(snapshot, node, priority));
            }
            commands.add(new Extend(resource.tag(), node, priority));
        });
        Plans.requirePossible(snapshot, commands);
        return submitter().each(commands);
    }

    /** The other members that are not extended to the node yet; they get the same priority, or the next one that is free. */
    private List<Extend> others(ClusterSnapshot snapshot, NodeId node, int priority) {
        return Hierarchies.of(snapshot.state(), tag).members().stream()
                .filter(member -> !member.equals(tag))
                .map(member ->
                        Objects.requireNonNull(snapshot.state().resources().get(member)))
                .filter(member -> !member.priorities().containsKey(node))
                .map(member -> new Extend(member.tag(), node, free(member, priority)))
                .toList();
    }

    private static int free(Resource resource, int from) {
        return IntStream.iterate(from, next -> next + 1)
                .filter(next -> !resource.priorities().containsValue(next))
                .findFirst()
                .orElse(from);
    }
}

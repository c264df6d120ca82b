package io.genericark.shell.command.resource;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.UnsetParameters;
import io.genericark.core.resource.Resource;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.NodeParameters;
import io.genericark.shell.command.common.ParameterWarnings;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.session.Exit;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "unset",
        description =
                "Removes parameters of a resource, so that the defaults of its kit apply from the next restore on.")
final class ResourceUnsetCommand extends Subcommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "NAME",
            description = "NODE/NAME: only the value that this node has instead of the common one")
    private List<String> names = new ArrayList<>();

    @Override
    public Integer call() {
        var resource = Lookup.resource(snapshot(), tag);
        var written = new TreeMap<String, String>();
        names.forEach(name -> written.put(name, ""));
        var removed = NodeParameters.split(written);
        var kit = KitCheck.find(ark().node().kitsToUse(resource.kit()), resource.kit());
        var remaining = remaining(resource, removed);
        KitCheck.optional(kit, remaining);
        new ParameterWarnings(kit, tag).ofMissing(remaining).forEach(this::printErr);
        var submitter = submitter();
        if (!removed.everywhere().isEmpty()) {
            submitter.now(new UnsetParameters(
                    tag, null, new TreeSet<>(removed.everywhere().keySet())));
        }
        removed.byNode()
                .forEach((node, own) -> submitter.now(new UnsetParameters(tag, node, new TreeSet<>(own.keySet()))));
        return Exit.OK.code();
    }

    private static NodeParameters remaining(Resource resource, NodeParameters removed) {
        var everywhere = new TreeMap<>(resource.parameters());
        everywhere.keySet().removeAll(removed.everywhere().keySet());
        var byNode = new TreeMap<NodeId, SortedMap<String, String>>();
        resource.nodeParameters().forEach((node, own) -> {
            var kept = new TreeMap<>(own);
            kept.keySet()
                    .removeAll(
                            removed.byNode().getOrDefault(node, new TreeMap<>()).keySet());
            byNode.put(node, kept);
        });
        return new NodeParameters(everywhere, byNode);
    }
}

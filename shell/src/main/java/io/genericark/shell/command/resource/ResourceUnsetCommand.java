package io.genericark.shell.command.resource;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.UnsetParameters;
import io.genericark.core.resource.Resource;
import io.genericark.shell.command.common.CommandSubmitter.Amendment;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.KitTimeouts;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.NodeParameters;
import io.genericark.shell.command.common.ParameterWarnings;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.PolicyTable;
import io.genericark.shell.session.Exit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "unset",
        customSynopsis = "ark resource unset TAG NAME...",
        description =
                "Resets parameters and policies of a resource to their defaults. Policies take effect at once, parameters at the next restore.")
final class ResourceUnsetCommand extends Subcommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Parameters(
            index = "1..*",
            paramLabel = "NAME",
            description =
                    "parameters or policies. NODE/NAME: only the value that this node has instead of the common one")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--param",
            paramLabel = "NAME",
            description = "a parameter, also if a policy has that name; may be repeated")
    private List<String> parameters = new ArrayList<>();

    @Option(
            names = "--policy",
            paramLabel = "NAME",
            description = "a policy, also if a parameter has that name; may be repeated")
    private List<String> policies = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        if (names.isEmpty() && parameters.isEmpty() && policies.isEmpty()) {
            throw new MissingParameterException(
                    spec().commandLine(), spec().positionalParameters().getLast(), "NAME");
        }
        var snapshot = snapshot();
        var resource = Lookup.resource(snapshot, tag);
        var kit = KitCheck.find(ark().node().kitsToUse(resource.kit()), resource.kit());
        var given = GivenSettings.of(withoutValues(parameters), withoutValues(policies))
                .withNames(
                        withoutValues(names),
                        tag,
                        kit,
                        NodeParameters.of(resource).names());
        given.notes().forEach(this::printErr);
        var removed = NodeParameters.split(given.parameters());
        var remaining = remaining(resource, removed);
        if (!given.parameters().isEmpty()) {
            KitCheck.optional(kit, remaining);
            new ParameterWarnings(kit, tag).ofMissing(remaining).forEach(this::printErr);
        }
        var all = PolicyTable.defaults(new KitTimeouts(kit, remaining).defaultPolicy());
        var defaults = new LinkedHashMap<>(given.policies());
        defaults.replaceAll((name, none) -> all.getOrDefault(name, none));
        var resets = new PolicyChanges(resource, _ -> kit).of(defaults, UnaryOperator.identity());
        if (!resets.isEmpty()) {
            Plans.requirePossible(
                    snapshot, resets.stream().map(reset -> reset.of(snapshot)).toList());
        }
        var changes = new ArrayList<Amendment>();
        if (!removed.everywhere().isEmpty()) {
            changes.add(_ -> new UnsetParameters(
                    tag, null, new TreeSet<>(removed.everywhere().keySet())));
        }
        removed.byNode()
                .forEach((node, own) -> changes.add(_ -> new UnsetParameters(tag, node, new TreeSet<>(own.keySet()))));
        changes.addAll(resets);
        submitter().together(changes, _ -> true);
        defaults.forEach((name, value) -> printErr("note: {} has the default again: {}={}", tag, name, value));
        return Exit.OK.code();
    }

    private static Map<String, String> withoutValues(List<String> names) {
        var written = new LinkedHashMap<String, String>();
        names.forEach(name -> written.put(name, ""));
        return written;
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

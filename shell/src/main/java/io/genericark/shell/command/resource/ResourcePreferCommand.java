package io.genericark.shell.command.resource;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagAndNodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.definition.PriorityOrder;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@picocli.CommandLine.Command(
        name = "prefer",
        customSynopsis = "ark resource prefer TAG... NODE...",
        description = "Puts nodes first in the order in which whole services choose a node. Moves nothing.")
final class ResourcePreferCommand extends Subcommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag first = Placeholders.TAG;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            split = ",",
            paramLabel = "NODE",
            completionCandidates = TagAndNodeNames.class,
            description = "best first; the other nodes of the service follow in their present order")
    private List<String> words = List.of();

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Override
    public Integer call() {
        var snapshot = ark().node().bareSnapshot();
        var tags = tags(snapshot.state());
        var services = Lookup.services(snapshot, tags);
        var nodes = words.stream()
                .skip(tags.size() - 1L)
                .map(word -> Lookup.node(snapshot, new NodeId(word)).id())
                .toList();
        var commands = new ArrayList<Command>();
        var steps = new ArrayList<Step>();
        for (var service : services) {
            var order = order(nodes, Lookup.resource(snapshot, service.top()));
            var changes = service.members().stream()
                    .flatMap(member -> changes(Lookup.resource(snapshot, member), nodes, order))
                    .toList();
            if (!changes.isEmpty()) {
                commands.addAll(changes);
                var added = lacking(snapshot, service, nodes);
                if (!added.isEmpty()) {
                    steps.add(new Step(
                            Step.Kind.DECIDED, Message.of("{} is extended to {}", service.name(), Names.of(added))));
                }
                steps.add(new Step(
                        Step.Kind.DECIDED,
                        Message.of("{} prefers its nodes in this order: {}", service.name(), Names.of(order))));
            }
        }
        Plans.requirePossible(snapshot, commands);
        if (planning.isPlan()) {
            return plans().printSteps(snapshot, commands, steps);
        }
        if (commands.isEmpty()) {
            return submitter().unchanged("nothing has to change");
        }
        submitter().requirePermitted(commands);
        // nothing is interrupted, so a script needs no --yes
        if (!yes && ark().console().canAsk()) {
            plans().confirmSteps(snapshot, commands, steps);
        }
        commands.forEach(submitter()::quietly);
        var code =
                submitter().done(Message.joined(steps.stream().map(Step::text).toList()));
        services.forEach(service -> noteOwner(snapshot, service, nodes.getFirst()));
        return code;
    }

    /** The first word, and those after it that name a resource but no node. The last word is always a node. */
    private List<Tag> tags(ClusterState state) {
        var tags = new ArrayList<>(List.of(first));
        words.subList(0, words.size() - 1).stream()
                .takeWhile(word -> state.nodes().keySet().stream()
                        .noneMatch(node -> node.value().equals(word)))
                .map(Tag::new)
                .takeWhile(state::knows)
                .forEach(tags::add);
        return tags;
    }

    /** Those of the nodes that some part of the service is not extended to. */
    private static List<NodeId> lacking(ClusterSnapshot snapshot, Hierarchy service, List<NodeId> nodes) {
        return nodes.stream()
                .distinct()
                .filter(node -> service.members().stream()
                        .anyMatch(member ->
                                !Lookup.resource(snapshot, member).priorities().containsKey(node)))
                .toList();
    }

    private static List<NodeId> order(List<NodeId> preferred, Resource resource) {
        var present = resource.priorities().entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
        return Stream.concat(preferred.stream(), present).distinct().toList();
    }

    /** Numbers the nodes of a resource in the order of its service. It is extended only to nodes that the user has named. */
    private static Stream<Command> changes(Resource resource, List<NodeId> named, List<NodeId> order) {
        var wanted = new TreeMap<NodeId, Integer>();
        order(order, resource).stream()
                .filter(node -> named.contains(node) || resource.priorities().containsKey(node))
                .forEach(node -> wanted.put(node, wanted.size() + 1));
        return PriorityOrder.steps(resource.priorities(), wanted).stream()
                .map(step -> new Command.Extend(resource.tag(), step.node(), step.priority()));
    }

    private void noteOwner(ClusterSnapshot snapshot, Hierarchy service, NodeId best) {
        var state = snapshot.state();
        var owner = state.placementOf(service.key()).owner();
        if (owner != null && !owner.equals(best)) {
            var name = service.name();
            printErr("note: {} stays on {}. To move it: ark switchover {} {}", name, owner, name, best);
        }
    }
}

package io.genericark.shell.command.cluster;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.CreateResource;
import io.genericark.core.command.CommandValidation;
import io.genericark.core.placement.Colocation;
import io.genericark.core.resource.Dependency;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.command.common.KitTimeouts;
import io.genericark.shell.command.common.NodeParameters;
import io.genericark.shell.command.syntax.Durations;
import io.genericark.shell.command.syntax.PolicyTable;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.definition.Group;
import io.genericark.shell.definition.Push;
import io.genericark.text.WrittenCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A definition as commands, in an order that works on an empty cluster. Equal definitions give equal text; what differs between two of
 * them is on lines of its own. Pure.
 */
final class DefinitionText {
    private final Definition definition;
    private final Map<String, Kit> kits;
    private final List<String> commands = new ArrayList<>();

    private DefinitionText(Definition definition, Map<String, Kit> kits) {
        this.definition = definition;
        this.kits = kits;
    }

    /**
     * The commands; one may have several lines, and comments before it.
     *
     * @param kits by name: those whose default timeouts are left out
     */
    static List<String> commands(Definition definition, Map<String, Kit> kits) {
        return new DefinitionText(definition, kits).write();
    }

    private List<String> write() {
        definition.pushed().forEach((name, push) -> add(push(name, push)));
        if (definition.fencing() != null) {
            add(fencing(definition.fencing()));
        }
        definition
                .rules()
                .sites()
                .forEach((node, site) -> add(new WrittenCommand("node", "set", node.value(), "site=" + site)));
        definition.resources().values().forEach(resource -> commands.add(refusal(resource) + create(resource)));
        definition
                .dependencies()
                .forEach(needs -> add(new WrittenCommand(
                        "resource",
                        "depend",
                        needs.parent().value(),
                        needs.child().value())));
        definition
                .rules()
                .names()
                .forEach((key, name) -> add(new WrittenCommand("service", "rename", key.value(), name.value())));
        definition.rules().colocations().forEach((tag, colocation) -> add(colocation(tag, colocation)));
        nodes(NodeMode.STANDBY).forEach(node -> add(new WrittenCommand("node", "drain", node.value(), "--force")));
        outermost(DesiredState.IN_SERVICE, Dependency::child, Dependency::parent)
                .forEach(tag -> add(new WrittenCommand("resource", "start", tag.value(), "--no-wait")));
        outermost(DesiredState.OUT_OF_SERVICE, Dependency::parent, Dependency::child)
                .forEach(tag -> addOnlyFor(tag, new WrittenCommand("resource", "stop", tag.value())));
        definition.monitoring().forEach((tag, monitoring) -> {
            if (monitoring == Monitoring.MAINTENANCE) {
                addOnlyFor(tag, new WrittenCommand("resource", "maintenance", tag.value(), "on"));
            }
        });
        nodes(NodeMode.MAINTENANCE).forEach(node -> add(new WrittenCommand("node", "maintenance", node.value(), "on")));
        return List.copyOf(commands);
    }

    private void add(WrittenCommand command) {
        commands.add(command.toString());
    }

    /** Adds a command for this resource only. The members of a group may be in another state, and have their own commands. */
    private void addOnlyFor(Tag tag, WrittenCommand command) {
        add(Group.hasMembers(definition.resources().get(tag)) ? command.word("--only") : command);
    }

    private static WrittenCommand push(String name, Push push) {
        var command = new WrittenCommand("kit", "push", name);
        push.helpers().forEach(helper -> command.next().option("--with", helper));
        if (!push.to().isEmpty()) {
            command.next().option("--to", push.to().stream().map(NodeId::value).collect(Collectors.joining(",")));
        }
        return command;
    }

    private static WrittenCommand fencing(FencingSettings fencing) {
        var command = new WrittenCommand("cluster", "set", "fencing", fencing.kit())
                .option("--mode", fencing.mode().name().toLowerCase(Locale.ROOT));
        if (fencing.timeoutMillis() != FencingSettings.TIMEOUT_MILLIS) {
            command.option("--attempt", Durations.text(fencing.timeoutMillis()));
        }
        fencing.parameters().forEach((name, value) -> command.next().word(name + "=" + value));
        fencing.nodeParameters()
                .forEach((node, own) ->
                        own.forEach((name, value) -> command.next().word(node + "/" + name + "=" + value)));
        return command;
    }

    /** A comment when this version no longer accepts a resource that an earlier one has created. */
    private static String refusal(Resource resource) {
        return CommandValidation.problem(new CreateResource(resource))
                .map(problem ->
                        "# The next command will be refused: " + problem.text().replaceAll("\\R", " ") + "\n")
                .orElse("");
    }

    private WrittenCommand create(Resource resource) {
        var command = new WrittenCommand("resource", "create", resource.tag().value()).option("--kit", resource.kit());
        if (!resource.id().equals(resource.tag().value())) {
            command.next().option("--id", resource.id());
        }
        if (!resource.priorities().isEmpty()) {
            command.next().option("--extend", extensions(resource.priorities()));
        }
        resource.parameters().forEach((name, value) -> command.next().option("--param", name + "=" + value));
        resource.nodeParameters()
                .forEach((node, own) -> own.forEach(
                        (name, value) -> command.next().option("--param", node + "/" + name + "=" + value)));
        var ofKit = Optional.ofNullable(kits.get(resource.kit()))
                .map(kit -> new KitTimeouts(kit, NodeParameters.of(resource)).defaultPolicy());
        PolicyTable.RESOURCE
                .fromKit(resource.policy(), ofKit)
                .forEach(policy -> command.next().option("--policy", policy));
        PolicyTable.RESOURCE
                .changed(resource.policy())
                .forEach(policy -> command.next().option("--policy", policy));
        PolicyTable.FAILOVER
                .changed(definition.rules().failoverOf(resource.tag()))
                .forEach(policy -> command.next().option("--policy", policy));
        PolicyTable.REPLICATION
                .changed(definition.replicationOf(resource.tag()))
                .forEach(policy -> command.next().option("--policy", policy));
        return command;
    }

    private static WrittenCommand colocation(Tag tag, Colocation colocation) {
        var command = new WrittenCommand("resource", "set", tag.value());
        PolicyTable.COLOCATION.changed(colocation).forEach(policy -> command.option("--policy", policy));
        return command;
    }

    private static String extensions(SortedMap<NodeId, Integer> priorities) {
        return priorities.entrySet().stream()
                .sorted(Comparator.comparing(Map.Entry<NodeId, Integer>::getValue))
                .map(each -> each.getKey() + ":" + each.getValue())
                .collect(Collectors.joining(","));
    }

    private List<NodeId> nodes(NodeMode mode) {
        return definition.modes().entrySet().stream()
                .filter(each -> each.getValue() == mode)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The resources with this goal whose command includes all others with it: a start includes children, a stop includes parents. */
    private List<Tag> outermost(
            DesiredState goal, Function<Dependency, Tag> included, Function<Dependency, Tag> including) {
        return definition.goals().entrySet().stream()
                .filter(each -> each.getValue() == goal)
                .map(Map.Entry::getKey)
                .filter(tag -> definition.dependencies().stream()
                        .noneMatch(needs -> included.apply(needs).equals(tag)
                                && definition.goals().get(including.apply(needs)) == goal))
                .toList();
    }
}

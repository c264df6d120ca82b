package io.genericark.shell.command.page;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.resource.Hierarchy;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.definition.PriorityOrder;
import io.genericark.shell.session.Exit;
import io.genericark.shell.ui.Change;
import io.genericark.shell.ui.Change.Position;
import io.genericark.shell.ui.Change.Scope;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The command lines of a change, in the order in which they run. Pure. */
record ChangeLines(ClusterSnapshot snapshot) {
    private static final String YES = "--yes";

    List<Line> of(Change change) {
        return switch (change) {
            case Change.Start start -> List.of(start(start));
            case Change.Stop(var tag, var scope, var reason) -> List.of(explained(scoped(stop(tag), scope), reason));
            case Change.Restart(var tag, var reason) ->
                List.of(explained(
                        Line.of("resource restart", tag)
                                .flag("--service")
                                .flag(YES)
                                .waiting(),
                        reason));
            case Change.Move(var tag, var node) ->
                List.of(Line.of("switchover", tag)
                        .option("--to", node)
                        .flag(YES)
                        .waiting());
            case Change.Clear(var tag) -> List.of(Line.of("resource clear", tag));
            case Change.Answer(var tag, var answer) ->
                List.of(
                        answer == FailoverAnswer.APPROVE
                                ? Line.of("failover approve", tag).waiting()
                                : Line.of("failover reject", tag));
            case Change.ResourceMaintenance(var tag, var position) ->
                List.of(Line.of("resource maintenance", tag, word(position)));
            case Change.NodeMaintenance(var node, var position) ->
                List.of(Line.of("node maintenance", node, word(position)));
            case Change.Drain(var node, var position) ->
                List.of(
                        position == Position.ON
                                ? Line.of("node drain", node)
                                        .flag("--force")
                                        .flag(YES)
                                        .waiting()
                                : Line.of("node resume", node));
            case Change.Create create -> create(create);
            case Change.Edit edit -> edit(edit);
            case Change.Extend(var tag, var priorities) -> extend(tag, priorities);
            case Change.Prefer(var tag, var node) ->
                List.of(Line.of("resource prefer", tag, node).flag(YES));
            case Change.Delete(var tag, var scope, var reason) ->
                scope == Scope.HIERARCHY || hierarchy(tag).members().size() == 1
                        ? List.of(
                                explained(scoped(Line.of("resource delete", tag).flag(YES), Scope.HIERARCHY), reason))
                        : deletePart(tag, reason);
        };
    }

    private static String word(Position position) {
        return position.name().toLowerCase(Locale.ROOT);
    }

    private Hierarchy hierarchy(Tag tag) {
        return Lookup.service(snapshot, tag);
    }

    private static Line start(Change.Start start) {
        var line = scoped(start(start.tag()), start.scope());
        return start.node().map(node -> line.option("--on", node)).orElse(line);
    }

    private static Line start(Tag tag) {
        return Line.of("resource start", tag).waiting();
    }

    private static Line stop(Tag tag) {
        return Line.of("resource stop", tag).flag(YES).waiting();
    }

    private static Line scoped(Line line, Scope scope) {
        return scope == Scope.HIERARCHY ? line.flag("--service") : line;
    }

    private static Line explained(Line line, String reason) {
        return reason.isEmpty() ? line : line.option("--reason", reason);
    }

    private List<Line> create(Change.Create create) {
        requireUsable(create.tag(), create.priorities());
        var nodes = create.priorities().entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(each -> each.getKey() + ":" + each.getValue())
                .collect(Collectors.joining(","));
        var lines = new ArrayList<Line>();
        lines.add(withPolicies(
                Line.of("resource create", create.tag())
                        .with(assignments(create.parameters()))
                        .option("--kit", create.kit())
                        .option("--extend", nodes),
                create.policies()));
        create.needs().forEach(child -> lines.add(Line.of("resource depend", create.tag(), child)));
        if (create.starts()) {
            lines.add(start(create.tag()));
        }
        return lines;
    }

    private List<Line> edit(Change.Edit edit) {
        var tag = edit.tag();
        var lines = new ArrayList<Line>();
        edit.needs()
                .forEach(child -> lines.add(
                        Line.of("resource depend", tag, child).flag(YES).waiting()));
        edit.needsNoLonger().forEach(child -> lines.add(Line.of("resource undepend", tag, child)));
        // a required parameter may be removed for all nodes only when each node has its own value
        if (!edit.parameters().isEmpty() || !edit.policies().isEmpty()) {
            lines.add(withPolicies(Line.of("resource set", tag).with(assignments(edit.parameters())), edit.policies())
                    .flag(YES));
        }
        if (!edit.unset().isEmpty()) {
            lines.add(Line.of("resource unset", tag).with(edit.unset()));
        }
        if (edit.restarts()) {
            lines.add(Line.of("resource set", tag).flag("--now").flag(YES).waiting());
        }
        return lines;
    }

    private static List<String> assignments(Map<String, String> values) {
        return values.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .toList();
    }

    private static Line withPolicies(Line line, Map<String, String> policies) {
        var extended = line;
        for (var policy : assignments(policies)) {
            extended = extended.option("--policy", policy);
        }
        return extended;
    }

    /** Adds nodes before it removes any, so that the hierarchy always has one. */
    private List<Line> extend(Tag tag, SortedMap<NodeId, Integer> wanted) {
        requireUsable(tag, wanted);
        var members = hierarchy(tag).members().stream()
                .map(member -> Lookup.resource(snapshot, member))
                .toList();
        var lines = new ArrayList<Line>();
        for (var member : members) {
            for (var step : PriorityOrder.steps(member.priorities(), wanted)) {
                lines.add(Line.of("resource extend", member.tag(), step.node() + ":" + step.priority())
                        .flag("--only"));
            }
        }
        members.stream()
                .flatMap(member -> member.priorities().keySet().stream())
                .distinct()
                .filter(node -> !wanted.containsKey(node))
                .forEach(node -> lines.add(
                        Line.of("resource unextend", hierarchy(tag).top(), node).flag("--hierarchy")));
        return lines;
    }

    private static void requireUsable(Tag tag, Map<NodeId, Integer> priorities) {
        if (priorities.isEmpty() || Set.copyOf(priorities.values()).size() < priorities.size()) {
            throw Exit.USAGE.failure("{} needs at least one node, and each node a priority of its own", tag);
        }
    }

    /** Deletes one resource. It stops first, so that nothing runs without what it needs. */
    private List<Line> deletePart(Tag tag, String reason) {
        var isPlaced = snapshot.state().placementOf(tag).owner() != null
                || snapshot.state().anyWanted(hierarchy(tag));
        var lines = new ArrayList<Line>();
        if (isPlaced) {
            lines.add(explained(stop(tag), reason));
        }
        snapshot.state().dependencies().stream()
                .filter(each -> tag.equals(each.parent()) || tag.equals(each.child()))
                .forEach(each -> lines.add(Line.of("resource undepend", each.parent(), each.child())));
        if (isPlaced) {
            lines.add(stop(tag)); // waits until the owner of the rest has released it
        }
        lines.add(explained(Line.of("resource delete", tag), isPlaced ? "" : reason));
        return lines;
    }
}

package io.genericark.shell.command.node;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.text.WrittenCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What a new node takes over from the one that it replaces. Pure.
 *
 * @param priorities the old node's, by resource
 * @param site the old node's; empty for none
 */
record Inheritance(NodeId heir, SortedMap<Tag, Integer> priorities, String site) {
    private static final int PRIORITIES = 999;

    static Inheritance of(ClusterState state, NodeId old, NodeId heir) {
        var priorities = new TreeMap<Tag, Integer>();
        state.resources().forEach((tag, resource) -> {
            var priority = resource.priorities().get(old);
            if (priority != null) {
                priorities.put(tag, Math.min(priority, resource.priorities().getOrDefault(heir, priority)));
            }
        });
        return new Inheritance(heir, priorities, state.policies().rules().siteOf(old));
    }

    boolean isEmpty() {
        return priorities.isEmpty() && site.isEmpty();
    }

    /** What is left to do. Priorities are unique: while the old node still has one, the heir gets the next that is free. */
    List<Command> commands(ClusterState state) {
        var commands = new ArrayList<Command>();
        if (!site.isEmpty() && state.policies().rules().siteOf(heir).isEmpty()) {
            commands.add(new Command.SetSite(heir, site));
        }
        priorities.forEach((tag, priority) -> {
            var resource = state.resources().get(tag);
            if (resource == null) {
                return;
            }
            if (!resource.priorities().containsKey(heir)
                    || !resource.priorities().containsValue(priority)) {
                commands.add(new Command.Extend(tag, heir, free(resource, priority)));
            }
        });
        return commands;
    }

    private static int free(Resource resource, int from) {
        return IntStream.range(0, PRIORITIES)
                .map(step -> (from - 1 + step) % PRIORITIES + 1)
                .filter(next -> !resource.priorities().containsValue(next))
                .findFirst()
                .orElse(from);
    }

    /** The commands that give the new node what it inherits, as lines to type once the old node is gone. */
    String text() {
        var lines = new ArrayList<String>();
        if (!site.isEmpty()) {
            lines.add(new WrittenCommand("ark", "node", "set", heir.value(), "site=" + site).toString());
        }
        priorities.forEach((tag, priority) ->
                lines.add(new WrittenCommand("ark", "resource", "extend", tag.value(), heir + ":" + priority, "--only")
                        .toString()));
        return "  " + String.join("\n  ", lines);
    }
}

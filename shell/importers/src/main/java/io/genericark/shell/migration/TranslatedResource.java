package io.genericark.shell.migration;

import io.genericark.text.WrittenCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** A resource to be created. For one thread. */
public final class TranslatedResource {
    /** Stands for a kit or a value that the other cluster's configuration does not give. */
    public static final String BLANK = "...";

    /** What the other cluster was asked to do with it. */
    public enum Goal {
        STARTED,
        STOPPED,
        UNKNOWN
    }

    public final String tag;
    public final String kit;
    public final int line;

    /** The priority of each node, the best one first. Empty for all nodes. */
    public final Map<String, Integer> nodes = new LinkedHashMap<>();

    /** The parameters by name, or by node and name: {@code node-a/port}. */
    public final Map<String, String> parameters = new LinkedHashMap<>();

    public final Map<String, String> policies = new LinkedHashMap<>();
    public String id = "";
    public Goal goal = Goal.STARTED;
    public boolean isInMaintenance;

    TranslatedResource(String tag, String kit, int line) {
        this.tag = tag;
        this.kit = kit;
        this.line = line;
    }

    WrittenCommand create() {
        var command = new WrittenCommand("resource", "create", tag).option("--kit", kit);
        if (!nodes.isEmpty()) {
            var priorities = nodes.entrySet().stream().map(node -> node.getKey() + ":" + node.getValue());
            command.next().option("--extend", priorities.collect(Collectors.joining(",")));
        }
        if (!id.isEmpty()) {
            command.next().option("--id", id);
        }
        parameters.forEach((name, value) -> command.next().option("--param", name + "=" + value));
        policies.forEach((name, value) -> command.next().option("--policy", name + "=" + value));
        return command;
    }
}

package io.genericark.shell.command.common;

import io.genericark.core.NodeId;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.FencingSettings;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Parameters as they are written: {@code NAME=VALUE} everywhere, {@code NODE/NAME=VALUE} on one node. */
public record NodeParameters(
        SortedMap<String, String> everywhere, SortedMap<NodeId, SortedMap<String, String>> byNode) {
    public static NodeParameters split(Map<String, String> written) {
        var everywhere = new TreeMap<String, String>();
        var byNode = new TreeMap<NodeId, SortedMap<String, String>>();
        written.forEach((name, value) -> {
            var slash = name.indexOf('/');
            if (slash <= 0) {
                everywhere.put(name, value);
            } else {
                byNode.computeIfAbsent(new NodeId(name.substring(0, slash)), n -> new TreeMap<>())
                        .put(name.substring(slash + 1), value);
            }
        });
        return new NodeParameters(everywhere, byNode);
    }

    public static NodeParameters of(Resource resource) {
        return new NodeParameters(resource.parameters(), resource.nodeParameters());
    }

    public static NodeParameters of(FencingSettings fencing) {
        return new NodeParameters(fencing.parameters(), fencing.nodeParameters());
    }

    /** The names of the parameters that have a value on any node. */
    public SortedSet<String> names() {
        var names = new TreeSet<>(everywhere.keySet());
        byNode.values().forEach(own -> names.addAll(own.keySet()));
        return names;
    }

    /** The common value of a parameter, and those of single nodes. */
    public List<String> values(String name) {
        return Stream.concat(Stream.of(everywhere), byNode.values().stream())
                .flatMap(values -> Stream.ofNullable(values.get(name)))
                .toList();
    }
}

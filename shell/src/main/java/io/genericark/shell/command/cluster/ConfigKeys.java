package io.genericark.shell.command.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The keys of a node's configuration, as the node prints them. Pure. */
record ConfigKeys(Config keys) {
    /** Parses a node's effective configuration. */
    static ConfigKeys parse(String text) {
        return new ConfigKeys(ConfigFactory.parseString(text));
    }

    Map<String, Object> nested() {
        return keys.root().unwrapped();
    }

    /** The keys whose values differ between both configurations. */
    SortedSet<String> differences(ConfigKeys other) {
        var ours = flat();
        var theirs = other.flat();
        var paths = new TreeSet<>(ours.keySet());
        paths.addAll(theirs.keySet());
        paths.removeIf(path -> Objects.equals(ours.get(path), theirs.get(path)));
        return paths;
    }

    private Map<String, Object> flat() {
        var flat = new TreeMap<String, Object>();
        keys.entrySet().forEach(each -> flat.put(each.getKey(), each.getValue().unwrapped()));
        return flat;
    }
}

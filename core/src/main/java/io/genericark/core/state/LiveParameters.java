package io.genericark.core.state;

import io.genericark.core.NodeId;
import io.genericark.core.resource.Resource;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parameters that the shipped database kits put in force while they run. None of them says what to stop, so a running resource gets
 * their new values at once. Pure.
 */
public final class LiveParameters {
    private static final Set<String> POSTGRESQL = Set.of("settings", "client-rules", "may-differ");
    private static final Set<String> MAY_DIFFER = Set.of("may-differ");
    private static final Map<String, Set<String>> OF_KITS = Map.of(
            "postgresql",
            POSTGRESQL,
            "postgresql.py",
            POSTGRESQL,
            "mariadb",
            MAY_DIFFER,
            "mariadb.py",
            MAY_DIFFER,
            "redis",
            MAY_DIFFER,
            "redis.mjs",
            MAY_DIFFER);

    private LiveParameters() {}

    public static Set<String> of(Resource resource) {
        return OF_KITS.getOrDefault(resource.kit(), Set.of());
    }

    /** The parameters that the resource runs with on this node, if it was started with those of {@code started}. */
    public static SortedMap<String, String> inForce(
            ClusterState state, Resource resource, NodeId node, SortedMap<String, String> started) {
        var live = of(resource);
        if (live.isEmpty() || !state.has(Feature.LIVE_PARAMETERS)) {
            return started;
        }
        var configured = new TreeMap<>(resource.parametersOn(node));
        configured.keySet().retainAll(live);
        var all = new TreeMap<>(started);
        all.keySet().removeAll(live);
        all.putAll(configured);
        return all;
    }
}

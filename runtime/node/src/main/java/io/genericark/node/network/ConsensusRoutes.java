package io.genericark.node.network;

import io.genericark.config.HostPort;
import io.genericark.core.NodeId;
import io.genericark.core.state.NodeAddress;
import io.genericark.node.common.MemberAddresses;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Chooses the communication path on which consensus reaches each peer, so that decisions survive the loss of a path, as heartbeats do. Stays
 * with a path as long as heartbeats arrive on it. For one thread.
 */
final class ConsensusRoutes {
    private final Map<NodeId, Integer> chosen = new HashMap<>();

    /** Whether a peer was heard on this path lately. */
    public interface Hearing {
        boolean isHeard(NodeId peer, int path);
    }

    /** All addresses of each peer, the best one first. */
    SortedMap<NodeId, List<InetSocketAddress>> of(SortedMap<NodeId, NodeAddress> members, Hearing hearing) {
        var routes = new TreeMap<NodeId, List<InetSocketAddress>>();
        members.forEach((node, address) -> {
            var all = addresses(MemberAddresses.normalized(address));
            var first = chosen.getOrDefault(node, -1);
            if (!all.containsKey(first) || !hearing.isHeard(node, first)) {
                first = all.keySet().stream()
                        .filter(path -> hearing.isHeard(node, path))
                        .findFirst()
                        .orElse(
                                all.containsKey(first)
                                        ? first
                                        : all.keySet().iterator().next());
                chosen.put(node, first);
            }
            var ordered = new ArrayList<InetSocketAddress>(List.of(Objects.requireNonNull(all.remove(first))));
            ordered.addAll(all.values());
            routes.put(node, ordered);
        });
        return routes;
    }

    /**
     * A node's consensus addresses by path: the configured one first, then the same port on each other path. A configured
     * address that is on no path, such as a name, counts as that of the first.
     */
    static Map<Integer, InetSocketAddress> addresses(NodeAddress address) {
        var configured = MemberAddresses.consensus(address);
        var hosts = address.paths().stream()
                .map(path -> HostPort.parse(path).host())
                .toList();
        var own = Math.max(0, hosts.indexOf(configured.getHostString()));
        var all = new LinkedHashMap<Integer, InetSocketAddress>();
        all.put(own, configured);
        for (var path = 0; path < hosts.size(); path++) {
            if (path != own && !hosts.subList(0, path).contains(hosts.get(path))) {
                all.put(path, InetSocketAddress.createUnresolved(hosts.get(path), configured.getPort()));
            }
        }
        return all;
    }
}

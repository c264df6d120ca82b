package io.genericark.node.common;

import io.genericark.config.HostPort;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where each node of the cluster is reached: as the cluster's state says, or else this node's configuration. The configuration alone counts
 * until this node knows the state.
 */
public final class MemberAddresses {
    private MemberAddresses() {}

    public static SortedMap<NodeId, NodeAddress> inForce(NodeSettings settings, ClusterState state) {
        var configured = configured(settings);
        if (!state.isFormed()) {
            return configured;
        }
        var all = new TreeMap<>(configured);
        all.putAll(state.reconfiguration().addresses());
        all.keySet().retainAll(members(state));
        return all;
    }

    public static SortedMap<NodeId, NodeAddress> configured(NodeSettings settings) {
        var all = new TreeMap<NodeId, NodeAddress>();
        settings.consensus().forEach((node, address) -> {
            var paths = new ArrayList<String>();
            for (var path : settings.paths()) {
                var there = node.equals(settings.self())
                        ? path.local()
                        : path.peers().get(node.value());
                if (there != null) {
                    paths.add(text(there));
                }
            }
            all.put(node, new NodeAddress(text(address), paths));
        });
        return all;
    }

    private static String text(InetSocketAddress address) {
        return HostPort.of(address).toString();
    }

    /** The address in a canonical form for comparisons, because an IPv6 address has many spellings. */
    public static NodeAddress normalized(NodeAddress address) {
        return new NodeAddress(
                normalized(address.consensus()),
                address.paths().stream().map(MemberAddresses::normalized).toList());
    }

    private static String normalized(String address) {
        return HostPort.parse(address).normalized().toString();
    }

    /** The addresses of all peers on one communication path. */
    public static SortedMap<String, InetSocketAddress> onPath(
            SortedMap<NodeId, NodeAddress> members, NodeId self, int path) {
        var peers = new TreeMap<String, InetSocketAddress>();
        members.forEach((node, address) -> {
            if (!node.equals(self) && path < address.paths().size()) {
                peers.put(
                        node.value(), HostPort.parse(address.paths().get(path)).numeric());
            }
        });
        return peers;
    }

    /** Where the consensus of this node listens besides its configured address: at the same port on each communication path. */
    public static List<InetSocketAddress> alsoAt(NodeSettings settings) {
        var own = settings.consensus().get(settings.self());
        if (own == null) {
            return List.of();
        }
        var resolved = new InetSocketAddress(own.getHostString(), own.getPort());
        var used = new HashSet<InetAddress>();
        var also = new ArrayList<InetSocketAddress>();
        if (resolved.getAddress() != null) {
            if (resolved.getAddress().isAnyLocalAddress()) {
                return List.of();
            }
            used.add(resolved.getAddress());
        }
        for (var path : settings.paths()) {
            var local = path.local().getAddress();
            if (local != null && !local.isAnyLocalAddress() && used.add(local)) {
                also.add(new InetSocketAddress(local, own.getPort()));
            }
        }
        return also;
    }

    public static InetSocketAddress consensus(NodeAddress address) {
        var there = HostPort.parse(address.consensus());
        return InetSocketAddress.createUnresolved(there.host(), there.port());
    }

    /**
     * The address that an operator gave, with the ports of this node where none were given.
     *
     * @throws IllegalArgumentException when it is not an address; the message says why
     */
    public static NodeAddress complete(NodeSettings settings, NodeAddress given) {
        var paths = settings.paths();
        if (given.paths().size() != paths.size()) {
            throw new IllegalArgumentException("this cluster has " + paths.size() + " communication path"
                    + (paths.size() == 1 ? "" : "s") + ", and " + given.paths().size()
                    + " addresses were given. Next: give one address for each path, in the order of ark.nodes");
        }
        List<String> ends = new ArrayList<>();
        for (var i = 0; i < paths.size(); i++) {
            var end = HostPort.parse(given.paths().get(i), paths.get(i).local().getPort());
            var _ = end.numeric(); // refuses names
            ends.add(end.toString());
        }
        var port = settings.consensus()
                .getOrDefault(settings.self(), paths.getFirst().local())
                .getPort();
        var consensus = given.consensus().isEmpty()
                ? new HostPort(HostPort.parse(ends.getFirst()).host(), port)
                : HostPort.parse(given.consensus(), port);
        return new NodeAddress(consensus.toString(), ends);
    }

    /** The nodes of the cluster, with one that is being added. */
    public static SortedSet<NodeId> members(ClusterState state) {
        var members = new TreeSet<>(state.nodes().keySet());
        var change = state.reconfiguration().nodes();
        if (change != null && change.adding() != null) {
            members.add(change.adding());
        }
        return members;
    }
}

package io.genericark.demo.cluster;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All wires of the cluster: each node reaches each other node by a wire of its own, and by nothing else. Thread-safe.
 */
public final class Network implements AutoCloseable {
    private final Map<Pair, Wire> wires = new HashMap<>();
    private final Map<Pair, InetSocketAddress> wireAddresses = new HashMap<>();
    private final Map<NodeId, Integer> ownPorts = new HashMap<>();
    private final Set<NodeId> cutOff = new HashSet<>();

    private record Pair(NodeId from, NodeId to) {}

    private Network() {}

    /** Opens a wire from each of these nodes to each other one, at free ports of the loopback address. */
    public static Network between(List<NodeId> nodes) throws IOException {
        return open(nodes, new FreePorts());
    }

    static Network open(List<NodeId> nodes, FreePorts ports) throws IOException {
        var network = new Network();
        nodes.forEach(node -> network.ownPorts.put(node, ports.next()));
        for (var from : nodes) {
            for (var to : nodes) {
                if (!from.equals(to)) {
                    network.lay(new Pair(from, to), loopback(ports.next()));
                }
            }
        }
        return network;
    }

    /**
     * The same, but each wire begins at an address of its own, at the port of the node that it leads to. So the nodes can also have a second
     * network, at other addresses and the same ports, that is never cut.
     */
    public static Network besideAnother(List<NodeId> nodes) throws IOException {
        var network = new Network();
        var ports = new FreePorts();
        nodes.forEach(node -> network.ownPorts.put(node, ports.next()));
        for (var from : nodes) {
            for (var to : nodes) {
                if (!from.equals(to)) {
                    var host = "127.1.%d.%d".formatted(nodes.indexOf(from) + 1, nodes.indexOf(to) + 1);
                    network.lay(new Pair(from, to), new InetSocketAddress(host, network.ownPort(to)));
                }
            }
        }
        return network;
    }

    private void lay(Pair pair, InetSocketAddress begin) throws IOException {
        var target = loopback(ownPort(pair.to));
        var wire = new Wire(begin, target, target);
        wires.put(pair, wire);
        wireAddresses.put(pair, begin);
        wire.start();
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private int ownPort(NodeId node) {
        return ownPorts.getOrDefault(node, 0);
    }

    /** The address (TCP and UDP) at which {@code from} finds {@code to}: its own one, or the wire to the other. */
    public InetSocketAddress address(NodeId from, NodeId to) {
        return wireAddresses.getOrDefault(new Pair(from, to), loopback(ownPort(to)));
    }

    /** The port of that address. */
    public int port(NodeId from, NodeId to) {
        return address(from, to).getPort();
    }

    /** Cuts every wire from and to this node. */
    public synchronized void cutOff(NodeId node) {
        cutOff.add(node);
        obey();
    }

    public synchronized void repair() {
        cutOff.clear();
        obey();
    }

    private void obey() {
        wires.forEach((pair, wire) -> {
            if (cutOff.contains(pair.from) || cutOff.contains(pair.to)) {
                wire.cut();
            } else {
                wire.repair();
            }
        });
    }

    @Override
    public void close() {
        wires.values().forEach(Wire::close);
    }
}

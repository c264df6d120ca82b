package io.genericark.shell.setup;

import com.typesafe.config.Config;
import io.genericark.config.Hocon;
import io.genericark.config.HostPort;
import io.genericark.core.NodeId;
import io.genericark.core.state.NodeRole;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One entry of {@code ark.nodes}. Pure.
 *
 * @param address where its consensus listens
 * @param paths where it receives heartbeats: its end of each communication path
 */
public record NodeEntry(NodeId name, NodeRole role, HostPort address, List<HostPort> paths) {
    private static final String ROLE = "role";

    public NodeEntry {
        paths = List.copyOf(paths);
    }

    /** The ports of a cluster, where an address does not name another one. */
    public record Ports(int consensus, int heartbeats) {
        private static final int USUAL = 7_400;

        public static final Ports DEFAULT = from(USUAL);

        /** Uses the given port for consensus, and the next one for heartbeats. */
        public static Ports from(int first) {
            return new Ports(first, first + 1);
        }

        /** The ports that a node uses. */
        static Ports of(NodeEntry node) {
            return new Ports(node.address().port(), node.paths().getFirst().port());
        }
    }

    /**
     * Reads {@code NAME=ADDRESS[,ADDRESS...]}, one address for each communication path.
     *
     * @throws IllegalArgumentException when it is anything else; the message says why
     */
    public static NodeEntry parse(String text, NodeRole role, Ports ports) {
        var at = text.indexOf('=');
        if (at < 0 || text.substring(0, at).isBlank() || text.substring(at + 1).isBlank()) {
            throw new IllegalArgumentException("'" + text + "' is not NAME=ADDRESS, such as node-b=10.0.0.12");
        }
        return of(text.substring(0, at).strip(), text.substring(at + 1), role, ports);
    }

    /** Makes an entry from a name and a comma-separated list of numeric addresses. */
    static NodeEntry of(String name, String addresses, NodeRole role, Ports ports) {
        var id = new NodeId(NameRules.checked(name, "a node"));
        var paths = Stream.of(addresses.split(",", -1))
                .map(each -> HostPort.parse(each.strip(), ports.heartbeats()))
                .toList();
        paths.forEach(HostPort::numeric); // refuses names
        return new NodeEntry(id, role, new HostPort(paths.getFirst().host(), ports.consensus()), paths);
    }

    static NodeEntry read(Config entry) {
        return new NodeEntry(
                new NodeId(entry.getString("name")),
                entry.hasPath(ROLE) ? NodeRole.valueOf(entry.getString(ROLE).toUpperCase(Locale.ROOT)) : NodeRole.VOTER,
                HostPort.parse(entry.getString("address")),
                entry.getStringList("paths").stream().map(HostPort::parse).toList());
    }

    /** The addresses of its paths. */
    List<InetAddress> addresses() {
        return paths.stream()
                .map(path -> InetAddress.ofLiteral(path.host()))
                .distinct()
                .toList();
    }

    /** Whether all nodes are on this machine, for a trial. */
    public boolean isOnLoopback() {
        return addresses().stream().anyMatch(InetAddress::isLoopbackAddress);
    }

    /** The entry as one line of {@code ark.nodes}. */
    String text() {
        return "{ name = " + Hocon.text(name.value()) + (role == NodeRole.WITNESS ? ", role = witness" : "")
                + ", address = \"" + address + "\", paths = ["
                + paths.stream().map(path -> "\"" + path + "\"").collect(Collectors.joining(", ")) + "] }";
    }
}

package io.genericark.testbed;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.replication.Acknowledgers;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A replicated resource of {@code mariadb.py}. */
final class ReplicatedMariadb extends ReplicatedDatabase {
    private final MariadbServers servers;

    ReplicatedMariadb(ScriptCluster cluster, List<NodeId> nodes, Tag tag, MariadbServers servers) throws IOException {
        super(cluster, nodes, tag, servers, new MariadbSite(servers));
        this.servers = servers;
    }

    @Override
    void define() throws IOException {
        var ofNodes = new TreeMap<NodeId, SortedMap<String, String>>();
        for (var node : nodes) {
            var own = new TreeMap<>(servers.parameters(node));
            own.put("members", links.members(node));
            ofNodes.put(node, own);
        }
        cluster.create(tag, "mariadb", nodes, new TreeMap<>(), ofNodes);
    }

    /** After the usual assertion, does a DBA's routine work on each replica, so that the next step meets what that leaves. */
    @Override
    void assertNothingIsLost(NodeId primary) throws Exception {
        super.assertNothingIsLost(primary);
        for (var node : nodes) {
            if (!node.equals(primary) && cluster.node(node).isRunning()) {
                servers.doRoutineWork(node);
            }
        }
    }

    /** The replicas that may acknowledge. That is all of them, because the primary cannot choose. */
    @Override
    Acknowledgers witnesses(NodeId primary, Acknowledgers told) {
        var others = new TreeSet<>(nodes);
        others.remove(primary);
        return told.count() == 0 ? told : new Acknowledgers(others, told.count());
    }
}

package io.genericark.testbed;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.util.Map;

/** MariaDB with its default policies and no neighbours. */
final class MariadbSite implements DatabaseSite {
    private final MariadbServers servers;

    MariadbSite(MariadbServers servers) {
        this.servers = servers;
    }

    @Override
    public void harden(NodeId primary) {}

    @Override
    public void connectNeighbours(NodeId primary) {}

    @Override
    public void writeEveryType(NodeId primary, int round) {}

    @Override
    public Map<String, String> checksums(NodeId node) throws IOException, InterruptedException {
        return Map.of("shop.t", servers.must(node, "checksum table shop.t extended"));
    }

    @Override
    public void close() {}
}

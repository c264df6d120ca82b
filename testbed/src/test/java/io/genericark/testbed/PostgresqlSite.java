package io.genericark.testbed;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.util.Map;

/** PostgreSQL with its default policies and no neighbours. */
final class PostgresqlSite implements DatabaseSite {
    private final PostgresServers servers;

    PostgresqlSite(PostgresServers servers) {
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
        return Map.of("t", servers.must(node, "select sum(n) from t"));
    }

    @Override
    public void close() {}
}

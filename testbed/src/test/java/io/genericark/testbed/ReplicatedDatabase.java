package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.replication.Acknowledgers;
import io.genericark.core.replication.Replication;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.replication.Standby;
import io.genericark.core.state.ClusterState;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A resource with the policy {@code replication}: its servers, their links, and a client that remembers what was acknowledged. */
abstract class ReplicatedDatabase implements AutoCloseable {
    static final ReplicationPolicy SYNCHRONOUS = ReplicationPolicy.OFF.withMode(ReplicationPolicy.Mode.SYNCHRONOUS);

    final Tag tag;
    final DatabaseLinks links;
    final AcknowledgedInserts inserts;
    final ScriptCluster cluster;
    final List<NodeId> nodes;
    final DatabaseSite site;
    private final DatabaseServers servers;

    ReplicatedDatabase(ScriptCluster cluster, List<NodeId> nodes, Tag tag, DatabaseServers servers, DatabaseSite site)
            throws IOException {
        this.site = site;
        this.cluster = cluster;
        this.nodes = nodes;
        this.tag = tag;
        this.servers = servers;
        for (var node : nodes) { // each check of a standby starts programs
            cluster.node(node).configureToo("ark.standby.interval = 20 s");
        }
        links = new DatabaseLinks(nodes, servers::port);
        inserts = new AcknowledgedInserts(servers::insert);
    }

    /** Creates the resource for these servers. */
    abstract void define() throws IOException;

    /** The kit makes the database on node-a, with synchronous standbys. Then the client begins. */
    void create() throws Exception {
        define();
        set(SYNCHRONOUS);
        cluster.node(A).ark("resource", "set", tag.value(), "--policy", "check-interval=3s");
        cluster.restore(tag, A);
        awaitProtected(A);
        begin();
    }

    void begin() throws Exception {
        servers.createTable(A);
        site.harden(A);
        inserts.begin();
        inserts.awaitMore();
        servers.backUp(A);
        servers.archive(A);
    }

    void set(ReplicationPolicy policy) throws IOException {
        if (!replication().policy().equals(policy)) {
            accepted(cluster.anyNode(), new Command.SetReplication(tag, policy));
        }
    }

    DatabaseServers servers() {
        return servers;
    }

    ClusterState state() throws IOException {
        return cluster.anyNode().snapshot().state();
    }

    Replication replication() throws IOException {
        return state().replicationOf(tag);
    }

    /** Cuts a node's server off: no write reaches or leaves it until the links are repaired. */
    void isolate(NodeId node) throws IOException {
        links.isolate(node);
    }

    /** The machines lose power at the same moment. */
    void powerOff(NodeId... machines) throws IOException {
        for (var node : machines) {
            cluster.node(node).powerOff();
        }
        for (var node : machines) {
            servers.kill(node);
            eventually().until(() -> !cluster.node(node).isRunning());
        }
    }

    void start(NodeId... machines) throws IOException {
        for (var node : machines) {
            cluster.node(node).start();
        }
    }

    /** Waits until the log names a primary of a later term that takes writes, and returns it. */
    NodeId awaitSuccessor(long term) throws IOException {
        eventually().until(() -> replication().term() > term && replication().isReported());
        inserts.awaitMore();
        return Objects.requireNonNull(replication().primary());
    }

    /** The standbys of all nodes that run follow this primary. */
    void awaitProtected(NodeId primary) {
        awaitFollowing(
                primary,
                nodes.stream()
                        .filter(node ->
                                !node.equals(primary) && cluster.node(node).isRunning())
                        .toArray(NodeId[]::new));
    }

    /** The log knows that exactly these standbys follow, and relies on them as far as the policy asks. The primary agrees. */
    void awaitFollowing(NodeId primary, NodeId... standbys) {
        var expected = new TreeSet<>(List.of(standbys));
        cluster.awaitInService(tag, primary);
        eventually().untilAsserted(() -> {
            var replication = replication();
            assertThat(replication.primary()).isEqualTo(primary);
            assertThat(replication.rebuilds()).isEmpty();
            assertThat(replication.report().standbys())
                    .allSatisfy((node, standby) -> assertThat(standby.link())
                            .as("%s", node)
                            .isEqualTo(expected.contains(node) ? Standby.Link.FOLLOWING : Standby.Link.DISCONNECTED));
            assertThat(replication.isReported()).isTrue();
            assertThat(replication.witnesses())
                    .isEqualTo(witnesses(primary, replication.policy().among(expected)));
            assertThat(replication.report().acknowledgers()).isEqualTo(replication.witnesses());
            assertThat(servers.isStreaming(primary, expected)).isTrue();
        });
    }

    /** The standbys that may have acknowledged a write, when the primary is told to wait for these. */
    Acknowledgers witnesses(NodeId primary, Acknowledgers told) {
        return told;
    }

    /** What was acknowledged so far and is not on this node. */
    Set<Integer> missingOn(NodeId node) throws Exception {
        var missing = new HashSet<>(inserts.acknowledged());
        missing.removeAll(servers.rows(node));
        return missing;
    }

    /** The primary takes writes, and every node that runs gets all that was ever acknowledged. */
    void assertNothingIsLost(NodeId primary) throws Exception {
        awaitProtected(primary);
        inserts.awaitMore();
        assertThat(missingOn(primary)).isEmpty();
        awaitCopies();
    }

    /** Returns what was acknowledged so far, once every node that runs has it. */
    Set<Integer> awaitCopies() {
        var acknowledged = inserts.acknowledged();
        for (var node : nodes) {
            eventually()
                    .until(() -> !cluster.node(node).isRunning()
                            || servers.rows(node).containsAll(acknowledged));
        }
        return acknowledged;
    }

    /** What helps to understand a failure. */
    String logs() {
        return cluster.tails()
                + nodes.stream()
                        .map(node -> "\n---- " + node + "\n" + servers.log(node))
                        .collect(Collectors.joining());
    }

    /** Ends the servers. That must come after the cluster has ended, which would start them again. */
    @Override
    public void close() throws IOException {
        try (servers;
                links;
                site) {
            inserts.end();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

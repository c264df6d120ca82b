package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.NodeMode;
import io.genericark.demo.cluster.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with two networks between them, of which the first one fails. */
@Tag("long")
class TwoPathsIT {
    private static final List<NodeId> NODES = List.of(A, B, C);

    @Test
    void servicesAndDecisionsSurviveTheLossOfANetwork(@TempDir Path root) throws Exception {
        try (var network = Network.besideAnother(NODES);
                var cluster = new TestCluster(root, NODES, "")) {
            configure(cluster, network);
            cluster.heal();
            awaitAnswer(cluster.node(A), "status", "node-b", "2/2");

            NODES.forEach(network::cutOff);

            awaitAnswer(cluster.node(A), "status", "node-b", "1/2");
            awaitAnswer(cluster.node(C), "status", "on node-a, 1 of 2 communication paths to node-b work");
            for (var node : cluster.nodes()) { // two of them reach the leader over a network
                accepted(node, new Command.SetMode(C, NodeMode.MAINTENANCE));
                accepted(node, new Command.SetMode(C, NodeMode.ONLINE));
            }
            cluster.awaitInService(A);
            assertThat(cluster.words()).isEmpty();
        }
    }

    private static String entry(Network network, NodeId from, NodeId to) {
        var first = network.address(from, to);
        var host = first.getHostString().replace("localhost", "127.0.0.1"); // paths need a numeric address
        return "{ name = %s, address = \"%s:%d\", paths = [\"%s:%d\", \"127.0.0.2:%d\"] }"
                .formatted(to, host, first.getPort(), host, first.getPort(), first.getPort());
    }

    /** The port is taken where an address would be missing on a real machine: both fail the same bind. */
    @Test
    void aNodeStartsWithoutOneOfItsConsensusAddressesShowsThatAndTakesItLater(@TempDir Path root) throws Throwable {
        try (var network = Network.besideAnother(NODES);
                var cluster = new TestCluster(root, NODES, "")) {
            configure(cluster, network);
            var late = "127.0.0.2:" + network.port(B, B);
            cluster.withTails(() -> {
                try (var _ = new ServerSocket(network.port(B, B), 1, InetAddress.getByName("127.0.0.2"))) {
                    cluster.heal();
                    awaitAnswer(cluster.node(A), "status", "on node-b, consensus does not listen at " + late, "in use");
                    awaitAnswer(cluster.node(A), "status", "the consensus of node-b does not answer at " + late);
                }
                TestCluster.eventually()
                        .untilAsserted(
                                () -> assertThat(cluster.node(A).ark("status")).doesNotContain(late));

                NODES.forEach(network::cutOff);

                accepted(cluster.node(A), new Command.Switchover(cluster.tag(), B, "over the late address"));
                cluster.awaitInService(B);
            });
        }
    }

    private static void configure(TestCluster cluster, Network network) throws IOException {
        for (var node : cluster.nodes()) {
            node.configureToo("ark.nodes = ["
                    + NODES.stream()
                            .map(other -> entry(network, node.id(), other))
                            .collect(Collectors.joining(", ")) + "]");
        }
    }
}

package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.awaitLine;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.keys.KeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a program that reaches the consensus port can do there, tried with Ratis' own client on running nodes. */
@Tag("long")
@ExtendWith(WithCluster.class)
class ConsensusPortIT {
    private static final ClusterKey OF_ANOTHER_CLUSTER = ClusterKey.of("the key of another cluster, also long enough");
    private static final String DIFFERENT = "its cluster keys differ from those of ";

    @Test
    @Tag("alone") // a node closes a handshake that takes too long
    void onlyWhoeverHasAClusterKeyIsAnswered(TestCluster cluster) throws Exception {
        var key = keysOf(cluster.nodes().getFirst()).getFirst();
        var nodes = ClusterKeys.of(key);
        assertNothingWorks(cluster, key, ConsensusClient.plain());
        assertNothingWorks(cluster, key, ConsensusClient.nameless(nodes));
        assertNothingWorks(cluster, key, ConsensusClient.holding(OF_ANOTHER_CLUSTER, nodes));
        assertHolderIsAnswered(cluster, key);
    }

    @Test
    void aKeyIsReplacedWithoutAMissedRequestAndIsWorthNothingAfterwards(TestCluster cluster) throws Exception {
        var first = cluster.nodes().getFirst();
        var epoch = first.snapshot().state().placementOf(cluster.tag()).epoch();
        var actedBefore = cluster.words();
        var former = keysOf(first).getFirst();
        var old = Files.readString(first.keyFile());
        var made = first.home().resolve("new.key");
        Files.deleteIfExists(made);
        first.ark("cluster", "key", made.toString());
        var fresh = Files.readString(made);
        var next = KeyFile.read(made).getFirst();

        // the first handshake of this JVM is slow, so it comes before the nodes get busy
        try (var holdsTheOldKey = client(
                        cluster,
                        first,
                        log(cluster, former),
                        ConsensusClient.holding(former, ClusterKeys.of(List.of(former, next))));
                var requests = SteadyRequests.through(cluster.nodes())) {
            assertThat(holdsTheOldKey.read().isSuccess()).isTrue();
            onEachNode(cluster, old + fresh, "2 in use, 0 removed, signing with the same key");
            onEachNode(cluster, fresh + old, "2 in use, 0 removed, signing with another key");
            assertThat(holdsTheOldKey.read().isSuccess()).isTrue();
            onEachNode(cluster, fresh, "1 in use, 1 removed, signing with the same key");
            assertRefused(holdsTheOldKey::read);
            assertNothingWorks(cluster, next, ConsensusClient.holding(former, ClusterKeys.of(next)));
            assertThat(requests.end()).isPositive();
        }
        assertHolderIsAnswered(cluster, next);
        assertThat(first.snapshot().state().placementOf(cluster.tag()).epoch()).isEqualTo(epoch);
        assertThat(cluster.words()).isEqualTo(actedBefore);
    }

    /** Replaces the key file as an operator does: on one node after the other, until the status has no more to say. */
    private static void onEachNode(TestCluster cluster, String keyFile, String taken) throws IOException {
        var first = cluster.nodes().getFirst();
        for (var node : cluster.nodes()) {
            Files.writeString(node.keyFile(), keyFile);
            awaitLine(node.log(), "the cluster keys have changed: " + taken);
            if (node == first) {
                awaitAnswer(first, "status", DIFFERENT + first.id());
            }
        }
        eventually().until(() -> !first.ark("status").contains(DIFFERENT));
    }

    private static List<ClusterKey> keysOf(TestNode node) throws IOException {
        return KeyFile.read(node.keyFile());
    }

    /** Tried at each node with requests that work for whoever holds {@code key}. */
    private static void assertNothingWorks(TestCluster cluster, ClusterKey key, Parameters stranger)
            throws IOException {
        var log = log(cluster, key);
        for (var node : cluster.nodes()) {
            try (var client = client(cluster, node, log, stranger)) {
                assertRefused(client::read);
                assertRefused(client::create);
                assertRefused(client::groups);
                assertRefused(() -> client.remove(log));
            }
        }
        assertThat(cluster.nodes().getFirst().snapshot().state().resources()).doesNotContainKey(ConsensusClient.TAG);
    }

    private static void assertHolderIsAnswered(TestCluster cluster, ClusterKey key) throws IOException {
        var leader = cluster.node(new NodeId(
                cluster.nodes().getFirst().snapshot().node().consensus().leader()));
        try (var client =
                client(cluster, leader, log(cluster, key), ConsensusClient.holding(key, ClusterKeys.of(key)))) {
            assertThat(client.read().isSuccess()).isTrue();
            assertThat(client.create().isSuccess()).isTrue();
        }
        assertThat(leader.snapshot().state().resources()).containsKey(ConsensusClient.TAG);
        TestCluster.accepted(leader, new Command.DeleteResource(ConsensusClient.TAG));
    }

    private static RaftGroupId log(TestCluster cluster, ClusterKey key) throws IOException {
        var node = cluster.nodes().getFirst();
        var holder = ConsensusClient.holding(key, ClusterKeys.of(key));
        try (var client = client(cluster, node, RaftGroupId.randomId(), holder)) {
            return client.groups().getFirst();
        }
    }

    private static ConsensusClient client(TestCluster cluster, TestNode node, RaftGroupId log, Parameters parameters) {
        return ConsensusClient.of(node.id(), cluster.consensusAddress(node.id()), log, parameters);
    }

    /** Ratis wraps what gRPC throws for some calls, and not for others. */
    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfAny(IOException.class, StatusRuntimeException.class);
    }
}

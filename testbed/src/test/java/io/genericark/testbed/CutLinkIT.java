package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Some links of three nodes are cut, and a majority still reaches each other. */
@Tag("long")
class CutLinkIT {
    @Test
    void theThirdNodeLeadsAndTheServiceKeepsRunning(@TempDir Path root) throws Exception {
        try (var cluster = new NamespaceCluster(root)) {
            cluster.start();
            var owner = cluster.node(A);
            try (var client = AskingClient.ofNewService(cluster, A)) {
                var epoch = owner.snapshot().state().epoch();
                var leader = new NodeId(
                        eventually().until(() -> leader(owner), name -> !name.isEmpty() && !name.equals(A.value())));
                var third = cluster.node(leader.equals(B) ? C : B);

                cluster.run(A, "root", "/usr/sbin/ip route add blackhole " + NamespaceCluster.address(leader));

                awaitAnswer(owner, "status", "the link between " + leader + " and node-a is down");
                assertThat(leader(owner)).isEqualTo(third.id().value());
                var later = Resource.of(new io.genericark.core.Tag("later"), "http-echo", "later", new TreeMap<>());
                accepted(third, new Command.CreateResource(later));
                eventually().until(() -> owner.snapshot().state().resources().containsKey(later.tag()));
                client.awaitAnswerOf(A);
                assertThat(client.servers()).containsExactly(A.value());
                assertThat(third.snapshot().state().epoch()).isEqualTo(epoch);
            }
        }
    }

    @Test
    void aFirewallBetweenTwoFollowersIsNoted(@TempDir Path root) throws Exception {
        try (var cluster = new NamespaceCluster(root)) {
            cluster.start();
            var leader = new NodeId(eventually().until(() -> leader(cluster.node(A)), name -> !name.isEmpty()));
            var others = Stream.of(A, B, C).filter(node -> !node.equals(leader)).toList();
            var one = others.getFirst();
            var other = others.getLast();

            cluster.run(
                    one,
                    "root",
                    "/usr/sbin/ip rule add to " + NamespaceCluster.address(other) + " ipproto tcp blackhole");

            var state = eventually()
                    .atMost(Duration.ofMinutes(3))
                    .until(
                            () -> cluster.node(leader).snapshot().state(),
                            seen -> seen.node(one)
                                    .reported(MessageId.IDLE_LINK_DOWN, other)
                                    .isPresent());
            assertThat(state.node(one).reported(MessageId.IDLE_LINK_DOWN, leader))
                    .isEmpty();
            assertThat(state.node(other).suspectedBy()).isEmpty();
            awaitAnswer(cluster.node(leader), "status", "the consensus port of " + other + " does not answer");
        }
    }

    @Test
    void aNodeWhoseLogTakesNoEntriesRestartsOnceAndStopsNothing(@TempDir Path root) throws Exception {
        try (var cluster = new NamespaceCluster(root)) {
            cluster.start();
            var stalled = cluster.node(C);
            try (var client = AskingClient.ofNewService(cluster, A)) {
                var epoch = cluster.node(A).snapshot().state().epoch();
                cluster.run(C, "root", "/usr/sbin/ip rule add ipproto tcp blackhole");
                var later = Resource.of(new io.genericark.core.Tag("later"), "http-echo", "later", new TreeMap<>());
                eventually().until(() -> !List.of("", C.value()).contains(leader(cluster.node(A))));
                accepted(cluster.node(A), new Command.CreateResource(later));

                eventually()
                        .atMost(Duration.ofMinutes(6))
                        .untilAsserted(() -> assertThat(Files.readString(stalled.logFile()))
                                .containsSubsequence("ARK7135", "node-c of cluster", "started"));
                cluster.run(C, "root", "/usr/sbin/ip rule del ipproto tcp blackhole");

                eventually().until(() -> stalled.snapshot().state().resources().containsKey(later.tag()));
                eventually().until(() -> stalled.snapshot().node().leaseLeftMillis() > 0);
                assertThat(Files.readString(stalled.logFile())).containsOnlyOnce("ARK7135");
                client.awaitAnswerOf(A);
                assertThat(client.servers()).containsExactly(A.value());
                assertThat(stalled.snapshot().state().epoch()).isEqualTo(epoch);
            }
        }
    }

    private static String leader(TestNode by) throws IOException {
        return by.snapshot().node().consensus().leader();
    }
}

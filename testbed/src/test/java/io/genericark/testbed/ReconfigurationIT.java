package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.state.MembershipState;
import io.genericark.process.Signals.Signal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Timing, nodes and addresses of a cluster that serves all the time. */
@Tag("long")
@Tag("alone")
class ReconfigurationIT {
    private static final io.genericark.core.Tag WEB = new io.genericark.core.Tag("web");
    private static final NodeId D = new NodeId("node-d");
    private static final NodeId E = new NodeId("node-e");

    @TempDir
    private Path directory;

    @Test
    void aClientMissesRequestsOnlyWhileItsServiceMoves() throws Exception {
        try (var service = new AnsweringService(directory.resolve("service"), ScriptCluster.freeAddress());
                var cluster = new ScriptCluster(directory, "ark.scripts-dir = \"" + service.scripts() + "\"\n")) {
            try {
                cluster.start();
                cluster.create(
                        WEB,
                        AnsweringService.KIT,
                        List.of(A, B),
                        Collections.emptySortedMap(),
                        Collections.emptySortedMap());
                cluster.restore(WEB, A);
                service.ask();

                changeTiming(cluster);
                cluster.add(D, B);
                replaceTheDead(cluster);
                changeAddress(cluster);
                assertThat(service.answers()).containsExactly("node-a");

                cluster.awaitKit(AnsweringService.KIT, List.of(D, E));
                assertThat(cluster.node(C).ark("resource", "extend", "web", "node-d:3,node-e:4"))
                        .doesNotContain("ark:");
                assertThat(cluster.node(D).ark("node", "remove", "node-a", "--yes", "--timeout", "4m"))
                        .contains("node-a is not in the cluster any more");
                cluster.awaitInService(WEB, D, List.of(C, D, E));
                eventually().until(() -> service.answers().getLast().equals("node-d"));
                // the log must not need the removed node now
                cluster.node(D).kill();
                cluster.awaitInService(WEB, E, List.of(C, E));
                eventually().until(() -> service.answers().getLast().equals("node-e"));
                assertThat(service.answers().stream().filter(name -> !name.equals(AnsweringService.NOBODY)))
                        .containsExactly("node-a", "node-d", "node-e");

                var removed = cluster.node(A);
                removed.log().mark();
                removed.start();
                eventually()
                        .until(() -> (removed.log().text() + removed.ark("status"))
                                .contains("not part of the cluster any more"));
                assertThat(cluster.node(E).snapshot().state().voters()).containsExactly(C, D, E);
            } catch (Exception | AssertionError e) {
                System.err.println(service.answers() + cluster.tails());
                throw e;
            }
        }
    }

    private static void changeTiming(ScriptCluster cluster) {
        awaitConfirmed(cluster, C);
        assertThat(cluster.node(C).ark("cluster", "set", "timing", "wan"))
                .contains("the cluster uses heartbeat = 1000 ms, lease = 6000 ms, fence = 2000 ms");
        assertThat(cluster.node(B).ark("cluster", "set", "timing", "heartbeat=500ms", "lease=10s", "fence=2s"))
                .contains("the cluster uses heartbeat = 500 ms, lease = 10000 ms, fence = 2000 ms");
    }

    private static void replaceTheDead(ScriptCluster cluster) throws IOException {
        cluster.node(B).kill();
        eventually().until(() -> {
            var dead = cluster.node(C).snapshot().state().nodes().get(B);
            return dead != null && dead.presence() == MembershipState.LOST;
        });
        awaitConfirmed(cluster, C);
        cluster.begin(E, D);
        assertThat(cluster.node(C)
                        .ark(
                                "node",
                                "replace",
                                "node-b",
                                "node-e",
                                cluster.path(E),
                                "--consensus",
                                cluster.consensus(E),
                                "--timeout",
                                "4m"))
                .contains("node-e is a node of the cluster");
        assertThat(cluster.node(E).snapshot().state().voters()).containsExactly(A, C, D, E);
    }

    private static void changeAddress(ScriptCluster cluster) throws Exception {
        var node = cluster.node(D);
        node.signal(Signal.TERM);
        node.process().waitFor();
        cluster.move(D, A);
        assertThat(cluster.node(C)
                        .ark(
                                "node",
                                "set",
                                "node-d",
                                "address=" + cluster.path(D),
                                "consensus=" + cluster.consensus(D)))
                .contains("node-d is now reached at " + cluster.consensus(D));
        node.start();
        eventually().until(() -> node.snapshot().node().leaseLeftMillis() > 0);
    }

    /** Waits until a majority has confirmed the voters, so that the next change is possible. */
    private static void awaitConfirmed(ScriptCluster cluster, NodeId asked) {
        eventually().until(() -> {
            var state = cluster.node(asked).snapshot().state();
            return state.votersConfirmed().size() > state.voters().size() / 2;
        });
    }
}

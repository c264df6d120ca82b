package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state disk of one node hangs, while its heartbeats go on. The service runs on {@code node-a}. */
@Tag("long")
class HungDiskIT {
    private interface Trial {
        void run(TestCluster cluster, FreezableDisk disk) throws Exception;
    }

    @Test
    void theOtherOfTwoNodesTakesOverFromAnOwnerWhoseDiskHangs(@TempDir Path root) throws Throwable {
        withDiskOf(A, twoNodes(root), HungDiskIT::isTakenOver);
    }

    @Test
    void twoOfThreeNodesTakeOverFromAnOwnerWhoseDiskHangs(@TempDir Path root) throws Throwable {
        withDiskOf(A, new TestCluster(root), HungDiskIT::isTakenOver);
    }

    /** The standby is also the leader of the log, because that role moves to the node without services. */
    @Test
    void aStandbyWhoseDiskHangsIsNamedAndBlocksNoDecision(@TempDir Path root) throws Throwable {
        withDiskOf(B, twoNodes(root), (cluster, disk) -> {
            var a = cluster.node(A);
            awaitAnswer(a, "cluster quorum", "leader node-b");
            disk.freeze();

            awaitNamed(cluster, B);
            accepted(a, new Command.SetSite(A, "decided-without-b"));
            cluster.awaitEvent(a, "the state disk of node-b hangs");
            cluster.awaitEvent(a, "node-b is lost");

            disk.thaw();
            cluster.awaitAllJoined();
            cluster.awaitInService(A);
            assertThat(cluster.words()).isEmpty();
        });
    }

    @Test
    void anOwnerThatNoNodeCouldReplaceKeepsItsService(@TempDir Path root) throws Throwable {
        withDiskOf(A, twoNodes(root), (cluster, disk) -> {
            var b = cluster.node(B);
            accepted(cluster.node(A), new Command.Unextend(cluster.tag(), B));
            disk.freeze();

            eventually()
                    .untilAsserted(() -> assertThat(cluster.node(A).ark("cluster", "quorum"))
                            .containsPattern("written ([4-9][0-9]s|1[0-9][0-9]s|[0-9]+m) ago"));
            accepted(b, new Command.SetSite(B, "decided-without-a"));
            cluster.awaitInService(A);
            assertThat(cluster.words()).isEmpty();
        });
    }

    private static void isTakenOver(TestCluster cluster, FreezableDisk disk) throws IOException {
        awaitAnswer(cluster.node(A), "cluster quorum", "disk", "written");
        disk.freeze();

        awaitNamed(cluster, A);
        cluster.awaitInService(B);
        assertThat(cluster.words()).containsSubsequence("letgo node-a", "start node-b");

        disk.thaw();
        cluster.awaitAllJoined();
        for (var node : cluster.nodes()) {
            eventually()
                    .untilAsserted(() -> assertThat(node.ark("status")).doesNotContain("hangs", "does not advance"));
        }
    }

    private static void awaitNamed(TestCluster cluster, NodeId hung) {
        cluster.nodes().forEach(node -> awaitAnswer(node, "status", "the state disk of " + hung + " hangs"));
    }

    private static TestCluster twoNodes(Path root) throws IOException {
        return new TestCluster(
                root, List.of(A, B), "ark.store = \"" + Files.createDirectory(root.resolve("store")) + "\"\n");
    }

    private static void withDiskOf(NodeId node, TestCluster cluster, Trial trial) throws Throwable {
        try (cluster;
                var disk = new FreezableDisk(cluster.node(node).stateDir())) {
            cluster.withTails(() -> {
                cluster.heal();
                trial.run(cluster, disk);
                cluster.assertOneOwnerAtATime();
            });
        }
    }
}

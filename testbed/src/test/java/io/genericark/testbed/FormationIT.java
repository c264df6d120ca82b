package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.awaitLine;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.durable.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** State directories that are gone, while others still have the cluster's log. */
@Tag("long")
@ExtendWith(WithCluster.class)
class FormationIT {

    @Test
    void aNodeThatLostItsDiskIsAddedAgainByTheOthers(TestCluster cluster) throws Exception {
        var node = cluster.node(C);
        stop(node);
        moveAway(node);
        node.start();
        awaitLine(node.log(), "joined the log of formation");
        cluster.awaitAllJoined();
        cluster.awaitInService(A);

        // it counts again
        stop(cluster.node(B));
        cluster.awaitInService(A);
        cluster.node(B).start();
        cluster.awaitAllJoined();
    }

    /** A machine that was restored from an old image: its votes of the time since are forgotten. */
    @Test
    void anOldCopyOfAStateDirectoryIsRecognisedAndItsNodeAddedAgain(TestCluster cluster) throws Exception {
        var node = cluster.node(C);
        stop(node);
        var old = elsewhere(node);
        copy(node.stateDir(), old);
        node.start();
        cluster.awaitAllJoined();
        stop(node);
        moveAway(node);
        Files.move(old, node.stateDir());
        node.start();
        awaitLine(node.log(), "the directory is an old copy, or another machine uses this node's name");
        cluster.awaitAllJoined();
        assertThat(node.stateDir().resolve("log.old-1")).isDirectory();
    }

    @Test
    void aStateDirectoryOfAnotherMachineIsRefused(TestCluster cluster) throws Exception {
        var node = cluster.node(C);
        stop(node);
        new DurableFile(node.stateDir(), "machine", 1)
                .replace("{\"product\":\"another\",\"system\":\"another\"}".getBytes(StandardCharsets.UTF_8));
        node.start();
        awaitLine(node.log(), "ark agent: State directory ", "belongs to another machine", "Next: move ");
        eventually().until(() -> !node.isRunning());
        Files.delete(node.stateDir().resolve("machine"));
        node.start();
        cluster.awaitAllJoined();
    }

    @Test
    void anAdministratorFormsANewClusterWhenTheOldOneIsLostForGood(TestCluster cluster) throws Exception {
        cluster.nodes().forEach(FormationIT::stop);
        for (var node : List.of(cluster.node(B), cluster.node(C))) {
            moveAway(node);
            node.start();
        }
        var old = cluster.node(A);
        old.start();
        awaitAnswer(cluster.node(B), "status", "a majority of the nodes has lost its state");
        awaitAnswer(old, "cluster form --new --yes", "node-a already has a cluster's log");
        awaitAnswer(cluster.node(B), "cluster form --new --yes", "forming a new cluster");
        awaitAnswer(cluster.node(C), "status", "node-b", "online");
        assertThat(cluster.node(C).ark("cluster", "form", "--new", "--yes"))
                .contains("a cluster with quorum already exists");
        for (var node : cluster.nodes()) {
            awaitAnswer(node, "status", "belong to different formations of this cluster");
        }
        assertThat(cluster.witnesses().acting()).isEmpty();

        stop(old);
        moveAway(old);
        old.start();
        cluster.awaitAllJoined();
        cluster.heal();
    }

    /** Machines that were replaced one after the other, faster than they caught up. */
    @Test
    void twoOfThreeNodesWithoutTheirDisksFormNoClusterNextToTheOldOne(TestCluster cluster) throws Exception {
        for (var restart = 0; restart < 3; restart++) {
            cluster.nodes().forEach(FormationIT::stop);
            for (var node : cluster.nodes()) {
                node.start();
            }
            cluster.awaitAllJoined();
        }
        cluster.nodes().forEach(FormationIT::stop);
        var kept = new TreeMap<NodeId, Path>();
        for (var id : List.of(B, C)) {
            kept.put(id, moveAway(cluster.node(id)));
            cluster.node(id).start();
        }
        awaitAnswer(cluster.node(B), "status", "NO CLUSTER on node-b");
        awaitAnswer(cluster.node(B), "status", "there is no cluster yet: node-a is not responding");

        cluster.node(A).start();
        for (var node : cluster.nodes()) {
            awaitAnswer(
                    node,
                    "status",
                    "a majority of the nodes has lost its state: node-b, node-c lost the cluster's log");
        }
        assertThat(cluster.witnesses().acting()).isEmpty();

        for (var id : kept.keySet()) {
            var node = cluster.node(id);
            stop(node);
            moveAway(node);
            Files.move(kept.get(id), node.stateDir());
            node.start();
        }
        cluster.awaitAllJoined();
        cluster.awaitOneOwner();
    }

    private static void stop(TestNode node) {
        node.endAll();
        eventually().until(() -> !node.isRunning());
    }

    private static Path moveAway(TestNode node) throws IOException {
        return Files.move(node.stateDir(), elsewhere(node));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    private static Path elsewhere(TestNode node) {
        return node.home().resolve("state." + System.nanoTime());
    }
}

package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.awaitLine;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.process.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One disk survives, and {@code ark cluster recover} continues the cluster from it. */
@Tag("long")
class RecoveryIT {
    @Test
    void oneOfTwoNodesContinuesWithoutTheOtherAndTheStoreAndBothMayReturn(@TempDir Path root) throws Throwable {
        var store = Files.createDirectory(root.resolve("store"));
        try (var cluster = new TestCluster(root, List.of(A, B), "ark.store = \"" + store + "\"\n")) {
            cluster.withTails(() -> {
                cluster.heal();
                var a = cluster.node(A);
                var b = cluster.node(B);
                awaitAnswer(a, "status", ": idle");
                a.ark("resource", "create", "late", "--kit", SampleService.KIT);
                var before = a.snapshot().state();
                awaitAnswer(a, "cluster recover --yes", "the cluster has quorum");
                powerOff(cluster);
                var oldStore = Files.move(store, root.resolve("old-store"));
                Files.createDirectory(store);

                a.start();
                awaitAnswer(a, "status", store + " does not exist", "it was removed");
                awaitAnswer(a, "cluster export --stale", "resource create late");
                assertThat(a.ark("cluster", "recover", "--plan"))
                        .contains("late", "starts on node-a", "without node-b, " + store);
                assertThat(a.ark("cluster", "recover")).contains("pass --yes");
                assertThat(a.ark("cluster", "recover", "--yes")).contains("the cluster continues on node-a alone");
                assertRecovered(cluster, before);

                Files.delete(store);
                Files.move(oldStore, store);
                returnAndAdd(cluster, b);
                Files.move(store, oldStore);
                Files.createDirectory(store);
                awaitAnswer(a, "cluster store add", "store", "votes");
                awaitAnswer(b, "status", "quorum 3 of 3");
                a.powerOff();
                cluster.awaitInService(B);
                cluster.assertOneOwnerAtATime();
            });
        }
    }

    @Test
    void aNodeThatWentOnAloneRecoversWithoutARestartWhenTheStoreIsLostToo(@TempDir Path root) throws Throwable {
        var store = Files.createDirectory(root.resolve("store"));
        try (var cluster = new TestCluster(root, List.of(A, B), "ark.store = \"" + store + "\"\n")) {
            cluster.withTails(() -> {
                cluster.heal();
                var a = cluster.node(A);
                awaitAnswer(a, "status", ": idle");
                cluster.node(B).powerOff();
                cluster.awaitEvent(a, "node-b is lost");
                cluster.awaitInService(A);

                Files.move(store, root.resolve("old-store"));
                Files.createDirectory(store);

                awaitAnswer(a, "status", "NO QUORUM", "ark cluster recover --plan");
                awaitAnswer(a, "cluster recover --yes", "the cluster continues on node-a alone");
                cluster.awaitInService(A);
            });
        }
    }

    @Test
    void oneOfThreeNodesContinuesAndTheTwoOthersFormNoSecondCluster(@TempDir Path root) throws Throwable {
        try (var cluster = new TestCluster(root)) {
            cluster.withTails(() -> {
                cluster.heal();
                var a = cluster.node(A);
                accepted(a, new Command.Switchover(cluster.tag(), B, "the owner is among the lost"));
                cluster.awaitOneOwner();
                cluster.awaitInService(B);
                var before = a.snapshot().state();
                powerOff(cluster);

                a.start();
                awaitAnswer(a, "cluster recover --yes", "the cluster continues on node-a alone");
                assertRecovered(cluster, before);

                returnAndAdd(cluster, cluster.node(B), cluster.node(C));
                cluster.awaitAllJoined();
                a.powerOff();
                cluster.awaitInService(B);
                cluster.assertOneOwnerAtATime();
            });
        }
    }

    @Test
    void aNodeThatHadLeftItsServiceRunningStopsItWhenItLearnsOfTheRecovery(@TempDir Path root) throws Throwable {
        try (var cluster = new TestCluster(root)) {
            cluster.withTails(() -> {
                cluster.heal();
                var a = cluster.node(A);
                var b = cluster.node(B);
                cluster.awaitInService(A);
                awaitAnswer(a, "node maintenance node-a on --wait 1m", "node-a is in maintenance");
                a.signal(Signals.Signal.TERM);
                eventually().until(() -> !a.isRunning() && a.guard().isEmpty());
                cluster.node(C).powerOff();
                awaitAnswer(b, "cluster recover --yes", "the cluster continues on node-b alone");

                a.start();

                awaitLine(a.log(), "the cluster was recovered without this node");
                cluster.awaitInService(B); // and nothing acts on node-a
            });
        }
    }

    private static void powerOff(TestCluster cluster) {
        cluster.nodes().forEach(node -> node.signal(Signals.Signal.STOP));
        cluster.nodes().forEach(TestNode::powerOff);
        eventually().until(() -> cluster.nodes().stream().allMatch(TestNode::isGone));
    }

    private static void assertRecovered(TestCluster cluster, ClusterState before) throws IOException {
        cluster.awaitInService(A);
        var after = cluster.node(A).snapshot().state();
        assertThat(after.resources()).isEqualTo(before.resources());
        assertThat(after.placementOf(cluster.tag()).epoch()).isGreaterThan(before.epoch());
        assertThat(cluster.node(A).stateDir().resolve("log.old-1")).isDirectory();
        awaitAnswer(cluster.node(A), "status", "resources are extended to nodes that the cluster lacks");
    }

    /** Starts the former nodes with their old logs, and adds them to the recovered cluster. */
    private static void returnAndAdd(TestCluster cluster, TestNode... old) throws IOException {
        for (var node : old) {
            node.start();
        }
        for (var node : old) {
            awaitLine(node.log(), "the cluster was recovered without this node");
            awaitAnswer(node, "status", "this node is not part of the cluster yet");
        }
        for (var node : old) {
            awaitAnswer(
                    cluster.node(A),
                    "node add " + node.id() + " " + cluster.path(node.id()) + " --consensus "
                            + cluster.consensusAddress(node.id()),
                    node.id() + " is a node of the cluster");
        }
    }
}

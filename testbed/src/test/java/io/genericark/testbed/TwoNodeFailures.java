package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.NodeMode;
import io.genericark.demo.cluster.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two nodes and a store of any kind: failures in the table of {@code docs/guides/two-nodes.md}, the order of events, and what an administrator
 * reads. Between the nodes there are wires that can be cut. All tests use one cluster, which is healed before each of them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(TwoNodeFailures.Tails.class)
abstract class TwoNodeFailures {
    private static final List<NodeId> NODES = List.of(A, B);

    private Network network;
    private SharedPlace place;
    private TestCluster cluster;

    /** Shows what the nodes wrote when a test fails. */
    static final class Tails implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
        @Override
        public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure)
                throws Throwable {
            handleTestExecutionException(context, failure);
        }

        @Override
        public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure)
                throws Throwable {
            handleTestExecutionException(context, failure);
        }

        @Override
        public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
            System.err.println(((TwoNodeFailures) context.getRequiredTestInstance()).cluster.tails());
            throw failure;
        }
    }

    abstract SharedPlace open(Path directory, List<NodeId> nodes) throws IOException;

    TestCluster cluster() {
        return cluster;
    }

    @BeforeAll
    void configure(@TempDir Path root) throws IOException {
        network = Network.between(NODES);
        place = open(root, NODES);
        cluster = new TestCluster(root, NODES, "");
        for (var node : cluster.nodes()) {
            node.configureToo("ark.store = \"" + place.address(node.id()) + "\"\nark.nodes = [" + entry(node.id(), A)
                    + ", " + entry(node.id(), B) + "]");
            node.awsVariables(place.awsVariables(node.id()));
            AnotherService.install(node);
        }
    }

    private String entry(NodeId from, NodeId to) {
        var at = "127.0.0.1:" + network.port(from, to);
        return "{ name = %s, address = \"%s\", paths = [\"%s\"] }".formatted(to, at, at);
    }

    @BeforeEach
    void heal() throws IOException {
        network.repair();
        place.repair();
        cluster.heal();
        awaitRest();
    }

    @AfterEach
    void judge() {
        cluster.assertOneOwnerAtATime();
    }

    @AfterAll
    void end() {
        cluster.close();
        network.close();
        place.close();
    }

    final Network network() {
        return network;
    }

    final SharedPlace place() {
        return place;
    }

    final TestNode a() {
        return cluster.node(A);
    }

    final TestNode b() {
        return cluster.node(B);
    }

    final void awaitRest() {
        for (var node : cluster.nodes()) {
            eventually()
                    .untilAsserted(() -> assertThat(node.ark("status"))
                            .contains("quorum 3 of 3")
                            .containsAnyOf(": idle, answered in", ": answers slowly", "has given its vote back"));
        }
    }

    /** What was in service on {@code node-a} when the test began is still the same process. */
    final void assertUninterrupted(long run) {
        cluster.awaitInService(A);
        assertThat(run()).isEqualTo(run);
        assertThat(cluster.words()).isEmpty();
    }

    final long run() {
        return cluster.witnesses().newestAct().orElseThrow().run().pid();
    }

    @Test
    @Tag("long")
    void theOtherNodeTakesOverWhenTheProcessOfTheOwnerDies() throws Exception {
        a().kill();
        cluster.awaitInService(B);
        assertThat(cluster.events(b())).contains("node-a is lost: " + TestCluster.BY_LAST_WILL);
        assertThat(cluster.words())
                .containsSubsequence("letgo node-a", "start node-b")
                .containsOnlyOnce("start node-b");
    }

    @Test
    @Tag("safety")
    void theOtherNodeTakesOverWhenTheOwnerDies() throws Exception {
        a().powerOff();
        cluster.awaitInService(B);
        assertThat(cluster.events(b()))
                .containsSubsequence(
                        "node-b has the vote of the store",
                        "node-a is lost: suspected by node-b, with the vote of the store");
        assertThat(cluster.words()).containsExactly("start node-b");
        awaitAnswer(b(), "status", "quorum 2 of 3");
        awaitAnswer(b(), "status", "store ", "its vote is node-b's, written");
        awaitAnswer(b(), "status", "if node-b or the store fails now, the services stop");
    }

    @Test
    @Tag("long")
    void theDeathOfTheIdleNodeInterruptsNothingAndTheVoteRestsAgainWhenItIsBack() throws Exception {
        var run = run();
        b().powerOff();
        cluster.awaitEvent(a(), "node-b is lost: suspected by node-a, with the vote of the store");
        awaitAnswer(a(), "status", "its vote is node-a's, written");
        awaitAnswer(a(), "status", "if node-a or the store fails now, the services stop");

        b().start();
        cluster.awaitAllJoined();
        cluster.awaitEvent(a(), "node-a gives the vote of the store back");
        awaitRest();
        assertUninterrupted(run);
    }

    @Test
    @Tag("long")
    void withoutTheStoreEverythingGoesOn() throws Exception {
        var run = run();
        place.cutOff(A);
        place.cutOff(B);
        for (var node : cluster.nodes()) {
            awaitAnswer(node, "status", "store ", ": not reachable for");
            awaitAnswer(node, "status", "if a node fails now, the services stop");
            awaitAnswer(node, "status", "quorum 2 of 3");
        }
        accepted(b(), new Command.SetMode(B, NodeMode.STANDBY));
        accepted(b(), new Command.SetMode(B, NodeMode.ONLINE));
        place.repair();
        awaitRest();
        assertUninterrupted(run);
    }

    @Test
    @Tag("long")
    void withTheOtherNodeDeadTheEndOfTheStoreStopsTheServicesUntilItIsBack() throws Exception {
        b().powerOff();
        cluster.awaitEvent(a(), "node-b is lost: suspected by node-a, with the vote of the store");
        place.cutOff(A);
        cluster.awaitNobody();
        eventually().untilAsserted(() -> assertThat(cluster.words()).containsExactly("letgo node-a"));
        awaitAnswer(a(), "status", "NO QUORUM (1 of 3, needs 2)");
        awaitAnswer(a(), "status", "neither node-b nor the store answers; nothing runs here");
        place.repair();
        cluster.awaitInService(A);
    }
}

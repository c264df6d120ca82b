package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.state.MembershipState;
import io.genericark.process.Signals.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From nothing to a cluster: three nodes in directories, each on a loopback address of its own. */
@Tag("long")
class InitIT {
    private static final String CLUSTER = "e2e-init";

    @TempDir
    private Path root;

    @Test
    void threeNodesFormAClusterAfterTwoCommandsEach() throws Exception {
        var nodes = List.of(TestCluster.A, TestCluster.B, TestCluster.C).stream()
                .map(id -> new TestNode(id, CLUSTER, root.resolve(id.value())))
                .toList();
        try {
            for (var node : nodes) {
                assertThat(node.ark(words(nodes, node)))
                        .contains(node.id() + " of the cluster " + CLUSTER + " is set up");
                start(node);
            }
            for (var node : nodes) {
                TestCluster.eventually()
                        .until(() -> node.snapshot().state().nodes().values().stream()
                                        .filter(each -> each.presence() == MembershipState.JOINED)
                                        .count()
                                == nodes.size());
            }
        } finally {
            end(nodes);
        }
    }

    private String[] words(List<TestNode> nodes, TestNode node) {
        var words = new ArrayList<>(List.of(
                "init",
                "--directory",
                node.home().toString(),
                "--name",
                node.id().value()));
        if (node.equals(nodes.getFirst())) {
            words.addAll(List.of("--cluster", CLUSTER));
            words.addAll(List.of("--port", "7300")); // a shared cluster of this JVM may have the default ports
            for (var i = 0; i < nodes.size(); i++) {
                words.addAll(List.of("--node", nodes.get(i).id() + "=" + address(i)));
            }
        } else {
            words.addAll(List.of(
                    "--join", nodes.getFirst().home().resolve("join.conf").toString()));
        }
        return words.toArray(String[]::new);
    }

    /** A loopback address for a node that only this JVM uses. */
    private static String address(int node) {
        var ofTests = TestCluster.address(ProcessHandle.current().pid()).split("\\.", 3);
        return "127." + (Integer.parseInt(ofTests[1]) + 64 * node) + "." + ofTests[2];
    }

    /** {@code ark agent --config ark.conf}; a test node has another name for this file. */
    private static void start(TestNode node) throws IOException {
        Files.createSymbolicLink(node.home().resolve("node.conf"), Path.of("ark.conf"));
        node.start();
    }

    private static void end(List<TestNode> nodes) {
        var running = nodes.stream().filter(TestNode::isRunning).toList();
        running.forEach(node -> node.signal(Signal.TERM));
        TestCluster.eventually().until(() -> running.stream().noneMatch(TestNode::isRunning));
        nodes.forEach(TestNode::endAll);
        TestCluster.eventually().until(() -> nodes.stream().allMatch(TestNode::isGone));
    }
}

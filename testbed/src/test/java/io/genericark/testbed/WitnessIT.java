package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes and a witness, which only votes. */
@Tag("long")
class WitnessIT {
    private static final List<NodeId> NODES = List.of(A, B, C);
    private static final long MOST_KIBIBYTES = 150 * 1024;

    @Test
    void aWitnessVotesWithoutGuardAndKitHostIn150Megabytes(@TempDir Path root) throws Exception {
        try (var cluster = new TestCluster(root, NODES, "")) {
            for (var node : cluster.nodes()) {
                node.configureToo(cluster.members(NODES, Set.of(C)));
                AnotherService.install(node);
                node.start();
            }
            awaitAnswer(cluster.node(A), "status", "quorum 3 of 3");
            awaitAnswer(cluster.node(C), "status", "node-c", "witness");
            accepted(
                    cluster.node(C),
                    new Command.CreateResource(
                            Resource.of(AnotherService.TAG, AnotherService.KIT, "id", new TreeMap<>())));
            accepted(cluster.node(C), new Command.Restore(AnotherService.TAG, A));
            eventually().until(() -> AnotherService.isInService(cluster.node(C), A));

            cluster.node(A).kill();

            eventually().until(() -> AnotherService.isInService(cluster.node(C), B));
            assertThat(cluster.node(C).marked()).isEmpty();
            assertThat(cluster.node(C).guard()).isEmpty();
            assertThat(cluster.node(C).ark("node", "show", "node-c")).contains("not needed on a witness");
            assertThat(ProcFiles.ownKibibytes(cluster.node(C).process().pid())).isLessThan(MOST_KIBIBYTES);
        }
    }
}

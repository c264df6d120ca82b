package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the two failovers on real nodes share that every build runs. Between them they use the shell and each kind of kit. They need only a
 * JDK and the programs of a minimal Debian, and no root. Each has a class of its own, so that they run at the same time.
 */
abstract class FailoverSteps {
    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init") // each test begins by making it
    TestCluster cluster;

    @RegisterExtension
    final TestExecutionExceptionHandler showLogs = (context, failure) -> {
        if (cluster != null) {
            System.err.println(cluster.tails());
        }
        throw failure;
    };

    @AfterEach
    void endNodes() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Starts all nodes, and waits until the cluster knows that node-a and node-b have these kits. */
    void start(String... kits) throws IOException {
        for (var node : cluster.nodes()) {
            node.start();
        }
        cluster.awaitAllJoined();
        for (var id : List.of(A, B)) {
            eventually().until(() -> {
                var reported =
                        cluster.node(A).snapshot().state().kits().onNodes().get(id);
                return reported != null && reported.report().kits().keySet().containsAll(List.of(kits));
            });
        }
    }

    void run(String commands) throws IOException {
        var file = Files.writeString(directory.resolve("commands.ark"), commands.replace("DIR", directory.toString()));
        cluster.node(A).arkFile(file);
    }

    void awaitInService(String tag, NodeId owner) {
        awaitAnswer(cluster.node(B), "why " + tag, tag + " is in service on " + owner);
    }

    Path marker(String tag, NodeId node) {
        return directory.resolve(tag + "." + node);
    }
}

package io.genericark.shell.setup;

import io.genericark.process.TcpProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Whether the machines of the other nodes can be reached. A refused connection is an answer, too: a node listens only in a cluster. */
public final class OtherNodes {

    private OtherNodes() {}

    /** The nodes that do not answer. Blocks for about a second at most. */
    public static List<NodeEntry> silent(List<NodeEntry> nodes) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var answers = nodes.stream()
                    .map(node -> threads.submit(() -> answers(node)))
                    .toList();
            var silent = new ArrayList<NodeEntry>();
            for (var i = 0; i < answers.size(); i++) {
                if (!answers.get(i).get()) {
                    silent.add(nodes.get(i));
                }
            }
            return silent;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    private static boolean answers(NodeEntry node) {
        return TcpProbe.answers(node.address().host(), node.address().port(), Duration.ofSeconds(1));
    }
}

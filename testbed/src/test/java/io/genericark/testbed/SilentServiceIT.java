package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.ResourceState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service that does not answer leaves its node, and stays where it is when it is silent everywhere. */
@org.junit.jupiter.api.Tag("long")
class SilentServiceIT {
    private static final Tag WEB = new Tag("web");

    private static final String KIT = """
            export const kit = { summary: 'a service that is silent while a file is there', needs: ['files'] };
            export const restore = () => {}, remove = () => {};
            export function quickCheck(ctx) {
              return ctx.exists(`@DIR@/silent.${ctx.node}`) ? { health: 'unanswered', reason: 'no byte in 3 s' } : true;
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void movesOnceAndThenStaysUntilItAnswers() throws Exception {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("silent.js"), KIT.replace("@DIR@", directory.toString()));
        try (var cluster = new ScriptCluster(directory, "ark.scripts-dir = \"" + scripts + "\"\n")) {
            cluster.start();
            cluster.create(WEB, "silent", List.of(A, B), Collections.emptySortedMap(), Collections.emptySortedMap());
            cluster.restore(WEB, A);

            silence(A);
            cluster.awaitInService(WEB, B);

            var epoch = cluster.node(B).snapshot().state().placementOf(WEB).epoch();
            silence(B);
            awaitAnswer(cluster.node(A), "status", "no other node is left to try, so it stays here: no byte in 3 s");

            Files.delete(file(B));
            eventually()
                    .until(() ->
                            cluster.node(A).snapshot().state().statusOf(WEB, B).state() == ResourceState.ISP);
            assertThat(cluster.node(A).snapshot().state().placementOf(WEB).epoch())
                    .isEqualTo(epoch);
        }
    }

    private void silence(NodeId node) throws IOException {
        Files.createFile(file(node));
    }

    private Path file(NodeId node) {
        return directory.resolve("silent." + node);
    }
}

package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kits whose remove stops nothing, on real nodes. What is in service is a file, which no guard can find. */
@org.junit.jupiter.api.Tag("long")
class UnconfirmedRemoveIT {
    private static final String KIT = """
            const file = (ctx) => `@DIR@/${ctx.tag}.${ctx.node}`;
            export const restore = (ctx) => ctx.exec(['touch', file(ctx)]);
            """;

    @TempDir
    private Path directory;

    private void kit(String name, String rest) throws IOException {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve(name + ".js"), KIT.replace("@DIR@", directory.toString()) + rest);
    }

    @Test
    void aStopThatFailsKeepsTheServiceWhereItIsOrShowsInTheStatus() throws Exception {
        kit("shop", """
                export const remove = (ctx) => ctx.exec(['false']);
                export const quickCheck = (ctx) => ctx.exists(file(ctx));
                """);
        kit("blind", "export function remove() {}\nexport const quickCheck = () => true;\n");
        kit("unchecked", "export function remove() {}\n");
        try (var cluster =
                new ScriptCluster(directory, "ark.scripts-dir = \"" + directory.resolve("scripts") + "\"\n")) {
            cluster.start();
            for (var kit : List.of("shop", "blind")) {
                cluster.create(
                        new Tag(kit), kit, List.of(A, B), Collections.emptySortedMap(), Collections.emptySortedMap());
            }
            var node = cluster.node(B);
            assertThat(node.ark("resource", "create", "other", "--kit", "unchecked"))
                    .contains("has no check");

            cluster.restore(new Tag("shop"), A);
            assertThat(node.ark("switchover", "shop", "--to", "node-b", "--yes"))
                    .contains("shop may still run on node-a");
            assertThat(directory.resolve("shop.node-b")).doesNotExist();

            // The next check ends the warning of the restore, so a slow shell shows only the problem that remains.
            assertThat(node.ark("resource", "start", "blind")).contains("said healthy");
            awaitAnswer(node, "history events", "said healthy before");
            assertThat(node.ark("switchover", "blind", "--to", "node-b", "--yes"))
                    .contains("blind is in service on node-b");
            awaitAnswer(node, "status", "the check of blind is not proven");
        }
    }
}

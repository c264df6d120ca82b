package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Ownership;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MoveFacts;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.ServiceFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PrepareMoveTest {
    private HostUnderTest host;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        ScriptFiles scripts = new ScriptFiles(directory);
        scripts.file("javascript.js", """
                export function restore() {}
                export function remove() {}
                export function prepareMove(ctx) {
                  if (ctx.id === 'false') return false;
                  if (ctx.id === 'write') ctx.gate();
                  throw new Error(`<${ctx.move.side} ${ctx.move.peer} ${ctx.move.restart}>`);
                }
                """);
        scripts.file("python.py", """
                def restore(ctx): pass
                def remove(ctx): pass
                def prepare_move(ctx):
                    raise Exception(f'<{ctx.move.side} {ctx.move.peer} {str(ctx.move.restart).lower()}>')
                """);
        scripts.restoring("shell", "exit 0")
                .executable(
                        "shell",
                        "prepareMove",
                        "echo \"<$ARK_MOVE_SIDE $ARK_MOVE_PEER $ARK_MOVE_RESTART>\" >&2; exit 1");
        scripts.restoring("slow", "exit 0")
                .executable("slow", "quickCheck", "exit 1")
                .executable("slow", "prepareMove", "touch \"$ARK_ID\"; exec sleep 600");
        scripts.restoring("plain", "exit 0");
        host = new HostUnderTest(directory, directory.resolve("scripts"), Python.SYSTEM);
        assertThat(host.ready().refused()).isEmpty();
    }

    @AfterAll
    void end() {
        host.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"javascript", "python", "shell"})
    void aKitKnowsItsSideAndTheOtherNodeAndRefusesByFailing(String kit) {
        var asOwner = prepare(kit, "", "node-a", "node-b");
        assertThat(asOwner.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(asOwner.reason()).contains("<owner node-b false>");
        assertThat(prepare(kit, "restart", "node-c", "node-a").reason()).contains("<target node-c true>");
    }

    @Test
    void aReturnedFailureRefusesAndTheGateIsClosed() {
        assertThat(prepare("javascript", "false", "node-a", "node-b").outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(prepare("javascript", "write", "node-a", "node-b").outcome()).isEqualTo(Outcome.DENIED);
    }

    @Test
    void aKitNeedNotHaveIt() {
        assertThat(prepare("plain", "", "node-a", "node-b").outcome()).isEqualTo(Outcome.UNSUPPORTED);
    }

    @Test
    void checksGoOnMeanwhileAndARemoveCancelsIt(@TempDir Path directory) {
        var begun = directory.resolve("begun");
        var preparing = CompletableFuture.supplyAsync(() -> prepare("slow", begun.toString(), "node-a", "node-b"));
        Awaitility.await().forever().until(() -> Files.exists(begun) || preparing.isDone());

        assertThat(host.run("slow", KitAction.QUICK_CHECK, "slow", "", ClusterFacts.NONE)
                        .outcome())
                .isEqualTo(Outcome.FAILED);
        assertThat(preparing).isNotDone();

        assertThat(host.run("slow", KitAction.REMOVE, "slow", "", ClusterFacts.NONE)
                        .outcome())
                .isEqualTo(Outcome.OK);
        assertThat(preparing.join().outcome()).isEqualTo(Outcome.CANCELLED);
    }

    private FromHost.Finished prepare(String kit, String id, String owner, String target) {
        var ownership = new Ownership(Optional.of(owner), Optional.empty(), Optional.empty(), Ownership.Cause.START);
        var facts = new ClusterFacts(
                ownership,
                Optional.empty(),
                Optional.empty(),
                Optional.of(target),
                CheckFacts.NONE,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                new MoveFacts(id.equals("restart"), false, false),
                Optional.empty(),
                false,
                ServiceFacts.NONE,
                List.of(),
                Optional.empty());
        return host.run(kit, KitAction.PREPARE_MOVE, kit, id, facts);
    }
}

package io.genericark.kithost.undeclared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.genericark.kithost.undeclared.RemainingProcesses.Remove;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class RemainingProcessesTest {

    /** Prints while it saves, so SIGPIPE ends it if its output has no reader. */
    private static final String SERVER = """
            trap 'sleep 0.5; echo saving; echo saving >&2; touch saved; exit' TERM
            echo $$ >pid
            touch up
            while :; do sleep 0.1; done
            """;

    private final ProcessMarker node =
            new ProcessMarker("ARK_TEST_NODE", UUID.randomUUID().toString());

    @TempDir
    Path directory;

    @AfterEach
    void end() {
        MarkedProcesses.killAll(Set.of(node), Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh server | cat | cat", "sh server 2>&1 >/dev/null | cat", "sleep 600 | sh server"})
    void aServerInAPipelineSavesAndThePipelineEnds(String pipeline) throws IOException, InterruptedException {
        start(pipeline);

        var result = new RemainingProcesses(node, "web").end(Duration.ofSeconds(8), Remove.FINAL);

        assertThat(directory.resolve("saved")).exists();
        assertThat(result.signal()).isEqualTo(Signals.Signal.TERM);
    }

    @Test
    void aWrapperFinishesWhatFollowsItsServer() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("upload"), "sleep 6; touch uploaded");
        start("{ sh server; sh upload; touch finished; }");
        var remaining = new RemainingProcesses(node, "web");
        stopTheServer();

        var result = remaining.end(Duration.ofMinutes(5), Remove.FINAL);

        assertThat(directory.resolve("uploaded")).exists();
        assertThat(directory.resolve("finished")).exists();
        assertThat(result.ended()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh server", "sh server; sleep 1"})
    void aLoopThatStartsItsServerAgainGetsSigterm(String body) throws IOException, InterruptedException {
        start("while :; do " + body + "; done");
        var remaining = new RemainingProcesses(node, "web");
        stopTheServer();

        // So much time that only the repeated command can end the loop before the test is given up.
        var result = assertTimeoutPreemptively(
                Duration.ofMinutes(5), () -> remaining.end(Duration.ofHours(1), Remove.OF_A_DEAD_SERVICE));

        assertThat(result.signal()).isEqualTo(Signals.Signal.TERM);
        assertThat(result.ended()).isNotEmpty();
    }

    private void start(String command) throws IOException, InterruptedException {
        Files.writeString(directory.resolve("server"), SERVER);
        var start = new ProcessBuilder("sh", "-c", "exec >log 2>&1; " + command + " &").directory(directory.toFile());
        start.environment().put(node.name(), node.value());
        start.environment().put("ARK_TAG", "web");
        assertThat(start.start().waitFor()).isZero();
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(directory.resolve("up")));
    }

    /** What a remove does that knows only the server's pid file. */
    private void stopTheServer() throws IOException {
        long pid = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
        Signals.process(pid, Signals.Signal.TERM);
        await().atMost(Duration.ofMinutes(1)).until(() -> ProcessHandle.of(pid).isEmpty());
    }
}

package io.genericark.kithost.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class RemainingProcessesTest {

    /** Prints while it saves, so SIGPIPE ends it if its output has no reader. */
    private static final String SERVER = """
            trap 'sleep 0.5; echo saving; echo saving >&2; touch saved; exit' TERM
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
        Files.writeString(directory.resolve("server"), SERVER);
        var start = new ProcessBuilder("sh", "-c", "exec >log 2>&1; " + pipeline + " &").directory(directory.toFile());
        start.environment().put(node.name(), node.value());
        start.environment().put("ARK_TAG", "web");
        assertThat(start.start().waitFor()).isZero();
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(directory.resolve("up")));

        var result = new RemainingProcesses(node, "web").end(Duration.ofMinutes(1));

        assertThat(directory.resolve("saved")).exists();
        assertThat(result.signal()).isEqualTo(Signals.Signal.TERM);
    }
}

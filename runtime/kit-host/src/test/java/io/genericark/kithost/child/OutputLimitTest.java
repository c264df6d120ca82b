package io.genericark.kithost.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class OutputLimitTest {

    private final ProcessMarker node =
            new ProcessMarker("ARK_TEST", UUID.randomUUID().toString());

    @TempDir
    Path directory;

    @AfterEach
    void end() {
        MarkedProcesses.killAll(node, Duration.ofSeconds(10));
    }

    /** The next action of the same name takes the name away from the file, and the service writes on. */
    @Test
    void theFileOfAServiceIsCutWhenItIsTooLongAlsoWithoutItsName() throws Exception {
        Path file = directory.resolve("web.restore.out");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "head -c 5000 /dev/zero; sleep 600")
                .redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()));
        node.putInto(builder.environment());
        Process service = builder.start();
        await().until(() -> Files.size(file) == 5_000);
        Path stillOpen = Path.of("/proc", Long.toString(service.pid()), "fd", "1");
        Files.delete(file);

        new OutputLimit(directory, node, 5_000).cut();
        assertThat(Files.size(stillOpen)).isEqualTo(5_000);

        new OutputLimit(directory, node, 4_999).cut();
        assertThat(Files.size(stillOpen)).isZero();
    }
}

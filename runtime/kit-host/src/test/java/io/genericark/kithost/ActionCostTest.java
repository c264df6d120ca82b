package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Reads;
import io.genericark.process.linux.ControlGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an action costs does not depend on what else runs on the machine. */
@Tag("long")
class ActionCostTest {
    private static final int OTHERS = 400;

    @TempDir
    private Path directory;

    private final ProcessMarker others =
            new ProcessMarker("OTHERS", UUID.randomUUID().toString());

    @AfterEach
    void endOthers() {
        MarkedProcesses.killAll(others, Duration.ofMinutes(1));
    }

    @Test
    void aStartACheckAndAStopReadNothingOfOtherProcesses() throws Exception {
        new ScriptFiles(directory).checking("address", "true");
        try (HostUnderTest host = new HostUnderTest(directory)) {
            readsOfARound(host); // loads classes
            long alone = readsOfARound(host);

            startOthers();

            // each is read while it is new
            await().atMost(Duration.ofSeconds(30))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(readsOfARound(host)).isLessThan(alone + OTHERS));
        }
    }

    @Test
    void aCheckDoesNotReadNewProcessesEither() throws Exception {
        assumeTrue(ControlGroups.areUsable());
        new ScriptFiles(directory).checking("address", "true");
        try (HostUnderTest host = new HostUnderTest(directory)) {
            readsOfARound(host);
            assertThat(host.run("address", RESTORE, "vip").outcome()).isEqualTo(Outcome.OK);

            // the kit-host also reads them in the background, and may do so during one of these checks
            await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
                endOthers();
                startOthers();
                long before = Reads.of(host.client.pid());
                assertThat(host.run("address", QUICK_CHECK, "vip").outcome()).isEqualTo(Outcome.HEALTHY);
                assertThat(Reads.of(host.client.pid()) - before).isLessThan(OTHERS);
            });
        }
    }

    private void startOthers() throws IOException, InterruptedException {
        var builder = new ProcessBuilder("sh", "-c", "for i in $(seq " + OTHERS + "); do sleep 600 & done")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        others.putInto(builder.environment());
        assertThat(builder.start().waitFor()).isZero();
    }

    private static long readsOfARound(HostUnderTest host) {
        long before = Reads.of(host.client.pid());
        assertThat(host.run("address", RESTORE, "vip").outcome()).isEqualTo(Outcome.OK);
        assertThat(host.run("address", QUICK_CHECK, "vip").outcome()).isEqualTo(Outcome.HEALTHY);
        assertThat(host.run("address", REMOVE, "vip").outcome()).isEqualTo(Outcome.OK);
        return Reads.of(host.client.pid()) - before;
    }
}

package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts that shut nodes down need neither restore nor remove, and only a clear success counts. */
@Tag("long")
class FencingScriptsTest {

    @Test
    void onlyAClearSuccessConfirmsThatAMachineIsOff(@TempDir Path directory) throws IOException {
        ScriptFiles scripts = new ScriptFiles(directory);
        scripts.executable("off", "fence", "exit 0")
                .executable("off", "fenceCheck", "echo 'no password. Next: set it' >&2; exit 1")
                .executable("stuck", "fence", "echo 'the board does not answer' >&2; exit 1");
        scripts.file("sure.js", "export const fence = ctx => ctx.id === 'fence:node-b';\n");
        scripts.file("hasty.js", "export function fence() {}\n");
        try (HostUnderTest host = new HostUnderTest(directory)) {
            assertThat(host.ready().refused()).isEmpty();
            assertThat(fence(host, "off").outcome()).isEqualTo(Outcome.OK);
            assertThat(fence(host, "sure").outcome()).isEqualTo(Outcome.OK);
            assertThat(fence(host, "stuck").reason()).contains("the board does not answer");
            assertThat(fence(host, "hasty").reason()).contains("must return true when the machine is off");
            assertThat(host.run("off", KitAction.FENCE_CHECK, "fence:node-b").findings())
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.next()).isEqualTo("set it"));
            assertThat(host.run("stuck", KitAction.FENCE_CHECK, "fence:node-b").outcome())
                    .isEqualTo(Outcome.UNSUPPORTED);
            host.lease(Duration.ZERO);
            assertThat(fence(host, "off").reason()).contains("lease");
        }
    }

    @Test
    void aCheckThatHangsDoesNotDelayThePowerOff(@TempDir Path directory) throws IOException {
        new ScriptFiles(directory).executable("slow", "fence", "exit 0").executable("slow", "fenceCheck", "sleep 600");
        try (HostUnderTest host = new HostUnderTest(directory)) {
            assertThat(host.ready().refused()).isEmpty();
            long check = host.start("slow", KitAction.FENCE_CHECK, "fence:node-b", Map.of(), 0, 600_000);

            assertThat(fence(host, "slow").outcome()).isEqualTo(Outcome.OK);
            assertThat(host.answer(check).outcome()).isEqualTo(Outcome.CANCELLED);
        }
    }

    private static FromHost.Finished fence(HostUnderTest host, String kit) {
        return host.run(kit, KitAction.FENCE, "fence:node-b");
    }
}

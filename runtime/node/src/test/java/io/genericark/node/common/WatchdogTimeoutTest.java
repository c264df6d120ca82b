package io.genericark.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogTimeoutTest {
    @TempDir
    private Path sysfs;

    private List<Diagnostic> problems(String device, Timing timing) {
        return WatchdogTimeout.problems(Path.of(device), sysfs, timing);
    }

    private void timeout(String watchdog, String seconds) throws IOException {
        Files.writeString(Files.createDirectories(sysfs.resolve(watchdog)).resolve("timeout"), seconds + "\n");
    }

    @Test
    void oneThatRebootsAfterOthersHaveTakenOverIsNamed() throws IOException {
        timeout("watchdog0", "60");
        assertThat(problems("/dev/watchdog", Timing.DEFAULT)).singleElement().satisfies(problem -> {
            assertThat(problem.what()).isEqualTo("the watchdog /dev/watchdog takes 60 s to reboot this machine");
            assertThat(problem.next()).endsWith("modprobe softdog soft_margin=2");
        });
    }

    @Test
    void oneThatIsFastEnoughIsNoProblem() throws IOException {
        timeout("watchdog1", "8");
        assertThat(problems("/dev/watchdog1", Timing.WAN)).isEmpty();
        assertThat(problems("/dev/watchdog1", Timing.DEFAULT)).hasSize(1);
    }

    @Test
    void aKernelThatDoesNotSayIsNotGuessedAt() {
        assertThat(problems("/dev/watchdog", Timing.DEFAULT)).isEmpty();
    }
}

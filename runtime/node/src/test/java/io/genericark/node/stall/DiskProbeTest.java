package io.genericark.node.stall;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskProbeTest {
    @Test
    void aDiskThatStaysSlowerThanHalfTheElectionTimeoutIsAProblem(@TempDir Path directory) {
        var clock = new AtomicLong();
        var took = new AtomicLong(450_000_000);
        var probe = new DiskProbe(directory, () -> clock.addAndGet(took.get()), Duration.ofMillis(900));
        IntStream.range(0, 5).forEach(_ -> probe.write());
        took.incrementAndGet();
        IntStream.range(0, 4).forEach(_ -> probe.write());
        assertThat(probe.slowness()).isEmpty();

        probe.write();
        assertThat(probe.slowness().orElseThrow().why()).contains("more than 450 ms");
    }

    @Test
    void aFailedWriteIsAProblemUntilOneSucceeds(@TempDir Path root) throws IOException {
        var directory = root.resolve("state");
        var probe = new DiskProbe(directory, () -> 42, Duration.ofMillis(900));

        probe.write();
        assertThat(probe.problems()).extracting(Diagnostic::what).containsExactly("the state disk cannot be written");
        assertThat(probe.writtenAt()).isEmpty();

        Files.createDirectory(directory);
        probe.write();
        assertThat(probe.problems()).isEmpty();
        assertThat(probe.writtenAt()).hasValue(42);
        assertThat(probe.stuckNanos(100)).isZero();
    }
}

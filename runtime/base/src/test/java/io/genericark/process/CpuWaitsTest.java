package io.genericark.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class CpuWaitsTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void moreBusyThreadsThanCoresWait() {
        var waits = new CpuWaits(ProcessHandle.current().pid());
        var isOver = new AtomicBoolean();
        try {
            for (var i = 0; i <= Runtime.getRuntime().availableProcessors(); i++) {
                Thread.ofPlatform().daemon().start(() -> {
                    while (!isOver.get()) {
                        Thread.onSpinWait();
                    }
                });
            }
            await().atMost(Duration.ofMinutes(1)).until(() -> waits.totalNanos() > 0);
        } finally {
            isOver.set(true);
        }
    }

    @Test
    void aProcessThatIsGoneHasNoThreads() {
        assertThat(Processes.CURRENT.cpuWaits(Integer.MAX_VALUE)).isEmpty();
    }
}

package io.genericark.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore mayEnd = new Semaphore(0);

    private void run() throws InterruptedException {
        begun.release();
        mayEnd.acquire();
    }

    @Test
    void aRequestDuringARunGetsARunOfItsOwn() throws InterruptedException {
        try (var task = new PeriodicTask("test", this::run, Duration.ZERO)) {
            task.runSoon();
            assertThat(begun.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

            task.runSoon();
            mayEnd.release();

            assertThat(begun.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        }
    }
}

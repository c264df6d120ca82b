package io.genericark.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ThreadsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ScheduledExecutorService timer = Threads.timer("test");
    private final AtomicInteger runs = new AtomicInteger();
    private final CompletableFuture<Integer> succeeded = new CompletableFuture<>();

    @AfterEach
    void end() {
        timer.shutdownNow();
    }

    private void failTwice() {
        switch (runs.incrementAndGet()) {
            case 1 -> throw new OutOfMemoryError("unable to create native thread");
            case 2 -> throw new IllegalStateException("a bug");
            default -> succeeded.complete(runs.get());
        }
    }

    @Test
    void aTaskThatHasFailedRunsAgain() {
        timer.execute(this::failTwice);

        assertThat(succeeded).succeedsWithin(PATIENCE).isEqualTo(3);
    }

    @Test
    void aPeriodicTaskGoesOnAfterAFailedRound() {
        var _ = timer.scheduleWithFixedDelay(this::failTwice, 0, 1, TimeUnit.MILLISECONDS);

        assertThat(succeeded).succeedsWithin(PATIENCE).isEqualTo(3);
    }

    @Test
    void theFailureOfASubmittedTaskGoesToItsCaller() {
        assertThatThrownBy(() -> timer.submit(this::failTwice).get()).hasCauseInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void anyOtherErrorIsTheDeathOfTheThread() {
        var death = new CompletableFuture<Throwable>();
        timer.execute(() -> Thread.currentThread().setUncaughtExceptionHandler((_, error) -> death.complete(error)));

        timer.execute(() -> {
            throw new NoClassDefFoundError("a jar was replaced");
        });

        assertThat(death).succeedsWithin(PATIENCE).isInstanceOf(NoClassDefFoundError.class);
    }
}

package io.genericark.node.common;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a task again and again on a thread of its own, until it is closed. */
public final class PeriodicTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    private final Task task;
    private final ScheduledExecutorService timer;

    /** Does what is due. May block. */
    public interface Task {
        void run() throws InterruptedException;
    }

    /** Runs the task at least once in each interval; never, if the interval is zero. */
    public PeriodicTask(String name, Task task, Duration interval) {
        this.task = task;
        timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
        if (interval.isPositive()) {
            var millis = Math.min(interval.toMillis(), LONGEST_PAUSE.toMillis());
            var _ = timer.scheduleWithFixedDelay(this::run, millis, millis, TimeUnit.MILLISECONDS);
        }
    }

    private void run() {
        try {
            task.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("{} failed: {}", Thread.currentThread().getName(), e.toString());
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}

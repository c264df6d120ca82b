package io.genericark.node.common;

import io.genericark.process.Threads;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a task again and again on a thread of its own, until it is closed.  */
public final class PeriodicTask implements AutoCloseable {
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);
    private static final Duration SOON = Duration.ofMillis(50);

    private final Task task;
    private final ScheduledExecutorService timer;
    private final AtomicBoolean isAskedFor = new AtomicBoolean();

    /** Does what is due. May block. */
    public interface Task {
        void run() throws InterruptedException;
    }

    /** Pauses for the interval between runs, but for five seconds at most. Never runs the task if the interval is zero. */
    public PeriodicTask(String name, Task task, Duration interval) {
        this.task = task;
        timer = Threads.timer(name);
        if (interval.isPositive()) {
            schedule(interval.compareTo(LONGEST_PAUSE) < 0 ? interval.toNanos() : LONGEST_PAUSE.toNanos());
        }
    }

    /** Lengthens the pause by up to a sixteenth. Quick tasks thus come to begin at the same instants, and wake the CPU together. */
    private void schedule(long intervalNanos) {
        var delay = Math.max(intervalNanos, Math.floorMod(-System.nanoTime(), intervalNanos + intervalNanos / 16));
        var _ = timer.schedule(
                () -> {
                    run();
                    schedule(intervalNanos);
                },
                delay,
                TimeUnit.NANOSECONDS);
    }

    /** Adds one run between the regular ones. Requests that come before it begins share it. Thread-safe; does not block. */
    public void runSoon() {
        if (!isAskedFor.getAndSet(true)) {
            var _ = timer.schedule(
                    () -> {
                        isAskedFor.set(false);
                        run();
                    },
                    SOON.toNanos(),
                    TimeUnit.NANOSECONDS);
        }
    }

    private void run() {
        Threads.round(this::runOnce).run(); // the next round is the repetition
    }

    private void runOnce() {
        try {
            task.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets a run that has begun end, and schedules no other. */
    void finish() {
        timer.shutdown();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}

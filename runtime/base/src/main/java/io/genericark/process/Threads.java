package io.genericark.process;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process from living on without one of its threads. While the process table is full, as after a service has leaked processes,
 * Java throws an {@link OutOfMemoryError} at each start of a thread. That passes, so work waits for room. A full heap is no such case,
 * because it ends every JVM of ark at once. Thread-safe.
 */
public final class Threads {
    private static final Duration RETRY_AFTER = Duration.ofMillis(100);
    private static final Duration REPEAT_AFTER = Duration.ofSeconds(1);

    /** Its thread exists from the first use of this class, since it could not be started when it is needed. */
    private static final ScheduledExecutorService STARTER = timer("thread-starter");

    private static volatile Thread.@Nullable UncaughtExceptionHandler onDeath;

    private Threads() {}

    /** Says how the process ends when the calling thread, or one of this class, dies. To be called early in {@code main}. */
    public static void whenOneDies(Thread.UncaughtExceptionHandler handler) {
        onDeath = handler;
        Thread.currentThread().setUncaughtExceptionHandler(handler);
    }

    /** Runs a task on a new daemon thread, as soon as there is room for one. Never blocks. */
    public static void start(String name, Runnable task) {
        start(unstarted(name, task));
    }

    /** As {@link #start(String, Runnable)}, after a delay. */
    public static void startAfter(Duration delay, String name, Runnable task) {
        startAfter(delay, unstarted(name, task));
    }

    /** Runs a task after each pause on a thread of its own, until the process ends. Each run is a {@link #round}. */
    public static void every(Duration pause, String name, Runnable task) {
        start(name, () -> {
            while (true) {
                LockSupport.parkNanos(pause.toNanos());
                round(task).run();
            }
        });
    }

    private static Thread unstarted(String name, Runnable task) {
        var thread = Thread.ofPlatform().name(name).daemon().unstarted(task);
        thread.setUncaughtExceptionHandler(onDeath);
        return thread;
    }

    private static void start(Thread thread) {
        try {
            thread.start();
        } catch (OutOfMemoryError noRoom) {
            startAfter(RETRY_AFTER, thread);
        }
    }

    private static void startAfter(Duration delay, Thread thread) {
        var _ = STARTER.schedule(() -> start(thread), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Repeats work until there is room for the threads that it starts. Blocks, also after an interrupt. */
    public static <T> T patiently(Supplier<T> work) {
        while (true) {
            try {
                return work.get();
            } catch (OutOfMemoryError noRoom) {
                Uninterruptibly.await(Thread::sleep, RETRY_AFTER);
            }
        }
    }

    /**
     * An executor with one thread, which exists from now on. Java's own would drop a failed task silently, and with it all that the task
     * would have scheduled. Here a periodic task goes on with its next round, and any other {@link Runnable} runs again after a second.
     * Only {@code submit} leaves a failure to its caller. Tasks that come after a shutdown are discarded.
     */
    public static ScheduledExecutorService timer(String name) {
        var timer = new Timer(name);
        timer.setRemoveOnCancelPolicy(true);
        var _ = patiently(timer::prestartCoreThread);
        return timer;
    }

    private static final class Timer extends ScheduledThreadPoolExecutor {
        Timer(String name) {
            super(1, work -> unstarted(name, work), new DiscardPolicy());
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return super.schedule(
                    () -> {
                        if (!tryRunning(task)) {
                            var _ = schedule(task, REPEAT_AFTER.toNanos(), TimeUnit.NANOSECONDS);
                        }
                    },
                    delay,
                    unit);
        }

        @Override
        public Future<?> submit(Runnable task) {
            return submit(Executors.callable(task, true));
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long pause, TimeUnit unit) {
            return super.scheduleWithFixedDelay(round(task), first, pause, unit);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long first, long period, TimeUnit unit) {
            return super.scheduleAtFixedRate(round(task), first, period, unit);
        }
    }

    /** Wraps one round of a loop, so that the next round follows a failed one. */
    public static Runnable round(Runnable task) {
        return () -> {
            var _ = tryRunning(task);
        };
    }

    /** Logs an exception, or the lack of room for a thread. Any other error counts as the death of this thread. */
    private static boolean tryRunning(Runnable task) {
        var thread = Thread.currentThread();
        try {
            task.run();
            return true;
        } catch (RuntimeException | OutOfMemoryError e) {
            LoggerFactory.getLogger(Threads.class).warn("{} failed: {}", thread.getName(), e.toString());
        } catch (Error e) {
            Objects.requireNonNull(thread.getUncaughtExceptionHandler()).uncaughtException(thread, e);
        }
        return false;
    }
}

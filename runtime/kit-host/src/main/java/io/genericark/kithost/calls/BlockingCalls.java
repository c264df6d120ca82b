package io.genericark.kithost.calls;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs network calls on a virtual thread, so that the caller always returns on an interrupt or a timeout. */
final class BlockingCalls {

    private BlockingCalls() {}

    /**
     * Waits for the result.
     *
     * @return empty after a timeout
     * @throws IOException thrown by the work
     */
    static <T> Optional<T> call(Callable<T> work, Duration timeout) throws IOException, InterruptedException {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofVirtual().start(task);
        try {
            return Optional.of(task.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException fault) {
                throw fault;
            }
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        } finally {
            task.cancel(true);
        }
    }

    /** The requested timeout, limited to the time that the action has left; at least one millisecond. */
    static Duration within(Duration wish, Duration left) {
        Duration shorter = wish.compareTo(left) < 0 ? wish : left;
        return shorter.compareTo(Duration.ofMillis(1)) < 0 ? Duration.ofMillis(1) : shorter;
    }
}

package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs independent parts of one action concurrently on virtual threads. Returns in time and when interrupted, because blocking
 * socket calls of virtual threads can be interrupted; no part keeps running after the return.
 */
public final class Parallel {

    /** The most concurrent calls: below EC2's burst limit of 50 mutating calls, so that one takeover does not throttle itself. */
    public static final int WIDTH = 16;

    /** The reason for parts that were still running when the action ended. */
    public static final String TIME_IS_UP = "the action ran out of time";

    private Parallel() {}

    /** Runs one part; fails TRANSIENT if time runs out or the action is cancelled. */
    public static <R extends @Nullable Object> R call(Duration timeLeft, String name, Callable<R> piece)
            throws KitException {
        return result(one(Scheduler.SYSTEM, timeLeft, piece), name);
    }

    /** Runs one part, and returns when it has finished, failed or been cancelled; see {@link #all}. */
    public static <R extends @Nullable Object> Future<R> one(Scheduler scheduler, Duration timeLeft, Callable<R> piece)
            throws KitException {
        try (ExecutorService thread = Executors.newThreadPerTaskExecutor(scheduler)) {
            FutureTask<R> end = new FutureTask<>(piece);
            try {
                if (timeLeft.isPositive()) {
                    thread.execute(end);
                }
                scheduler.await(end, scheduler.after(timeLeft));
            } catch (InterruptedException e) {
                throw cancelled("the action did not finish", e);
            } finally {
                end.cancel(true);
            }
            return end;
        }
    }

    /**
     * Runs all parts, many at a time, and returns when each has finished, failed or been cancelled.
     *
     * @return the finished futures, in the order of the parts
     * @throws KitException TRANSIENT if this thread was interrupted, that is, the action was cancelled
     */
    public static <R extends @Nullable Object> List<Future<R>> all(
            Duration timeLeft, List<? extends Callable<R>> pieces) throws KitException {
        return all(timeLeft, WIDTH, pieces);
    }

    /** Runs all pieces, {@code width} at a time, and cancels those that have not finished when the time is up. */
    public static <R extends @Nullable Object> List<Future<R>> all(
            Duration timeLeft, int width, List<? extends Callable<R>> pieces) throws KitException {
        try (ExecutorService threads = Executors.newFixedThreadPool(
                width, Thread.ofVirtual().name("aws-", 0).factory())) {
            return new ArrayList<>(threads.invokeAll(pieces, timeLeft.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            throw cancelled("the action did not finish", e);
        }
    }

    /** Runs all parts at once on this scheduler; otherwise like {@link #all}. */
    public static <R extends @Nullable Object> List<Future<R>> each(
            Scheduler scheduler, Duration timeLeft, List<? extends Callable<R>> pieces) throws KitException {
        long deadline = scheduler.after(timeLeft);
        List<Future<R>> ends = new ArrayList<>();
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(scheduler)) {
            try {
                pieces.forEach(piece -> ends.add(threads.submit(piece)));
                for (Future<R> end : ends) {
                    scheduler.await(end, deadline);
                }
            } catch (InterruptedException e) {
                throw cancelled("the action did not finish", e);
            } finally {
                ends.forEach(end -> end.cancel(true));
            }
        }
        return ends;
    }

    /** The results of two reads. */
    public record Both<A, B>(A first, B second) {}

    /** Makes two reads at once, each of which has its own time limit. The failure of the first one is thrown first. */
    public static <A, B> Both<A, B> both(Scheduler scheduler, Callable<A> first, Callable<B> second)
            throws KitException {
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(scheduler)) {
            Future<A> one = threads.submit(first);
            Future<B> other = threads.submit(second);
            try {
                return new Both<>(awaited(one), awaited(other));
            } finally {
                one.cancel(true);
                other.cancel(true);
            }
        }
    }

    private static <R> R awaited(Future<R> read) throws KitException {
        try {
            return read.get();
        } catch (InterruptedException e) {
            throw cancelled("reading from AWS did not finish", e);
        } catch (ExecutionException e) {
            throw failure(read, "reading from AWS");
        }
    }

    /** The failure of an action whose thread was interrupted; keeps the interrupt. */
    public static KitException cancelled(String what, InterruptedException e) {
        Thread.currentThread().interrupt();
        return new KitException(Kind.TRANSIENT, what, "it was cancelled", "", e);
    }

    /** The result of a finished part; TRANSIENT if it was cut off. */
    public static <R extends @Nullable Object> R result(Future<R> finished, String name) throws KitException {
        if (finished.state() == Future.State.SUCCESS) {
            return finished.resultNow();
        }
        throw failure(finished, name);
    }

    /** Whether a part failed only because time ran out, or the action was cancelled. */
    public static boolean isCutOff(KitException failure) {
        return failure.getCause() instanceof CancellationException
                || failure.getCause() instanceof InterruptedException;
    }

    /** The failure of a part for which the action had no time left. */
    public static KitException outOfTime(Kind kind, String what) {
        return new KitException(kind, what, TIME_IS_UP, "", new CancellationException());
    }

    /** Why a finished part has no result. */
    public static KitException failure(Future<?> finished, String name) {
        if (finished.state() == Future.State.CANCELLED) {
            return outOfTime(Kind.TRANSIENT, name + " did not finish");
        }
        Throwable cause = finished.exceptionNow();
        return cause instanceof KitException known
                ? known
                : new KitException(
                        Kind.BROKEN, name + " failed", String.valueOf(cause), "report this as a bug in the kit", cause);
    }
}

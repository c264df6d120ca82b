package io.genericark.aws.calls;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;

/**
 * How long calls to AWS may take. A write or a dry run has the {@linkplain #answerTime answer time}; the lease limits only when it may be
 * {@linkplain GatedWrite sent}. A read has the time of the action, in attempts of growing length, so that one dead connection does not use it up.
 * Thread-safe.
 */
public final class CallBounds {

    /** Well above the seconds that a busy API takes, and short enough to repeat a lost write before a failover gives way. */
    private static final Duration ANSWER_TIME = Duration.ofSeconds(7);

    private static final Duration SHORTEST = Duration.ofMillis(1);

    private final Supplier<Duration> timeLeft;
    private final Duration longestCall;
    private final Scheduler scheduler;
    private final AtomicReference<Duration> readAttempt;

    private CallBounds(Supplier<Duration> timeLeft, Duration longestCall, Scheduler scheduler) {
        this(timeLeft, longestCall, scheduler, new AtomicReference<>(GracePeriod.of(longestCall)));
    }

    private CallBounds(
            Supplier<Duration> timeLeft,
            Duration longestCall,
            Scheduler scheduler,
            AtomicReference<Duration> readAttempt) {
        this.timeLeft = timeLeft;
        this.longestCall = longestCall;
        this.scheduler = scheduler;
        this.readAttempt = readAttempt;
    }

    /** The bounds for an action. */
    public static CallBounds of(KitContext ctx) {
        return of(ctx::timeLeft, ctx.longestCall());
    }

    static CallBounds of(Supplier<Duration> timeLeft, Duration longestCall) {
        return new CallBounds(timeLeft, longestCall, Scheduler.SYSTEM);
    }

    /** How long the answer to a write is awaited before its outcome counts as unknown. */
    public static Duration answerTime(Duration longestCall) {
        return Collections.max(List.of(ANSWER_TIME, longestCall));
    }

    /** Bounds for calls that must leave {@code reserve} of the action's time unused. */
    public CallBounds leaving(Duration reserve) {
        return until(() -> timeLeft.get().minus(reserve));
    }

    /** Bounds with another source of the remaining time, for reads that may outlast the action. */
    public CallBounds until(Supplier<Duration> left) {
        return new CallBounds(left, longestCall, scheduler);
    }

    /** Bounds for calls that run on this scheduler. */
    public CallBounds on(Scheduler other) {
        return new CallBounds(timeLeft, longestCall, other, readAttempt);
    }

    /** Runs and times the calls. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** The {@link GracePeriod} of this action. */
    public Duration grace() {
        return GracePeriod.of(longestCall);
    }

    /** Sets the timeout of a call that changes nothing. Use it within {@link AwsCall#run(CallBounds, Supplier)}. */
    public Consumer<AwsRequestOverrideConfiguration.Builder> read() {
        Duration total = readTime();
        return request -> request.apiCallTimeout(total);
    }

    /** Makes a read without a client of the SDK, under the timeout of {@link #read}. */
    <R> R timed(Callable<R> read) {
        Duration total = readTime();
        Future<R> attempt;
        try {
            attempt = Parallel.one(scheduler, total, read);
        } catch (KitException e) {
            throw AbortedException.create("the read was cancelled", e);
        }
        return switch (attempt.state()) {
            case SUCCESS -> attempt.resultNow();
            case FAILED -> throw unchecked(attempt.exceptionNow());
            case RUNNING, CANCELLED -> throw ApiCallTimeoutException.create(total.toMillis());
        };
    }

    private Duration readTime() {
        return shorter(readAttempt.get(), leftForReads());
    }

    /** Repeats a read that has timed out with three times as long, while the action has that time. */
    <R> R repeating(Supplier<R> read) {
        while (true) {
            Duration limit = readAttempt.get();
            boolean isLast = limit.compareTo(leftForReads()) >= 0;
            try {
                return onItsOwnThread(read);
            } catch (ApiCallTimeoutException e) {
                if (isLast) {
                    throw e;
                }
                readAttempt.compareAndSet(limit, limit.multipliedBy(3));
            }
        }
    }

    /**
     * The SDK times a call out by interrupting its thread, and then clears the interrupt. On the caller's thread that would erase a
     * cancellation of the same moment, and the read would be repeated for the rest of the action.
     */
    private <R> R onItsOwnThread(Supplier<R> read) {
        try (ExecutorService thread = Executors.newThreadPerTaskExecutor(scheduler)) {
            try {
                return thread.submit(read::get).get();
            } finally {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw AbortedException.create("the read was cancelled", e);
        } catch (ExecutionException e) {
            throw unchecked(Objects.requireNonNull(e.getCause()));
        }
    }

    private static RuntimeException unchecked(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return failure instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(failure);
    }

    /** The time that reads may take: a little less than the action has, so that the action can say which read timed out. */
    private Duration leftForReads() {
        return atLeastShortest(timeLeft.get().multipliedBy(9).dividedBy(10));
    }

    /** Sets the timeouts of a write or a dry run; such a call is sent only once. */
    public Consumer<AwsRequestOverrideConfiguration.Builder> write() {
        Duration total = shorter(answerTime(longestCall), atLeastShortest(timeLeft.get()));
        return request -> request.apiCallTimeout(total).apiCallAttemptTimeout(total);
    }

    private static Duration atLeastShortest(Duration time) {
        return time.compareTo(SHORTEST) < 0 ? SHORTEST : time;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}

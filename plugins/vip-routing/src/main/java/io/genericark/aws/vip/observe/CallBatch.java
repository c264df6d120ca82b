package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.Parallel;
import io.genericark.aws.calls.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Independent calls to one place, made concurrently in one round trip. For one thread. */
final class CallBatch {

    /** The most concurrent calls: below EC2's burst of 100 reading calls of a kind. */
    private static final int WIDTH = 64;

    private final List<Reply<?>> replies = new ArrayList<>();

    /** Whether the place counts as unread without the result of a call. */
    enum Need {
        REQUIRED,
        OPTIONAL
    }

    /** A call, and after the round trip its result. */
    static final class Reply<R> {
        private final String name;
        private final Need need;
        private final FutureTask<R> task;
        private volatile Duration time = Duration.ZERO;
        private Optional<KitException> failure = Optional.empty();

        private Reply(String name, Need need, Callable<R> call) {
            this.name = name;
            this.need = need;
            task = new FutureTask<>(call);
        }

        private void run(Scheduler scheduler) {
            long begun = scheduler.nanos();
            task.run();
            time = scheduler.since(begun);
        }

        /** How long the answer took; only when the threads of the round trip have ended. */
        private Duration time() {
            return task.state() == Future.State.SUCCESS ? time : Duration.ZERO;
        }

        /** The call's result; empty before the round trip, and after a failure. */
        Optional<R> find() {
            return task.state() == Future.State.SUCCESS ? Optional.of(task.resultNow()) : Optional.empty();
        }

        Optional<KitException> failure() {
            return failure;
        }

        boolean isSilent() {
            return task.isCancelled();
        }

        private void await(Scheduler scheduler, long deadline, Duration atMost) throws InterruptedException {
            scheduler.await(task, deadline);
            if (task.cancel(true)) {
                failure = Optional.of(new KitException(
                        Kind.TRANSIENT, name + " were not read", "no answer within " + atMost.toMillis() + " ms", ""));
            } else if (task.state() == Future.State.FAILED) {
                failure = Optional.of(Parallel.failure(task, name));
            }
        }
    }

    /** The objects that these calls have listed so far. */
    static <T> List<T> listed(List<Reply<List<T>>> replies) {
        return replies.stream()
                .flatMap(reply -> reply.find().stream())
                .flatMap(List::stream)
                .toList();
    }

    /** Adds a required call; error messages use the noun for what it reads. */
    <R> Reply<R> add(String name, Callable<R> call) {
        return add(name, Need.REQUIRED, call);
    }

    <R> Reply<R> add(String name, Need need, Callable<R> call) {
        Reply<R> reply = new Reply<>(name, need, call);
        replies.add(reply);
        return reply;
    }

    boolean isEmpty() {
        return replies.isEmpty();
    }

    /** Whether one more call would have to wait for one of the others. */
    boolean isFull() {
        return replies.size() >= WIDTH;
    }

    /**
     * Makes the calls, and blocks until all have finished or were given up.
     *
     * @param limit for the required calls
     * @param grace how much longer than those the others may take
     * @return the time of the slowest call that was answered
     * @throws KitException of the first required call that failed; TRANSIENT if it did not finish in time
     */
    Duration make(Scheduler scheduler, Duration limit, Duration grace) throws KitException {
        List<Reply<?>> required = of(Need.REQUIRED);
        try (ExecutorService threads = Executors.newFixedThreadPool(WIDTH, scheduler)) {
            try {
                Stream.concat(required.stream(), of(Need.OPTIONAL).stream())
                        .forEach(reply -> threads.execute(() -> reply.run(scheduler)));
                await(scheduler, required, limit);
                if (required.stream().noneMatch(Reply::isSilent)) {
                    await(scheduler, of(Need.OPTIONAL), grace);
                }
            } catch (InterruptedException e) {
                throw Parallel.cancelled("reading from AWS did not finish", e);
            } finally {
                threads.shutdownNow();
            }
        }
        for (Reply<?> reply : required) {
            if (reply.failure.isPresent()) {
                throw reply.failure.get();
            }
        }
        return replies.stream().map(Reply::time).max(Duration::compareTo).orElse(Duration.ZERO);
    }

    private List<Reply<?>> of(Need need) {
        return replies.stream().filter(reply -> reply.need == need).toList();
    }

    private static void await(Scheduler scheduler, List<Reply<?>> replies, Duration atMost)
            throws InterruptedException {
        long deadline = scheduler.after(atMost);
        for (Reply<?> reply : replies) {
            reply.await(scheduler, deadline, atMost);
        }
    }
}

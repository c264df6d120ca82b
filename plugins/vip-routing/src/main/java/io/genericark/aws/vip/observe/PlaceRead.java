package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.calls.Scheduler;
import io.genericark.aws.vip.observe.PlaceReader.Contents;
import io.genericark.aws.vip.observe.PlaceReader.Failed;
import io.genericark.aws.vip.observe.PlaceReader.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/** One read of a place, on a thread of its own. It may outlast the action that began it, so it never uses that action's context. Thread-safe. */
final class PlaceRead {

    /** The time of a read that no action waits for. */
    static final Duration LONGEST = Duration.ofMinutes(2);

    private final RegionAccess where;
    private final Scheduler scheduler;
    private final FutureTask<Result> task;
    private final long begun;
    private volatile long answered;

    /** What to read. */
    interface Extent {
        Contents read(PlaceReader reader) throws KitException;
    }

    /** What all reads of one observation share. */
    record Order(ObservationRequest request, Purpose purpose) {}

    private PlaceRead(
            Order order, RegionAccess where, Ec2Calls calls, Duration limit, Duration patience, Extent extent) {
        this.where = where;
        scheduler = calls.bounds().scheduler();
        begun = scheduler.nanos();
        answered = begun;
        Supplier<Duration> left = () -> limit.minus(age());
        task = new FutureTask<>(() -> {
            try {
                return extent.read(new PlaceReader(
                        order.request(),
                        where,
                        calls.with(calls.bounds().until(left)),
                        order.purpose(),
                        left,
                        patience,
                        this::note));
            } catch (KitException e) {
                note();
                return new Failed(e);
            }
        });
    }

    /** Starts a read that ends within the limit; see {@link PlaceReader} for the patience. */
    static PlaceRead start(
            Order order, RegionAccess where, Ec2Calls calls, Duration limit, Duration patience, Extent extent) {
        PlaceRead read = new PlaceRead(order, where, calls, limit, patience, extent);
        read.scheduler.newThread(read.task).start();
        return read;
    }

    private void note() {
        answered = scheduler.nanos();
    }

    /** Blocks until it has ended, or until the deadline. */
    void await(long deadline) throws InterruptedException {
        scheduler.await(task, deadline);
    }

    /** Waits for the read until the deadline, but gives up as soon as a round trip takes longer than {@code silence}. */
    void awaitWhileAnswering(long from, Duration silence, long deadline) throws InterruptedException {
        long last;
        do {
            last = answered;
            await(Math.min(deadline, Math.max(from, last) + silence.toNanos()));
        } while (!task.isDone() && answered != last);
    }

    /** The result of the read; empty while it runs, and if it was cancelled. */
    Optional<Result> result() {
        Future.State state = task.state();
        return switch (state) {
            case SUCCESS -> Optional.of(task.resultNow());
            case FAILED ->
                Optional.of(new Failed(new KitException(
                        Kind.BROKEN,
                        where + " was not read",
                        String.valueOf(task.exceptionNow()),
                        "report this as a bug in the kit",
                        task.exceptionNow())));
            case RUNNING, CANCELLED -> Optional.empty();
        };
    }

    /** The time since it began. */
    Duration age() {
        return scheduler.since(begun);
    }

    /** The time from its start to its last answer. */
    Duration duration() {
        return Duration.ofNanos(answered - begun);
    }

    void cancel() {
        task.cancel(true);
    }
}

package io.genericark.guard;

import io.genericark.guard.ReleaseReport.Cause;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.Threads;
import io.genericark.release.FailedRelease;
import io.genericark.release.Release;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to release everything. One thread; waits for orders and for the end of the lease, and checks both clocks at every wake.
 *
 * <p>Handles queued orders before it checks the lease: a lease is an instant of the machine's clock, and an extension counts however late
 * it is read. A jump of the wall clock shortens the lease, and so every queued lease that the node computed without knowing of it.
 *
 * <p>When a jump ends the lease, the services are frozen. The next lease thaws them. Without one they are released after one heartbeat
 * interval, and never later than they would have been without the jump.
 *
 * <p>When the node is gone, a failed release is retried until nothing is left or the node's next start takes over, which releases, too.
 * When nothing is left, the guard sends the node's {@link LastWill}. A step that misses its {@link ResetDeadline} resets the machine.
 */
final class GuardLoop {
    /** What the loop reads and acts on. */
    record Surroundings(
            LongSupplier boottimeNanos,
            LongSupplier wallMillis,
            Release release,
            Freezer freezer,
            Consumer<Answer> answers,
            Consumer<ReleaseReport> log,
            BooleanSupplier successorWaits,
            Consumer<String> reboot,
            Watchdog watchdog,
            WillSender willSender) {}

    private static final long BY_ITSELF = 0;
    private static final long NO_LEASE = Long.MAX_VALUE;
    private static final long TICK_NANOS = 20_000_000;
    private static final long IDLE_TICK_NANOS = 100_000_000;
    private static final long LATE_MILLIS = 50;

    private final BlockingQueue<Order> orders;
    private final Surroundings around;
    private final ClockJump clockJump;
    private final Releases releases;
    private final ResetDeadline deadline;
    private final AtomicInteger forgetting = new AtomicInteger();
    private HeldResources held = HeldResources.nothing();
    private LastWill will = LastWill.NONE;
    private long leaseNanos = NO_LEASE;
    private long heartbeatMillis;
    /** The size of a clock jump that the node saw first, and that the lease therefore allows for already. */
    private long nodeKnewMillis;

    /** The clock jumps that have frozen the services. The machine may have been paused for so long. */
    private long pausedNanos;

    /** Whether the services are frozen. Meanwhile {@link #leaseNanos} is the end of the wait for a lease. */
    private boolean isFrozen;
    /** The last wake, if there was a lease then: from there on, any delay uses up release time, also one outside the wait. */
    private long wokeNanos = NO_LEASE;
    /** Whether nothing has been released since the guard's start or its last lease. */
    private boolean isAllThere = true;

    private boolean isLeftRunning;
    private boolean nodeIsGone;
    private OptionalInt exit = OptionalInt.empty();

    GuardLoop(BlockingQueue<Order> orders, Surroundings around, long heartbeatMillis) {
        this.orders = orders;
        this.around = around;
        this.clockJump = new ClockJump(around.wallMillis(), around.boottimeNanos());
        this.heartbeatMillis = heartbeatMillis;
        this.deadline = new ResetDeadline(around.release()::unfinished);
        this.releases =
                new Releases(around.release(), around.boottimeNanos(), around.answers(), around.log(), this::wake);
    }

    /** Runs until the guard may end; returns the exit code: 0 when nothing is left, 1 when its successor has to go on. */
    int run() throws InterruptedException {
        try (var alarm = new WallClockAlarm(this::wake)) {
            return run(alarm);
        }
    }

    private void wake() {
        orders.add(new Order.Wake());
    }

    private int run(WallClockAlarm alarm) throws InterruptedException {
        while (exit.isEmpty()) {
            if (leaseNanos != NO_LEASE) {
                // by the wall clock, so that a jump which ends the lease wakes the loop at once
                alarm.set(System.currentTimeMillis() + Math.ceilDiv(leaseNanos - now(), 1_000_000));
            }
            if (!releases.isOverdue()) {
                around.watchdog().feed(now());
            }
            Order first = await();
            jumpedOver();
            for (Order order = first; order != null && exit.isEmpty(); order = orders.poll()) {
                jumpedOver();
                obey(order);
            }
            expired();
            poll();
            endWhenGone();
        }
        return exit.getAsInt();
    }

    private @Nullable Order await() throws InterruptedException {
        long wait =
                Math.clamp(leaseNanos - now(), 0, releases.isThrough() && !nodeIsGone ? IDLE_TICK_NANOS : TICK_NANOS);
        long due = Math.min(wokeNanos, now()) + wait;
        Order order = orders.poll(wait, TimeUnit.NANOSECONDS);
        long woke = now();
        wokeNanos = leaseNanos == NO_LEASE ? NO_LEASE : woke;
        long late = (woke - due) / 1_000_000;
        if (late >= LATE_MILLIS) {
            around.answers().accept(new Answer.Late(late));
        }
        return order;
    }

    private long now() {
        return around.boottimeNanos().getAsLong();
    }

    /**
     * Shortens the lease by a clock jump, or freezes if none remains: if the machine was paused, its lease has run on by
     * the clocks of the others.
     */
    private void jumpedOver() {
        long jumpMillis = clockJump.poll().orElse(0);
        long jumpNanos = Math.max(0, jumpMillis - nodeKnewMillis) * 1_000_000;
        nodeKnewMillis = Math.max(0, nodeKnewMillis - jumpMillis);
        if (jumpNanos == 0 || leaseNanos == NO_LEASE) {
            return;
        }
        if (!isFrozen && leaseNanos - jumpNanos > now()) {
            leaseNanos -= jumpNanos;
            around.answers().accept(new Answer.Shortened());
            return;
        }
        pausedNanos += jumpNanos;
        if (now() < leaseNanos) {
            freeze();
        }
    }

    private void freeze() {
        if (leaseNanos != NO_LEASE && !isFrozen) {
            held.mark().ifPresent(around.freezer()::freeze);
            isFrozen = true;
            leaseNanos = Math.min(leaseNanos, now() + heartbeatMillis * 1_000_000);
            around.answers().accept(new Answer.Frozen());
        }
    }

    /**
     * Thaws the services if they are frozen, and before the first lease after a release: a frozen group may have outlasted
     * its processes.
     */
    private void thaw() {
        if (isFrozen || leaseNanos == NO_LEASE) {
            held.mark().ifPresent(around.freezer()::thaw);
            isFrozen = false;
        }
    }

    private void expired() {
        if (exit.isEmpty() && leaseNanos != NO_LEASE && now() >= leaseNanos) {
            release(isFrozen ? Cause.CLOCK_JUMPED : Cause.LEASE_RAN_OUT);
        }
    }

    private void obey(Order order) {
        held = held.with(order);
        switch (order) {
            case Order.Lease lease -> arm(lease);
            case Order.Freeze() -> freeze();
            case Order.HeartbeatMillis(long millis) -> heartbeatMillis = millis;
            case Order.Will(LastWill newest) -> will = newest;
            case Order.RemoveTag(String tag) -> removeBeside(held, tag);
            case Order.ForgetTag(String tag) -> forgetBeside(tag);
            case Order.ReleaseNow(long number) -> {
                if (!releases.isDone(number)) {
                    releasing();
                }
                releases.asked(number, held);
            }
            case Order.InheritLease(long untilNanos) -> setDeadline(untilNanos);
            case Order.LeaveRunning() -> leaveRunning();
            case Order.Quit() -> quit();
            case Order.InputEnded() -> {
                if (isLeftRunning) {
                    exit = OptionalInt.of(0);
                } else {
                    release(Cause.PIPE_CLOSED);
                    nodeIsGone = true;
                }
            }
            case Order.Wake() -> {}
            case Order.Marker marker -> MarkedProcesses.hold(marker.mark());
            case Order.Action action -> {}
            case Order.FenceMillis fence -> {}
            case Order.Owns owns -> {}
            case Order.Blocked blocked -> {}
        }
    }

    /**
     * An expired lease arms nothing. Neither does one that was sent before the node knew of a release, or while steps are being discarded,
     * since new steps of the same resource must not be discarded with them. Shortening the current lease takes effect at once.
     */
    private void arm(Order.Lease lease) {
        long untilNanos = lease.untilNanos();
        long unknownMillis = clockJump.offsetMillis() - lease.clockOffsetMillis();
        long until = untilNanos - Math.max(0, unknownMillis) * 1_000_000;
        boolean arms = leaseNanos == NO_LEASE
                ? until > now() && !releases.isUnderWay() && forgetting.get() == 0
                : until > now() || !isFrozen;
        if (arms) {
            thaw();
            deadline.cancel();
            leaseNanos = until;
            pausedNanos = 0;
            nodeKnewMillis = Math.max(0, -unknownMillis);
            isAllThere = true;
            isLeftRunning = false;
            around.answers().accept(new Answer.Armed(untilNanos));
        } else {
            around.answers().accept(new Answer.TooLate(untilNanos));
        }
    }

    /** The cluster knows that they have no lease, and starts them nowhere else. What was released is not left running. */
    private void leaveRunning() {
        if (isAllThere) {
            thaw();
            deadline.cancel();
            leaseNanos = NO_LEASE;
            isLeftRunning = true;
            around.answers().accept(new Answer.LeftRunning());
        }
    }

    private void setDeadline(long leaseEndNanos) {
        around.release().leaseEnded(Math.min(leaseEndNanos, now()) - pausedNanos);
        deadline.set(leaseEndNanos, now());
    }

    private void releasing() {
        if (leaseNanos != NO_LEASE) {
            setDeadline(leaseNanos);
        }
        leaseNanos = NO_LEASE;
        isFrozen = false; // they are killed as they are
        isAllThere = false;
        isLeftRunning = false;
    }

    /**
     * Begins to release everything. The node may hold its resources until its lease is over: other nodes wait for that,
     * whatever the cause.
     */
    private void release(Cause cause) {
        long since = cause == Cause.PIPE_CLOSED && leaseNanos != NO_LEASE ? leaseNanos : now();
        releasing();
        releases.begin(cause, BY_ITSELF, since, held);
    }

    private void poll() {
        boolean reboots = releases.poll(held).stream()
                .anyMatch(report ->
                        report.cause() == Cause.LEASE_RAN_OUT || report.outcome() instanceof ReleaseOutcome.Left);
        if (reboots && held.action() == LossAction.REBOOT) {
            around.reboot().accept("quorum-loss-action is reboot");
        }
        if (!isAllThere && releases.isThrough()) {
            deadline.cancel();
        }
        deadline.poll(held, now())
                .ifPresent(tag -> around.reboot()
                        .accept("the release step of " + tag
                                + " has not succeeded in time, and another node may start it now"));
    }

    private void endWhenGone() {
        if (nodeIsGone && releases.isThrough()) {
            if (around.willSender().sendWhenDue(will, now())
                    || around.successorWaits().getAsBoolean()) {
                exit = OptionalInt.of(0);
            }
        } else if (nodeIsGone
                && !releases.isUnderWay()
                && around.successorWaits().getAsBoolean()
                && !deadline.isReliedOn(held)) {
            exit = OptionalInt.of(1);
        }
    }

    /** Removes one resource on a thread of its own, because a slow command must not delay the lease check. */
    private void removeBeside(HeldResources now, String tag) {
        Threads.start("remove " + tag, () -> {
            Release.Result result = one(now, tag);
            boolean foundNothing = result.left().isEmpty() && result.took().isEmpty();
            around.answers()
                    .accept(
                            foundNothing
                                    ? new Answer.NothingFound(tag)
                                    : new Answer.Removed(tag, ReleaseOutcome.of(result.left())));
        });
    }

    private void forgetBeside(String tag) {
        forgetting.incrementAndGet();
        Threads.start("forget " + tag, () -> {
            List<FailedRelease> left = around.release().forget(tag);
            forgetting.decrementAndGet();
            around.answers().accept(new Answer.Removed(tag, ReleaseOutcome.of(left)));
        });
    }

    private Release.Result one(HeldResources now, String tag) {
        try {
            return around.release().one(now.mark(), tag, now.fenceMillis());
        } catch (RuntimeException | Error e) {
            return Release.Result.failed(e);
        }
    }

    private void quit() {
        int processes =
                held.mark().map(mark -> MarkedProcesses.find(mark).size()).orElse(0);
        int commands = around.release().resources().size();
        if (processes == 0 && commands == 0) {
            exit = OptionalInt.of(0);
        } else {
            around.answers()
                    .accept(new Answer.Held(
                            processes + " processes and " + commands + " resources with release steps"));
        }
    }
}

package io.genericark.kithost.supervision;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.genericark.kitclient.protocol.KitAction;
import io.genericark.process.Boottime;
import io.genericark.process.ProcessWork;
import io.genericark.process.Uninterruptibly;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/**
 * Ends the processes of a hung service early, next to a remove or recover that would wait for them in vain. The action itself goes on, with
 * its whole timeout. The processes that the action starts are not watched.
 *
 * <pre>
 * they stay {@linkplain Stillness still}    those that ark has not signalled get the stop signal, because the kit may not have asked them
 * they stay still after that               SIGKILL
 * they may be saving                       nothing: they keep their whole time
 * they have started a lasting process      nothing while it runs: it may be a step of their stop, or a new worker
 * </pre>
 */
final class HangWatch {
    private static final long STILL_MILLIS = 3_000;
    private static final long AFTER_SIGNAL_MILLIS = STILL_MILLIS / 2;
    private static final long PAUSE_MILLIS = 100;

    private final Stillness stillness;
    private final ProcessStop stop;
    private final Set<ProcessHandle> hung;
    private final long untilSignalMillis;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread thread;
    private volatile List<String> killed = List.of();

    private HangWatch(String tag, KitAction action, Set<ProcessHandle> hung, Stillness stillness, ProcessStop stop) {
        this.stillness = stillness;
        this.stop = stop;
        this.hung = hung;
        // a recover may cure the service without a stop
        this.untilSignalMillis = action == KitAction.RECOVER ? STILL_MILLIS : STILL_MILLIS - AFTER_SIGNAL_MILLIS;
        long since = Boottime.nanos();
        ProcessWork before = ProcessWork.of(hung);
        this.thread = Thread.ofPlatform().name("hang." + tag).daemon().unstarted(() -> watch(since, before));
    }

    /** Call it before the action asks the service to stop. */
    static HangWatch start(
            String tag, KitAction action, Set<ProcessHandle> hung, Stillness.Interval silence, ProcessStop stop) {
        var watch = new HangWatch(tag, action, hung, new Stillness(silence), stop);
        watch.thread.start();
        return watch;
    }

    private void watch(long sinceNanos, ProcessWork first) {
        Map<ProcessHandle, Long> newcomers = new HashMap<>();
        Set<ProcessHandle> family = hung;
        ProcessWork before = first;
        long readMillis = 0;
        long signalledAt = -1;
        while (!family.isEmpty() && !stillness.mayBeSaving() && pause()) {
            family = ServiceProcesses.withDescendants(family);
            ProcessWork work = ProcessWork.of(family);
            long millis = ProcessStop.millisSince(sinceNanos);
            stillness.add(new Stillness.Interval(millis - readMillis, work.since(before)));
            before = work;
            readMillis = millis;

            long now = stillness.ownMillis();
            newcomers.keySet().retainAll(family);
            family.stream().filter(each -> !hung.contains(each)).forEach(each -> newcomers.putIfAbsent(each, now));
            if (newcomers.values().stream().anyMatch(seen -> now - seen >= AFTER_SIGNAL_MILLIS / 2)) {
                continue;
            }
            if (signalledAt < 0 && stillness.hasLasted(untilSignalMillis)) {
                stop.askEach(family.stream().map(ProcessHandle::pid).toList());
                signalledAt = now;
            } else if (signalledAt >= 0
                    && now - signalledAt >= AFTER_SIGNAL_MILLIS
                    && stillness.hasLasted(STILL_MILLIS)) {
                killed = ServiceProcesses.names(
                        family.stream().map(ProcessHandle::pid).sorted().toList());
                family.forEach(ProcessHandle::destroyForcibly);
                return;
            }
        }
    }

    /** Returns whether to go on. */
    private boolean pause() {
        try {
            return !ended.await(PAUSE_MILLIS, MILLISECONDS);
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** The end of the watch. */
    record Result(List<String> killed, boolean mayBeSaving) {}

    /** Sends no signal after it has returned. */
    Result end() {
        ended.countDown();
        Uninterruptibly.await(thread::join, Duration.ofDays(1)); // if it is stuck, the host exits much earlier
        return new Result(killed, stillness.mayBeSaving());
    }
}

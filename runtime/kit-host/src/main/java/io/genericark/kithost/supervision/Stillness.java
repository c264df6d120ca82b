package io.genericark.kithost.supervision;

import io.genericark.process.ProcessWork;
import io.genericark.process.ProcessWork.State;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether a service that does not answer is also ignoring its stop. It is <i>still</i> while it does no more than it did during its
 * silence, so a busy loop, a regular log line and the timers of a runtime do not count. Time in which it waits for a CPU does not pass for it.
 * Pure, apart from remembering the intervals.
 */
final class Stillness {
    /** The most that a log is taken to write. A line that is flushed counts as a page. */
    private static final long LOG_BYTES_PER_SECOND = 8 * 1024;

    /** More than a farewell message, or the statistics that a JVM keeps in a mapped file. */
    private static final long SAVING_BYTES = 128 * 1024;

    private static final long SAVING_DISK_MILLIS = 1_000;
    private static final long SAVING_WINDOW_MILLIS = 3_000;

    /** After a longer interval, the whole machine may have stalled. */
    private static final long LONGEST_INTERVAL_MILLIS = 500;

    private static final long IDLE_CPU_MILLIS_PER_SECOND = 50;
    private static final long IDLE_WAKE_UPS_PER_SECOND = 3;

    /** The work between two readings. */
    record Interval(long millis, ProcessWork work) {
        boolean isBusy() {
            return work.cpuMillis() * 1_000 > millis * IDLE_CPU_MILLIS_PER_SECOND;
        }

        /** The time that the service has had. */
        long ownMillis() {
            long counted = Math.min(millis, LONGEST_INTERVAL_MILLIS);
            return work.state() == State.RUNNABLE ? Math.min(counted, work.cpuMillis()) : counted;
        }
    }

    private final Interval silence;
    private final List<Interval> intervals = new ArrayList<>();
    private long ownMillis;
    private boolean mayBeSaving;

    /** @param silence what it has done while its checks went unanswered */
    Stillness(Interval silence) {
        this.silence = new Interval(Math.max(1, silence.millis()), silence.work());
        long written = silence.work().writtenBytes();
        mayBeSaving = written >= SAVING_BYTES && written * 1_000 / this.silence.millis() > LOG_BYTES_PER_SECOND;
    }

    void add(Interval next) {
        intervals.add(next);
        ownMillis += next.ownMillis();
        List<Interval> recent = last(SAVING_WINDOW_MILLIS);
        long onDisk = recent.stream()
                .filter(each -> each.work().state() == State.ON_DISK)
                .mapToLong(Interval::ownMillis)
                .sum();
        mayBeSaving |= next.work().state() == State.UNKNOWN
                || onDisk >= SAVING_DISK_MILLIS
                || sum(recent).writtenBytes() >= SAVING_BYTES;
    }

    /** The time that the service has had since its stop began. */
    long ownMillis() {
        return ownMillis;
    }

    /** Once true, it stays so: a save may pause. */
    boolean mayBeSaving() {
        return mayBeSaving;
    }

    /** Whether it has been still for this much of its own time, until now. */
    boolean hasLasted(long millis) {
        if (mayBeSaving || ownMillis < millis || intervals.getLast().work().state() == State.ON_DISK) {
            return false;
        }
        List<Interval> window = last(millis);
        ProcessWork done = sum(window);
        ProcessWork usual = silence.work();
        double share = 2.0 * window.stream().mapToLong(Interval::millis).sum() / silence.millis(); // rates vary
        double seconds = millis / 1_000.0;
        return done.writtenBytes() <= Math.min(share * usual.writtenBytes(), seconds * LOG_BYTES_PER_SECOND)
                && done.cpuMillis() <= share * usual.cpuMillis() + seconds * IDLE_CPU_MILLIS_PER_SECOND
                && done.wakeUps() <= share * usual.wakeUps() + seconds * IDLE_WAKE_UPS_PER_SECOND;
    }

    private List<Interval> last(long millis) {
        int first = intervals.size();
        for (long covered = 0; first > 0 && covered < millis; first--) {
            covered += intervals.get(first - 1).ownMillis();
        }
        return intervals.subList(first, intervals.size());
    }

    private static ProcessWork sum(List<Interval> some) {
        return some.stream().map(Interval::work).reduce(ProcessWork.NONE, ProcessWork::plus);
    }
}

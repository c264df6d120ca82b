package io.genericark.kithost.adapter;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers what each unit was like when it was last checked, to notice that it has ended by itself since. Thread-safe. */
final class UnitHistory {

    /**
     * One unit.
     *
     * @param restarts by systemd
     * @param headless whether it has run without a main process since its start
     * @param hadEnded whether the check found that it had ended
     */
    private record Observation(int restarts, boolean headless, boolean hadEnded) {}

    private final Map<String, Observation> last = new ConcurrentHashMap<>();
    private final Map<String, Boolean> unwatched = new ConcurrentHashMap<>();
    private final TimerHandovers timers = new TimerHandovers();
    private final JobWarnings jobs = new JobWarnings();

    JobWarnings jobs() {
        return jobs;
    }

    /** What is remembered of the moves of timers. */
    TimerHandovers timers() {
        return timers;
    }

    /** Whether systemd has restarted the unit since {@link #note}. A lower count began again at 0, with a start by a command. */
    boolean isRestarted(UnitState unit) {
        int now = unit.restarts().count();
        Observation before = last.getOrDefault(unit.id(), new Observation(now, false, false));
        return now > (now < before.restarts ? 0 : before.restarts);
    }

    /** Whether systemd has restarted the unit since it last passed a check. An earlier restart does not cure what its probe has found. */
    boolean isRepairedBySystemd(UnitState unit) {
        Observation before = last.get(unit.id());
        return isRestarted(unit)
                || (before != null && before.hadEnded && unit.restarts().count() > 0);
    }

    /** Whether all of its processes have ended although systemd still calls it active, as it does with services of init scripts. */
    boolean isDeserted(UnitState unit) {
        return unit.isExited() && wasHeadless(unit);
    }

    private boolean wasHeadless(UnitState unit) {
        Observation before = last.get(unit.id());
        return before != null && before.headless;
    }

    /** Remembers the state at a check. */
    void note(UnitState unit) {
        boolean headless = unit.isHeadless() || (unit.isActive() && wasHeadless(unit));
        last.put(unit.id(), new Observation(unit.restarts().count(), headless, !unit.isActive() || isRestarted(unit)));
    }

    /** Forgets what was before, because the unit was started by a command. */
    void begin(UnitState unit) {
        last.put(unit.id(), new Observation(unit.restarts().count(), unit.isHeadless(), false));
    }

    /** Remembers whether a running unit declares a watchdog. systemd shows that only while it runs. */
    void noteWatchdog(String name, UnitState unit) {
        if (unit.isActive()) {
            unwatched.put(name, unit.missesHangs());
        }
    }

    boolean missesHangs(String name) {
        return unwatched.getOrDefault(name, false);
    }
}

package io.genericark.node.checks;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node examines whether a failover would work. The subjects of one {@link PeriodicCheck} take turns, and different checks
 * run next to each other, so a kit that hangs delays only its own kind. A thread exists only while something is due. Thread-safe; never blocks.
 */
public final class CheckScheduler {
    static final Duration TICK = Duration.ofSeconds(3);

    /** A problem is checked again at least this often, so that it disappears soon after it is fixed. */
    static final Duration AGAIN = Duration.ofMinutes(5);

    private final LongSupplier nanoTime;
    private final Executor threads;
    private final List<Turns<?>> all = new CopyOnWriteArrayList<>();

    public CheckScheduler(LongSupplier nanoTime, Executor threads) {
        this.nanoTime = nanoTime;
        this.threads = threads;
    }

    public <S> Turns<S> add(PeriodicCheck<S> check) {
        var turns = new Turns<>(check);
        all.add(turns);
        return turns;
    }

    /** Begins what is due. */
    public void tick() {
        all.forEach(Turns::tick);
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** The pause after a problem, for a check with this interval; zero stands for none. */
    static Duration again(Duration interval) {
        return interval.isPositive() && interval.compareTo(AGAIN) < 0 ? interval : AGAIN;
    }

    /** The schedule of one check. Its lock is never held during a call of the check. */
    public final class Turns<S> {
        private final PeriodicCheck<S> check;
        private final Map<S, Long> dueNanos = new HashMap<>();
        private final SequencedSet<S> waiting = new LinkedHashSet<>();
        private @Nullable S running;
        private boolean isBusy;

        private Turns(PeriodicCheck<S> check) {
            this.check = check;
        }

        /** Runs these subjects before all others. One that is running is run again, so that its result is newer than the request. */
        void request(List<S> subjects) {
            synchronized (this) {
                subjects.reversed().forEach(waiting::addFirst);
            }
            if (tryBegin()) {
                continueOrEnd();
            }
        }

        /** What waits or runs. */
        synchronized Set<S> pending() {
            var pending = new HashSet<>(waiting);
            Optional.ofNullable(running).ifPresent(pending::add);
            return pending;
        }

        /** Notes a run, which may have been outside of this schedule. */
        synchronized void ran(S subject, Duration pause) {
            dueNanos.put(subject, nanoTime.getAsLong() + pause.toNanos());
        }

        private void tick() {
            if (!tryBegin()) {
                return;
            }
            try {
                check.settle();
                var subjects = check.subjects();
                synchronized (this) {
                    dueNanos.keySet().retainAll(new HashSet<>(subjects));
                }
                var due = subjects.stream()
                        .filter(subject -> isDue(subject) || check.isOutdated(subject))
                        .toList();
                synchronized (this) {
                    waiting.addAll(due);
                }
            } finally {
                continueOrEnd();
            }
        }

        private synchronized boolean isDue(S subject) {
            var due = dueNanos.get(subject);
            return due == null || nanoTime.getAsLong() - due >= 0;
        }

        private synchronized boolean tryBegin() {
            var wasBusy = isBusy;
            isBusy = true;
            return !wasBusy;
        }

        private void continueOrEnd() {
            synchronized (this) {
                running = null;
                isBusy = !waiting.isEmpty();
                if (!isBusy) {
                    return;
                }
            }
            var hasBegun = false;
            try {
                threads.execute(this::work);
                hasBegun = true;
            } finally {
                if (!hasBegun) {
                    end();
                }
            }
        }

        private synchronized void end() {
            isBusy = false;
        }

        /** After a failure, its subject is due at the next tick, and the others go on. */
        private void work() {
            try {
                for (var subject = next(); subject != null; subject = next()) {
                    ran(subject, check.run(subject));
                }
                check.settle();
            } catch (InterruptedException stopping) {
                synchronized (this) {
                    waiting.clear();
                }
                Thread.currentThread().interrupt();
            } finally {
                continueOrEnd();
            }
        }

        private synchronized @Nullable S next() {
            running = waiting.isEmpty() ? null : waiting.removeFirst();
            return running;
        }
    }
}

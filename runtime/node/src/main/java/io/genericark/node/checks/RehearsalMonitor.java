package io.genericark.node.checks;

import io.genericark.admin.AdminReply;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.rehearsal.RehearsalLog;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Rehearses the takeover of each resource at night and on request: a preflight that goes deeper. What it finds may be intended, so only what
 * is worse than the baseline is a problem of this node, but every error ends the protection. A resource with either is rehearsed again soon,
 * and at once when it was restored here. Thread-safe; only {@link #run} blocks.
 */
public final class RehearsalMonitor implements PeriodicCheck<Tag> {
    private static final int MOST_PROBLEMS = 5;

    private final ReadinessChecks checks;
    private final PreflightMonitor preflights;
    private final Schedule schedule;
    private final Consumer<RehearsalLog> store;
    private final CheckScheduler.Turns<Tag> turns;

    private final Map<Tag, Basis> rehearsed = new ConcurrentHashMap<>();
    private ZonedDateTime lastTick;
    private RehearsalLog stored;
    private volatile RehearsalLog log;

    /** @param again the pause after a rehearsal that has found a problem */
    record Schedule(Duration again, Optional<LocalTime> nightly, Supplier<ZonedDateTime> clock) {
        /** A night on which this node did not run is not made up for. */
        boolean isNightBetween(ZonedDateTime before, ZonedDateTime now) {
            return nightly.stream()
                    .flatMap(time -> Stream.of(0, 1)
                            .map(days -> ZonedDateTime.of(before.toLocalDate().plusDays(days), time, before.getZone())))
                    .anyMatch(night -> night.isAfter(before) && !night.isAfter(now));
        }
    }

    RehearsalMonitor(
            ReadinessChecks checks,
            PreflightMonitor preflights,
            Schedule schedule,
            RehearsalLog stored,
            Consumer<RehearsalLog> store,
            CheckScheduler scheduler) {
        this.checks = checks;
        this.preflights = preflights;
        this.schedule = schedule;
        this.stored = stored;
        this.store = store;
        log = stored;
        lastTick = schedule.clock().get();
        turns = scheduler.add(this);
    }

    @Override
    public void settle() {
        var now = schedule.clock().get();
        if (schedule.isNightBetween(lastTick, now)) {
            turns.request(List.copyOf(checks.own().keySet()));
        }
        lastTick = now;
        rehearsed.keySet().retainAll(checks.outside().state().resources().keySet());
        save();
    }

    @Override
    public Collection<Tag> subjects() {
        return checks.own().keySet().stream().filter(log::isOpen).toList();
    }

    @Override
    public boolean isOutdated(Tag tag) {
        var last = rehearsed.get(tag);
        var now = basis(tag).orElse(null);
        return last != null && now != null && (now.isRedefinedSince(last) || now.isRestoredSince(last));
    }

    @Override
    public Duration run(Tag tag) throws InterruptedException {
        var basis = basis(tag).orElse(null);
        if (basis != null) {
            preflights.renew(tag);
            var found = checks.rehearse(basis.resource());
            rehearsed.put(tag, basis);
            synchronized (this) {
                var now = schedule.clock().get();
                log = found.isPresent() ? log.with(tag, now, found.get()) : log.skipping(tag, now);
            }
        }
        return schedule.again();
    }

    private Optional<Basis> basis(Tag tag) {
        var state = checks.outside().state();
        return Optional.ofNullable(state.resources().get(tag)).map(found -> Basis.of(state, found, checks.self()));
    }

    /** Returns at once. */
    public AdminReply rehearse(Collection<Tag> tags) {
        turns.request(tags.stream().filter(checks.own()::containsKey).toList());
        return rehearsed();
    }

    public synchronized AdminReply accept(Set<Tag> tags) {
        log = log.accepting(tags);
        save();
        return rehearsed();
    }

    public AdminReply rehearsed() {
        var pending = new TreeSet<>(turns.pending()); // first, so that the results are at least as new
        return new AdminReply.Rehearsed(pending, ownLog().latest(), log.days());
    }

    /** Only after a change, because a node that has just started knows no resource yet. */
    private synchronized void save() {
        if (!log.equals(stored)) {
            log = ownLog();
            store.accept(log);
            stored = log;
        }
    }

    /** What the last rehearsals have against a takeover of these resources: a new problem, or one that would fail a restore. */
    public Optional<Diagnostic> worst(Set<Tag> tags) {
        return ownLog().latest().stream()
                .filter(result -> tags.contains(result.tag()))
                .flatMap(result -> Stream.concat(result.worse().stream(), result.errors()))
                .findFirst();
    }

    /** What the rehearsals have found, unless it is among the problems of a preflight. */
    List<Diagnostic> problems() {
        return Stream.concat(worse().stream(), failures()).toList();
    }

    /** The first error of each resource, which ends the protection. They are notes, because an accepted error causes no alert. */
    private Stream<Diagnostic> failures() {
        return ownLog().latest().stream()
                .flatMap(result -> result.errors()
                        .filter(error -> isOnlyFoundHere(result.tag(), error))
                        .limit(1)
                        .map(error -> Diagnostic.note(
                                Message.of(MessageId.REHEARSAL_FAILED, result.tag()),
                                error.statement(),
                                advice(result.tag(), error))));
    }

    private static Message advice(Tag tag, Diagnostic problem) {
        return problem.advice().isEmpty() ? Message.of("ark doctor {} --deep", tag) : problem.advice();
    }

    /** What got worse. Only warnings: nothing has failed yet. */
    private List<Diagnostic> worse() {
        var all = ownLog().latest().stream()
                .flatMap(result -> result.worse().stream()
                        .filter(problem -> isOnlyFoundHere(result.tag(), problem))
                        .map(problem -> Diagnostic.warning(
                                Message.of(MessageId.REHEARSAL_WORSE, result.tag(), Message.dynamic(problem.what())),
                                problem.reason(),
                                advice(result.tag(), problem))))
                .toList();
        return all.size() <= MOST_PROBLEMS
                ? all
                : Stream.concat(
                                all.stream().limit(MOST_PROBLEMS),
                                Stream.of(Diagnostic.warning(
                                        Message.of(MessageId.MORE_REHEARSAL_PROBLEMS),
                                        Message.EMPTY,
                                        Message.literal("ark doctor --deep --last"))))
                        .toList();
    }

    private boolean isOnlyFoundHere(Tag tag, Diagnostic problem) {
        return checks.outside().state().preflights().of(tag, checks.self()).stream()
                .noneMatch(problem::isAbout);
    }

    private RehearsalLog ownLog() {
        return log.retaining(checks.own().keySet());
    }
}

package io.genericark.node.checks;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Examination;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.health.FileProblems;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.ReportLimits;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.rehearsal.RehearsalFindings;
import io.genericark.rehearsal.RehearsalLog;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks, one resource after the other, whether a restore on this node would work, so that problems are known long before a failover.
 *
 * <p>A check is a preflight, whose problems are reported to the cluster. At night and on request it is a rehearsal, which also goes deeper.
 * What it finds there may be intended, so only what is worse than the baseline is a problem of this node, but every error ends the protection. A resource with a problem is
 * checked again soon, and at once when it was restored here; by a rehearsal, if a rehearsal has found the problem.
 *
 * <p>Thread-safe. Only {@link #preflight} and the executor's thread wait for kits.
 */
public final class ReadinessScheduler {
    /** A problem is checked again this often, so that it disappears soon after it is fixed. */
    static final Duration AGAIN = Duration.ofMinutes(5);

    /**
     * The most problems that are kept of one preflight: one missing route may cut off hundreds of subnets, and the
     * cluster's state keeps these texts.
     */
    private static final int MOST_OF_PREFLIGHT = 10;

    private static final int MOST_OF_REHEARSALS = 5;

    private final NodeId self;
    private final CheckPort outside;
    private final ReadinessChecks checks;
    private final Schedule schedule;
    private final Consumer<RehearsalLog> store;
    private final Executor executor;
    private final Map<Tag, Result> results = new HashMap<>();
    private final SortedMap<Tag, Long> passedMillis = new TreeMap<>();
    private final SequencedSet<Tag> toRehearse = new LinkedHashSet<>();
    private final SequencedSet<Tag> toPreflight = new LinkedHashSet<>();
    private final Set<Tag> placedHere = new TreeSet<>();
    private List<Diagnostic> differences = List.of();
    private @Nullable Tag rehearsing;
    private boolean isWorking;
    private ZonedDateTime lastTick;
    private RehearsalLog stored;
    private volatile RehearsalLog log;

    /** @param interval between preflights; zero for none */
    record Schedule(
            Duration interval, Optional<LocalTime> nightly, LongSupplier nanoTime, Supplier<ZonedDateTime> clock) {
        /** A night on which this node did not run is not made up for. */
        boolean isNightBetween(ZonedDateTime before, ZonedDateTime now) {
            return nightly.stream()
                    .flatMap(time -> Stream.of(0, 1)
                            .map(days -> ZonedDateTime.of(before.toLocalDate().plusDays(days), time, before.getZone())))
                    .anyMatch(night -> night.isAfter(before) && !night.isAfter(now));
        }

        long due(boolean isSettled) {
            var isRegular = interval.isPositive() && (isSettled || interval.compareTo(AGAIN) < 0);
            return nanoTime.getAsLong() + (isRegular ? interval : AGAIN).toNanos();
        }
    }

    /**
     * The last check of a resource.
     *
     * @param epoch under which it was in service here; 0 when it was not
     * @param problems of its preflight; null while that has told nothing
     */
    private record Result(
            Resource of,
            long epoch,
            long dueNanos,
            @Nullable List<Diagnostic> problems) {}

    ReadinessScheduler(
            ReadinessChecks checks,
            Schedule schedule,
            RehearsalLog stored,
            Consumer<RehearsalLog> store,
            Executor executor) {
        this.checks = checks;
        this.schedule = schedule;
        this.stored = stored;
        this.store = store;
        this.executor = executor;
        self = checks.self();
        outside = checks.outside();
        log = stored;
        lastTick = schedule.clock().get();
    }

    /** Begins what is due, and repeats the reports that the cluster has missed. */
    synchronized void tick() {
        var own = own();
        var now = schedule.clock().get();
        if (schedule.isNightBetween(lastTick, now)) {
            toRehearse.addAll(own.keySet());
        }
        lastTick = now;
        results.keySet().retainAll(own.keySet());
        passedMillis.keySet().retainAll(own.keySet());
        results.keySet().forEach(this::report);
        checkWhatHasLeft(own);
        checkWhatDiffers(own.keySet());
        if (!isWorking) {
            for (var resource : own.values()) {
                if (log.isOpen(resource.tag()) && isDue(resource)) {
                    toRehearse.add(resource.tag());
                } else if (isDue(resource) && needsPreflight(resource)) {
                    toPreflight.add(resource.tag());
                }
            }
        }
        start();
    }

    /** Has the next tick begin the preflight of this resource, unless preflights are turned off. */
    synchronized void preflightSoon(Tag tag) {
        if (schedule.interval().isPositive()) {
            toPreflight.add(tag);
        }
    }

    /** A release may leave something behind, such as a container without its volume. Only kits that look at this node alone are asked. */
    private void checkWhatHasLeft(Map<Tag, Resource> own) {
        var state = outside.state();
        placedHere.retainAll(own.keySet());
        own.forEach((tag, resource) -> {
            if (self.equals(state.placementOf(tag).owner())) {
                placedHere.add(tag);
            } else if (placedHere.remove(tag) && StandbyPreflights.isDeclaredStandalone(resource, outside.kits())) {
                toPreflight.add(tag);
            }
        });
    }

    /** A change to the files of a standby, such as a masked unit, may block a restore, or end what has blocked it. */
    private void checkWhatDiffers(Set<Tag> own) {
        var now = FileProblems.reported(outside.state(), self, own);
        var changed = Stream.concat(differences.stream(), now.stream())
                .filter(found -> differences.contains(found) != now.contains(found))
                .toList();
        own.stream()
                .filter(tag -> changed.stream().anyMatch(found -> found.hasTitle(FileProblems.title(tag))))
                .forEach(this::preflightSoon);
        differences = now;
    }

    private boolean isDue(Resource resource) {
        var last = results.get(resource.tag());
        return last == null
                // neither the goal nor the monitoring affects a check
                || !last.of()
                        .withGoal(resource.goal())
                        .withMonitoring(resource.monitoring())
                        .equals(resource)
                || schedule.nanoTime().getAsLong() - last.dueNanos() >= 0
                || ((log.isOpen(resource.tag()) || !reported(resource.tag()).isEmpty())
                        && wasRestored(last, epoch(resource)));
    }

    private boolean needsPreflight(Resource resource) {
        return !reported(resource.tag()).isEmpty()
                || (schedule.interval().isPositive()
                        && StandbyPreflights.isRegular(outside.state(), resource, outside.kits()));
    }

    /** Whether the resource has come into service here since its last check, which shows that a restore does not fail. */
    private static boolean wasRestored(@Nullable Result last, long epoch) {
        return last != null && epoch != 0 && epoch != last.epoch();
    }

    /** Runs the preflights of these resources now, each within its timeout. */
    public List<Examination> preflight(Predicate<Resource> which) throws InterruptedException {
        var all = new ArrayList<Examination>();
        for (var resource : own().values().stream().filter(which).toList()) {
            var epoch = epoch(resource);
            var answer = checks.requestedPreflight(resource);
            rememberPreflight(resource, epoch, answer);
            all.add(answer.examination());
        }
        all.removeIf(each -> each.outcome().equals(Outcome.UNSUPPORTED.name()));
        return all;
    }

    public boolean usesAws(Resource resource) {
        return StandbyPreflights.usesAws(resource, outside.kits());
    }

    /** Returns at once. A resource that is being rehearsed is rehearsed again, so that its result is newer than the request. */
    public synchronized AdminReply rehearse(Collection<Tag> tags) {
        tags.stream().filter(own()::containsKey).forEach(toRehearse::add);
        start();
        return rehearsed();
    }

    public synchronized AdminReply accept(Set<Tag> tags) {
        log = log.accepting(tags);
        save();
        return rehearsed();
    }

    public synchronized AdminReply rehearsed() {
        var pending = new TreeSet<>(toRehearse);
        Stream.ofNullable(rehearsing).forEach(pending::add);
        return new AdminReply.Rehearsed(pending, ownLog().latest(), log.days());
    }

    public synchronized AdminReply preflighted() {
        return new AdminReply.Preflighted(new TreeMap<>(passedMillis));
    }

    private void start() {
        if (!isWorking && !(toRehearse.isEmpty() && toPreflight.isEmpty())) {
            isWorking = true;
            executor.execute(this::work);
        }
    }

    private void work() {
        try {
            for (var resource = next(); resource != null; resource = next()) {
                var epoch = epoch(resource);
                if (needsPreflight(resource)) {
                    rememberPreflight(resource, epoch, checks.preflight(resource));
                }
                if (rehearsing != null) { // only this thread writes it
                    rememberRehearsal(resource, epoch, checks.rehearse(resource));
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            abandon();
            throw e;
        }
    }

    /** Rehearsals come first, because an operator may be waiting. */
    private synchronized @Nullable Resource next() {
        while (!(toRehearse.isEmpty() && toPreflight.isEmpty())) {
            rehearsing = toRehearse.isEmpty() ? null : toRehearse.removeFirst();
            var tag = rehearsing == null ? toPreflight.getFirst() : rehearsing;
            toPreflight.remove(tag);
            var resource = outside.state().resources().get(tag);
            if (resource != null) {
                return resource;
            }
        }
        abandon();
        save();
        return null;
    }

    private synchronized void abandon() {
        toRehearse.clear();
        toPreflight.clear();
        rehearsing = null;
        isWorking = false;
    }

    private void save() {
        log = ownLog();
        if (!log.equals(stored)) {
            store.accept(log);
            stored = log;
        }
    }

    /** Keeps the reported problems that could not be checked this time, unless a restore has disproved them. */
    private synchronized void rememberPreflight(Resource resource, long epoch, ReadinessChecks.Answer answer) {
        var tag = resource.tag();
        var last = results.get(tag);
        var restored = wasRestored(last, epoch);
        var unchecked =
                answer.found().unchecked().stream().map(Diagnostic::what).toList();
        var problems = Stream.concat(
                        answer.found().problems().stream().limit(MOST_OF_PREFLIGHT),
                        reported(tag).stream().filter(problem -> !restored && unchecked.contains(problem.what())))
                .toList();
        var isKnown = answer.isConclusive() || restored || !problems.isEmpty();
        var isClean = answer.isConclusive() && problems.isEmpty() && unchecked.isEmpty();
        var isSettled = isClean && !log.isOpen(tag);
        if (isClean && !answer.examination().outcome().equals(Outcome.UNSUPPORTED.name())) {
            passedMillis.put(tag, schedule.clock().get().toInstant().toEpochMilli());
        } else {
            passedMillis.remove(tag);
        }
        // a preflight does not put off a rehearsal
        var due = last != null && log.isOpen(tag) ? last.dueNanos() : schedule.due(isSettled);
        results.put(tag, new Result(resource, epoch, due, isKnown ? problems : null));
        report(tag);
    }

    private synchronized void rememberRehearsal(Resource resource, long epoch, Optional<RehearsalFindings> found) {
        var tag = resource.tag();
        var now = schedule.clock().get();
        log = found.isPresent() ? log.with(tag, now, found.get()) : log.skipping(tag, now);
        var last = results.get(tag);
        var problems = last == null ? null : last.problems();
        var isSettled = !log.isOpen(tag) && problems != null && problems.isEmpty();
        results.put(tag, new Result(resource, epoch, schedule.due(isSettled), problems));
    }

    private void report(Tag tag) {
        var state = outside.state();
        var node = state.nodes().get(self);
        var last = results.get(tag);
        var problems = last == null ? null : last.problems();
        if (node != null
                && node.presence().mayAct()
                && problems != null
                && state.preflights().differsFrom(tag, self, problems)
                && !ReportLimits.summarizes(state.preflights().of(tag, self), problems)) {
            outside.propose(new Command.ReportPreflight(self, node.incarnation(), tag, problems));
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
                        .filter(error -> reported(result.tag()).stream().noneMatch(error::isAbout))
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
                        .filter(problem -> reported(result.tag()).stream().noneMatch(problem::isAbout))
                        .map(problem -> Diagnostic.warning(
                                Message.of(MessageId.REHEARSAL_WORSE, result.tag(), Message.dynamic(problem.what())),
                                problem.reason(),
                                advice(result.tag(), problem))))
                .toList();
        return all.size() <= MOST_OF_REHEARSALS
                ? all
                : Stream.concat(
                                all.stream().limit(MOST_OF_REHEARSALS),
                                Stream.of(Diagnostic.warning(
                                        Message.of(MessageId.MORE_REHEARSAL_PROBLEMS),
                                        Message.EMPTY,
                                        Message.literal("ark doctor --deep --last"))))
                        .toList();
    }

    private List<Diagnostic> reported(Tag tag) {
        return outside.state().preflights().of(tag, self);
    }

    private long epoch(Resource resource) {
        var state = outside.state();
        return state.statusOf(resource.tag(), self).state().inService()
                ? state.placementOf(resource.tag()).epoch()
                : 0;
    }

    private SortedMap<Tag, Resource> own() {
        var own = new TreeMap<>(outside.state().resources());
        own.values().removeIf(resource -> !resource.priorities().containsKey(self));
        return own;
    }

    private RehearsalLog ownLog() {
        return log.retaining(own().keySet());
    }
}

package io.genericark.node.checks;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Examination;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.health.FileProblems;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.ReportLimits;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Has the kits check whether a restore on this node would work, and reports the problems to the cluster long before a failover. A resource
 * with a problem is checked again soon, and at once when it was restored here. Thread-safe; only the preflights block.
 */
public final class PreflightMonitor implements PeriodicCheck<Tag> {
    /** A standby repeats a preflight this often if it asks only this machine. */
    static final Duration LOCAL = Duration.ofMinutes(3);

    /** The most problems that are kept of one preflight: one missing route may cut off hundreds of subnets, and the state keeps these texts. */
    private static final int MOST_PROBLEMS = 10;

    private final NodeId self;
    private final CheckPort outside;
    private final ReadinessChecks checks;
    private final Duration interval;
    private final InstantSource clock;
    private final CheckScheduler scheduler;
    private final CheckScheduler.Turns<Tag> turns;

    private final Map<Tag, Result> results = new HashMap<>();
    private final SortedMap<Tag, Long> passedMillis = new TreeMap<>();
    private final Set<Tag> early = new TreeSet<>();
    private final Set<Tag> placedHere = new TreeSet<>();
    private List<Diagnostic> differences = List.of();

    /**
     * The last preflight of a resource.
     *
     * @param problems null while it has told nothing
     */
    private record Result(
            Basis basis, long atNanos, @Nullable List<Diagnostic> problems) {}

    /** @param interval between preflights; zero for none */
    PreflightMonitor(ReadinessChecks checks, Duration interval, InstantSource clock, CheckScheduler scheduler) {
        this.checks = checks;
        this.interval = interval;
        this.clock = clock;
        this.scheduler = scheduler;
        self = checks.self();
        outside = checks.outside();
        turns = scheduler.add(this);
    }

    @Override
    public synchronized void settle() {
        var own = checks.own();
        results.keySet().retainAll(own.keySet());
        passedMillis.keySet().retainAll(own.keySet());
        early.retainAll(own.keySet());
        results.keySet().forEach(this::report);
        checkWhatHasLeft(own);
        checkWhatDiffers(own.keySet());
    }

    /** Has the next tick begin the preflight of this resource, unless preflights are turned off. */
    synchronized void checkSoon(Tag tag) {
        if (interval.isPositive()) {
            early.add(tag);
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
                checkSoon(tag);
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
                .forEach(this::checkSoon);
        differences = now;
    }

    @Override
    public Collection<Tag> subjects() {
        return checks.own().values().stream()
                .filter(this::isNeeded)
                .map(Resource::tag)
                .toList();
    }

    private boolean isNeeded(Resource resource) {
        return !reported(resource.tag()).isEmpty()
                || (interval.isPositive() && StandbyPreflights.isRegular(outside.state(), resource, outside.kits()));
    }

    @Override
    public synchronized boolean isOutdated(Tag tag) {
        var last = results.get(tag);
        var resource = outside.state().resources().get(tag);
        if (last == null || resource == null) {
            return true;
        }
        var now = Basis.of(outside.state(), resource, self);
        return early.contains(tag)
                || now.isRedefinedSince(last.basis())
                || (!reported(tag).isEmpty() && now.isRestoredSince(last.basis()))
                || (scheduler.nanoTime() - last.atNanos() >= LOCAL.toNanos()
                        && !placedHere.contains(tag)
                        && StandbyPreflights.isLocal(resource, outside.kits()));
    }

    @Override
    public Duration run(Tag tag) throws InterruptedException {
        var resource = outside.state().resources().get(tag);
        if (resource == null || !isNeeded(resource)) {
            return Duration.ZERO;
        }
        synchronized (this) {
            early.remove(tag);
        }
        var basis = Basis.of(outside.state(), resource, self);
        return remember(basis, checks.preflight(resource));
    }

    /** Runs the regular preflight of a resource now, if it has one. */
    void renew(Tag tag) throws InterruptedException {
        turns.ran(tag, run(tag));
    }

    /** Runs the preflights of these resources now, each within its timeout. */
    public List<Examination> preflight(Predicate<Resource> which) throws InterruptedException {
        var all = new ArrayList<Examination>();
        for (var resource : checks.own().values().stream().filter(which).toList()) {
            var basis = Basis.of(outside.state(), resource, self);
            var answer = checks.requestedPreflight(resource);
            turns.ran(resource.tag(), remember(basis, answer));
            all.add(answer.examination());
        }
        all.removeIf(each -> each.outcome().equals(Outcome.UNSUPPORTED.name()));
        return all;
    }

    public List<KitInfo> kits() {
        return outside.kits();
    }

    public boolean usesAws(Resource resource) {
        return StandbyPreflights.usesAws(resource, outside.kits());
    }

    public synchronized AdminReply preflighted() {
        return new AdminReply.Preflighted(new TreeMap<>(passedMillis));
    }

    /** Keeps the reported problems that could not be checked this time, unless a restore has disproved them. Returns the pause. */
    private synchronized Duration remember(Basis basis, ReadinessChecks.Answer answer) {
        var tag = basis.resource().tag();
        var last = results.get(tag);
        var restored = last != null && basis.isRestoredSince(last.basis());
        var unchecked =
                answer.found().unchecked().stream().map(Diagnostic::what).toList();
        var problems = Stream.concat(
                        answer.found().problems().stream().limit(MOST_PROBLEMS),
                        reported(tag).stream().filter(problem -> !restored && unchecked.contains(problem.what())))
                .toList();
        var isKnown = answer.isConclusive() || restored || !problems.isEmpty();
        var isClean = answer.isConclusive() && problems.isEmpty() && unchecked.isEmpty();
        if (isClean && !answer.examination().outcome().equals(Outcome.UNSUPPORTED.name())) {
            passedMillis.put(tag, clock.millis());
        } else {
            passedMillis.remove(tag);
        }
        results.put(tag, new Result(basis, scheduler.nanoTime(), isKnown ? problems : null));
        report(tag);
        return isClean && interval.isPositive() ? interval : CheckScheduler.again(interval);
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

    private List<Diagnostic> reported(Tag tag) {
        return outside.state().preflights().of(tag, self);
    }
}

package io.genericark.release;

import io.genericark.process.Boottime;
import io.genericark.process.ProcessMarker;
import io.genericark.release.ReleaseFiles.Found;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Takes everything that a node holds out of service without its kits. Kills processes first, so that nothing restarts and nothing keeps a
 * file system busy; then runs the release steps to their end; then kills processes once more. Repeatable; blocks until it is done.
 * Thread-safe: concurrent releases share running steps.
 */
public final class Release {
    /** Every process that a node's resources consist of carries this variable. */
    public static final String GUARD = "ARK_GUARD";

    /** The variable that holds the resource's tag in the environment of its processes. */
    public static final String TAG = "ARK_TAG";

    /** Set for a step that runs while the node keeps its lease. No other node starts before it ends, so it has time to save data. */
    private static final Map<String, String> LEASE_HELD = Map.of("ARK_LEASE_HELD", "true");

    /** A process that carries one of these counts as part of what is released. */
    static final List<String> MARKS = List.of(GUARD, TAG, "ARK_RUN");

    private static final long KILL_RESERVE_MILLIS = 500;

    /** The time for the last search for processes. On a busy machine it takes a while to identify each; this delays only the answer. */
    private static final Duration LAST_CHECK = Duration.ofSeconds(2);

    private final HeldFiles files;
    private final StepRuns runs;
    private final ProcessKiller killer = new ProcessKiller();

    /** @param log gets what release steps print; it must not block */
    public Release(HeldFiles files, Consumer<String> log) {
        this.files = files;
        this.runs = new StepRuns(log);
    }

    /**
     * The result of a release.
     *
     * @param left what is still there; empty when all is released
     * @param took how long the steps of each resource took, and the end of all processes
     */
    public record Result(List<FailedRelease> left, List<Took> took) {
        public Result {
            left = List.copyOf(left);
            took = List.copyOf(took);
        }

        /** A release that failed; what is left is unknown. */
        public static Result failed(Throwable why) {
            return new Result(
                    List.of(new FailedRelease(FailedRelease.OF_THE_NODE, "the release failed: " + why)), List.of());
        }
    }

    /**
     * How long one resource's steps took, or killing the processes, if the tag is empty.
     *
     * @param millis from the beginning of this release to their end
     */
    public record Took(String tag, long millis, long allowedMillis) {}

    /** Releases all processes that carry the mark, and all resources that have steps. */
    public Result all(Optional<ProcessMarker> mark, long fenceMillis) {
        return release(mark.map(Set::of).orElse(Set.of()), _ -> true, _ -> true, Map.of(), fenceMillis);
    }

    /** Releases one resource whose remove has not stopped it. A {@link DefaultStep} would only repeat that remove, so it is kept for later. */
    public Result one(Optional<ProcessMarker> mark, String tag, long fenceMillis) {
        Set<ProcessMarker> marks =
                mark.map(node -> Set.of(node, new ProcessMarker(TAG, tag))).orElse(Set.of());
        return release(marks, tag::equals, steps -> !steps.isDefault(), LEASE_HELD, fenceMillis);
    }

    /** Discards the steps of a resource that is not running. Returns what failed. */
    public List<FailedRelease> forget(String tag) {
        try {
            files.forget(tag);
            return List.of();
        } catch (IOException | RuntimeException e) {
            return List.of(new FailedRelease(tag, "its release steps cannot be forgotten: " + e));
        }
    }

    /** The resources that have steps now. */
    public Set<String> resources() {
        return files.steps(Duration.ofSeconds(1)).steps().keySet();
    }

    /** The resources whose steps are running. */
    public List<FailedRelease> underWay() {
        return runs.underWay();
    }

    /**
     * From now on, each step is {@link #unfinished} until it succeeds.
     *
     * @param atNanos the earliest instant at which other nodes may have seen the lease end
     */
    public void leaseEnded(long atNanos) {
        runs.leaseEnded(atNanos);
    }

    /** The steps that have not succeeded since {@link #leaseEnded}, by resource. Does not wait for the disk. */
    public Map<String, ReleaseSteps> unfinished() {
        SortedMap<String, ReleaseSteps> steps = files.held().steps();
        steps.keySet().removeIf(runs::hasSucceeded);
        return steps;
    }

    /** How long a release may take now, as declared by the resources. */
    public long allowedMillis(long fenceMillis) {
        return files.held().steps().values().stream()
                .mapToLong(steps -> steps.allowedMillis(fenceMillis))
                .reduce(fenceMillis, Math::max);
    }

    private Result release(
            Set<ProcessMarker> marks,
            Predicate<String> whose,
            Predicate<ReleaseSteps> which,
            Map<String, String> variables,
            long fenceMillis) {
        long began = Boottime.nanos();
        Duration killWithin = Duration.ofMillis(Math.min(fenceMillis, KILL_RESERVE_MILLIS) / 2);
        CompletableFuture<ProcessKiller.Killed> killed = killer.begin(marks, killWithin);
        Found found = files.steps(killWithin);
        found.steps().values().removeIf(which.negate());
        var _ = ProcessKiller.await(killed, killWithin.minusNanos(Boottime.nanos() - began));
        List<FailedRelease> left = new ArrayList<>();
        found.unreadable().forEach((tag, why) -> {
            if (tag.isEmpty() || whose.test(tag)) {
                left.add(new FailedRelease(tag, why));
            }
        });
        List<Took> took = new ArrayList<>();
        SortedMap<String, ReleaseSteps> done = run(found, whose, variables, fenceMillis, began, left, took);
        ProcessKiller.Killed last = killer.end(marks, LAST_CHECK);
        left.addAll(last.left());
        if (last.left().isEmpty()) {
            forget(done);
            ofProcesses(killed.isDone() ? killed.join() : last, last, began, fenceMillis)
                    .ifPresent(took::add);
        }
        return new Result(left, took);
    }

    /** How long it took to end the processes; empty when there were none. */
    private static Optional<Took> ofProcesses(
            ProcessKiller.Killed first, ProcessKiller.Killed last, long began, long fenceMillis) {
        if (first.ended() + last.ended() == 0) {
            return Optional.empty();
        }
        long end = first.left().isEmpty() && last.ended() == 0 ? first.atNanos() : last.atNanos();
        return Optional.of(new Took(FailedRelease.OF_THE_NODE, (end - began) / 1_000_000, fenceMillis));
    }

    private SortedMap<String, ReleaseSteps> run(
            Found found,
            Predicate<String> whose,
            Map<String, String> variables,
            long fenceMillis,
            long began,
            List<FailedRelease> left,
            List<Took> took) {
        List<StepRuns.Run> started = found.steps().entrySet().stream()
                .filter(each -> whose.test(each.getKey()))
                .map(each -> runs.start(
                        each.getKey(),
                        each.getValue(),
                        variables,
                        each.getValue().allowedMillis(fenceMillis)))
                .toList();
        SortedMap<String, ReleaseSteps> done = new TreeMap<>();
        for (StepRuns.Run run : runs.await(started, variables)) {
            StepRuns.End end = run.end().join();
            took.add(new Took(run.tag(), (end.atNanos() - began) / 1_000_000, run.allowedMillis()));
            end.failures().forEach(why -> left.add(new FailedRelease(run.tag(), why)));
            if (end.failures().isEmpty()) {
                done.put(run.tag(), run.steps());
            }
        }
        return done;
    }

    private void forget(SortedMap<String, ReleaseSteps> done) {
        try {
            files.forget(done);
        } catch (IOException ignored) {
            // A step that is kept by mistake runs again the next time, which is harmless.
        }
    }
}

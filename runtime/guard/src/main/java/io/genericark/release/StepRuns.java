package io.genericark.release;

import io.genericark.process.Boottime;
import io.genericark.process.Threads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs release steps: those of one resource one after the other, those of different resources in parallel. A started run always finishes,
 * and a resource never has two at a time. Thread-safe; starting does not block.
 */
final class StepRuns {
    private static final long REPEAT_AFTER_MILLIS = 1_000;

    private final Map<String, Run> last = new HashMap<>();
    private final Set<String> succeeded = ConcurrentHashMap.newKeySet();
    private final ReleaseHost host = new ReleaseHost();
    private final Consumer<String> log;

    StepRuns(Consumer<String> log) {
        this.log = log;
    }

    /**
     * One run of a resource's steps.
     *
     * @param end what failed, and when it ended by {@link Boottime}
     */
    record Run(String tag, ReleaseSteps steps, long allowedMillis, CompletableFuture<End> end) {
        boolean hasFailed() {
            return end.isDone() && !end.join().failures.isEmpty();
        }
    }

    record End(List<String> failures, long atNanos) {}

    /** Starts the steps of a resource, or returns the current run of the same steps. */
    synchronized Run start(String tag, ReleaseSteps steps, Map<String, String> variables, long allowedMillis) {
        Run before = last.get(tag);
        if (before != null && !before.end.isDone() && before.steps.equals(steps)) {
            return before;
        }
        Run run = new Run(tag, steps, allowedMillis, new CompletableFuture<>());
        last.put(tag, run);
        Threads.start("release " + tag, () -> perform(run, variables, before));
        return run;
    }

    /**
     * Waits for these runs, and returns the latest of each resource. Those that fail are repeated meanwhile: a step may fail only because
     * another is not done yet, and must not miss its time for a third that is slow.
     */
    List<Run> await(List<Run> first, Map<String, String> variables) {
        var all = CompletableFuture.allOf(first.stream().map(Run::end).toArray(CompletableFuture[]::new))
                .thenApply(_ -> true);
        List<Run> latest = first;
        while (!all.copy()
                .completeOnTimeout(false, REPEAT_AFTER_MILLIS, TimeUnit.MILLISECONDS)
                .join()) {
            latest = latest.stream()
                    .map(run -> run.hasFailed() ? start(run.tag, run.steps, variables, run.allowedMillis) : run)
                    .toList();
        }
        return latest;
    }

    private void perform(Run run, Map<String, String> variables, @Nullable Run before) {
        if (before != null) {
            before.end.join();
        }
        List<String> failures;
        try {
            failures = run.steps.commands().reversed().stream()
                    .flatMap(command -> StepProcess.run(
                            command,
                            variables,
                            run.allowedMillis,
                            host,
                            line -> log.accept("release step of " + run.tag + ": " + line))
                            .stream())
                    .toList();
        } catch (RuntimeException | Error e) {
            failures = List.of(e.toString());
        }
        if (failures.isEmpty()) {
            succeeded.add(run.tag);
        }
        run.end.complete(new End(failures, Boottime.nanos()));
    }

    /** Whether a run of this resource has succeeded since {@link #leaseEnded}. */
    boolean hasSucceeded(String tag) {
        return succeeded.contains(tag);
    }

    void leaseEnded(long atNanos) {
        succeeded.clear();
        host.leaseEnded(atNanos);
    }

    /** The resources whose steps are still running, with their commands. */
    synchronized List<FailedRelease> underWay() {
        return last.values().stream()
                .filter(run -> !run.end.isDone())
                .map(run -> new FailedRelease(run.tag, "its release is still running: " + run.steps.commands()))
                .toList();
    }
}

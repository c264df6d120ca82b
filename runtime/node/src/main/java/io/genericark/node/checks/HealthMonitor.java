package io.genericark.node.checks;

import io.genericark.api.NodeCheck;
import io.genericark.config.ArkConfig;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.command.Command;
import io.genericark.core.health.HealthFilter;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.NodeRole;
import io.genericark.node.execution.KitDiagnostics;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs the health checks of this machine, and reports what the {@link HealthFilter} makes of their results. Each check runs on a thread of its
 * own, so one that hangs delays no other. While the {@link MoveGate} waits for them, they run every second. For one thread; never blocks.
 */
final class HealthMonitor {
    static final Duration TICK = Duration.ofSeconds(1);

    /** A check that has had no result for this long is a problem. One that timed out pauses as long: it may have cost a kit-host. */
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private static final int MOST_RUNS_AT_ONCE = 2;

    private final NodeId self;
    private final ArkConfig.Health settings;
    private final Supplier<Map<String, HealthCheck>> checks;
    private final MoveGate gate;
    private final CheckPort outside;
    private final Executor threads;
    private final LongSupplier nanoTime;
    private final InstantSource clock;
    private final HealthFilter filter;
    private final SortedMap<String, Progress> progress = new TreeMap<>();
    private volatile Runnable tickSoon = () -> {};

    private record Run(Future<NodeCheck.Verdict> result, long startedNanos) {}

    private static final class Progress {
        /** Oldest first. Results count in that order, whichever comes first. */
        private final Queue<Run> running = new ArrayDeque<>();

        private long startedNanos;
        private long dueNanos;
        private boolean hasTimedOut;
        private Streak streak = Streak.NONE;

        /** Why the check has no result; empty when it has one. */
        private String silence = "";

        /** What the check itself advises about that; mostly empty. */
        private String advice = "";

        private long silentSinceNanos;

        Progress(long nowNanos) {
            startedNanos = nowNanos;
            dueNanos = nowNanos;
        }
    }

    HealthMonitor(
            NodeId self,
            ArkConfig.Health settings,
            Supplier<Map<String, HealthCheck>> checks,
            MoveGate gate,
            CheckPort outside,
            Executor threads,
            LongSupplier nanoTime,
            InstantSource clock) {
        this.self = self;
        this.settings = settings;
        this.checks = checks;
        this.gate = gate;
        this.outside = outside;
        this.threads = threads;
        this.nanoTime = nanoTime;
        this.clock = clock;
        filter = new HealthFilter(settings.hold().toNanos(), Safeguard.ALL);
    }

    /** Sets how to get a tick before the next regular one: when a run has ended, and while a move waits. */
    void askForTicks(Runnable soon) {
        tickSoon = soon;
        gate.whenHolding(soon);
    }

    /** Runs the due checks and updates the verdict. It must be called even without any check, to end an earlier verdict. */
    void tick() {
        var state = outside.state();
        var own = state.nodes().get(self);
        if (own == null || own.role() != NodeRole.VOTER) {
            return;
        }
        var now = nanoTime.getAsLong();
        Map<String, HealthCheck> present = settings.interval().isZero() ? Map.of() : checks.get();
        progress.keySet().retainAll(present.keySet());
        filter.checks(present.keySet());
        var streaks = new TreeMap<String, Streak>();
        for (var name : present.keySet()) {
            var its = progress.computeIfAbsent(name, _ -> new Progress(now));
            observe(name, its, now);
            streaks.put(name, its.streak);
        }
        var demand = gate.update(state, streaks, now);
        progress.forEach((name, its) -> {
            var check = Objects.requireNonNull(present.get(name));
            if (isDue(check, its, demand, now)) {
                start(check, its, now);
            }
        });
        if (demand.isWaiting()) {
            tickSoon.run();
        }

        outside.report("health", problems(now));
        if (own.presence().mayAct()) {
            filter.sickElsewhere(state.nodes().values().stream()
                    .filter(node -> !node.id().equals(self)
                            && node.presence().mayAct()
                            && node.health().sick())
                    .map(node -> node.health().verdict().check())
                    .collect(Collectors.toSet()));
            filter.change(own.health(), now)
                    .ifPresent(verdict -> outside.propose(new Command.ReportHealth(
                            self, own.incarnation(), own.health().version(), verdict)));
        }
    }

    private static boolean isDue(HealthCheck check, Progress its, MoveGate.Demand demand, long now) {
        var isAskedFor = !its.hasTimedOut && demand.needsRunAfter(its.startedNanos);
        if (!its.running.isEmpty()) {
            // Runs that overlap see the same seconds, so they must not be the two that make a node sick.
            return isAskedFor
                    && check.mayOverlap()
                    && its.streak.isSickSince(now)
                    && its.running.size() < MOST_RUNS_AT_ONCE;
        }
        if (!demand.isWaiting() || its.hasTimedOut) {
            return now - its.dueNanos >= 0;
        }
        return isAskedFor || now - its.streak.passedAt().orElse(its.startedNanos) >= TICK.toNanos();
    }

    private void observe(String name, Progress its, long now) {
        while (!its.running.isEmpty() && its.running.element().result().isDone()) {
            collect(name, its.running.remove(), its, now);
        }
        var oldest = its.running.peek();
        if (oldest != null && now - oldest.startedNanos() >= SILENCE.toNanos()) {
            silent(name, its, oldest, "it does not end", "", oldest.startedNanos());
        }
    }

    private void start(HealthCheck check, Progress its, long now) {
        var task = new FutureTask<>(check::run);
        its.running.add(new Run(task, now));
        its.startedNanos = now;
        its.dueNanos = now + settings.interval().toNanos();
        its.hasTimedOut = false;
        threads.execute(() -> {
            task.run();
            tickSoon.run();
        });
    }

    private void collect(String name, Run run, Progress its, long now) {
        var done = run.result();
        if (done.state() == Future.State.SUCCESS) {
            var verdict = verdict(name, done.resultNow());
            filter.found(name, verdict);
            var outcome = verdict.grade().isFit() ? Streak.Outcome.PASSED : Streak.Outcome.SICK;
            its.streak = its.streak.after(outcome, "", run.startedNanos(), now);
            its.silence = "";
            return;
        }
        var failure = done.exceptionNow();
        var advice = failure instanceof NoVerdictException known ? known.next() : "";
        silent(name, its, run, Objects.requireNonNullElseGet(failure.getMessage(), failure::toString), advice, now);
        if (failure instanceof InterruptedIOException) {
            its.hasTimedOut = true;
            its.dueNanos = now + Math.max(SILENCE.toNanos(), settings.interval().toNanos());
        }
    }

    /** Keeps the first reason for each advice, so that changing words do not fill the log. */
    private void silent(String name, Progress its, Run run, String why, String advice, long sinceNanos) {
        filter.foundNothing(name);
        if (its.silence.isEmpty()) {
            its.silentSinceNanos = sinceNanos;
        }
        if (its.silence.isEmpty() || !advice.equals(its.advice)) {
            its.silence = why.isEmpty() ? "it gives no reason" : KitDiagnostics.cut(why);
            its.advice = advice;
        }
        its.streak = its.streak.after(Streak.Outcome.UNKNOWN, its.silence, run.startedNanos(), sinceNanos);
    }

    private HealthVerdict verdict(String name, NodeCheck.Verdict found) {
        var reason = KitDiagnostics.cut(found.reason());
        return switch (found.state()) {
            case HEALTHY -> HealthVerdict.HEALTHY;
            case SICK -> HealthVerdict.sick(name, reason);
            case LEAVE -> {
                var by = found.by().orElseThrow().truncatedTo(ChronoUnit.SECONDS);
                var leave = by.minus(settings.leadTime());
                var event = reason + " at " + by;
                yield leave.isAfter(clock.instant())
                        ? new HealthVerdict(
                                HealthVerdict.Grade.ANNOUNCED,
                                name,
                                event,
                                TimeUnit.SECONDS.toMillis(leave.getEpochSecond()))
                        : HealthVerdict.sick(name, event);
            }
        };
    }

    private List<Diagnostic> problems(long now) {
        return progress.entrySet().stream()
                .filter(each -> !each.getValue().silence.isEmpty()
                        && now - each.getValue().silentSinceNanos >= SILENCE.toNanos())
                .map(each -> Diagnostic.warning(
                        Message.of(MessageId.HEALTH_CHECK_WITHOUT_RESULT, each.getKey()),
                        Message.unstructured(each.getValue().silence),
                        each.getValue().advice.isEmpty()
                                ? Message.of(
                                        "ark why {}; if the node is well, fix the check on {}, or remove it",
                                        self,
                                        self)
                                : Message.of("on {}: {}", self, Message.unstructured(each.getValue().advice))))
                .toList();
    }
}

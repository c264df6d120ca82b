package io.genericark.guard;

import io.genericark.guard.ReleaseReport.Cause;
import io.genericark.process.Threads;
import io.genericark.release.FailedRelease;
import io.genericark.release.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the guard's releases, one after the other on threads of their own, so that a slow release never keeps the guard from its deadlines.
 * For the guard's loop only; nothing blocks.
 *
 * <p>A request that arrives during a release gets its own release afterwards, since something may have been started in between. A release
 * that left something is repeated until nothing is left, even without a request: the node may be stopped.
 */
final class Releases {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long SHORTEST_PAUSE_NANOS = 20_000_000;
    private static final long LONGEST_PAUSE_NANOS = 10_000_000_000L;

    private final Release release;
    private final LongSupplier boottimeNanos;
    private final Consumer<Answer> answers;
    private final Consumer<ReleaseReport> log;
    private final Runnable ended;
    private final List<Wanted> waiting = new ArrayList<>();
    private @Nullable UnderWay underWay;
    private @Nullable UnderWay toldOf;
    private @Nullable Unfinished unfinished;
    private long lastDone;

    /**
     * Why a release is wanted.
     *
     * @param number of the order; 0 when the guard acts by itself
     * @param sinceNanos since when nothing may act any more
     */
    private record Wanted(Cause cause, long number, long beganNanos, long sinceNanos) {
        /** Returns a repetition of this release, for which no answer is pending. */
        Wanted again() {
            return new Wanted(cause, 0, beganNanos, sinceNanos);
        }
    }

    /**
     * A running release.
     *
     * @param heldSinceNanos since when nothing should have acted, from this release or an earlier one that left
     *     something
     * @param dueNanos when other nodes may act
     */
    private record UnderWay(
            List<Wanted> wanted,
            long beganNanos,
            long heldSinceNanos,
            long dueNanos,
            HeldResources held,
            CompletableFuture<Release.Result> result) {
        boolean isOverdue(long now) {
            return now > dueNanos && !result.isDone();
        }
    }

    /** A release that left something, and when to retry it: the longer it takes, the longer the pauses. */
    private record Unfinished(Wanted first, long heldSinceNanos, long dueNanos, long againNanos) {}

    /** @param ended is called on another thread when there is a result to poll */
    Releases(
            Release release,
            LongSupplier boottimeNanos,
            Consumer<Answer> answers,
            Consumer<ReleaseReport> log,
            Runnable ended) {
        this.release = release;
        this.boottimeNanos = boottimeNanos;
        this.answers = answers;
        this.log = log;
        this.ended = ended;
    }

    /**
     * The node requests a release. If this number is done, only the answer is repeated: something may have been started
     * since.
     */
    void asked(long number, HeldResources held) {
        if (isDone(number)) {
            answers.accept(new Answer.ReleaseDone(number, new ReleaseOutcome.Done(), 0));
        } else if (underWay != null && isWanted(underWay.wanted, number)) {
            if (underWay.isOverdue(now())) {
                stillRunning(underWay).forEach(this::answer);
            }
        } else if (!isWanted(waiting, number)) {
            begin(Cause.ASKED, number, now(), held);
        }
    }

    boolean isDone(long number) {
        return number <= lastDone;
    }

    private static boolean isWanted(List<Wanted> wanted, long number) {
        return wanted.stream().anyMatch(each -> each.number == number);
    }

    /** Starts a release, or queues it behind the running one. */
    void begin(Cause cause, long number, long sinceNanos, HeldResources held) {
        answers.accept(new Answer.LettingGo(cause));
        waiting.add(new Wanted(cause, number, now(), sinceNanos));
        next(held);
    }

    /**
     * Checks progress, and retries what was left. Returns what has ended or become overdue since, except for retries.
     */
    List<ReleaseReport> poll(HeldResources held) {
        List<ReleaseReport> news = news();
        Unfinished left = unfinished;
        if (underWay == null && waiting.isEmpty() && left != null && now() >= left.againNanos) {
            start(List.of(left.first), held);
        }
        next(held);
        return news;
    }

    private List<ReleaseReport> news() {
        UnderWay last = underWay;
        if (last == null) {
            return List.of();
        }
        if (last.result.isDone()) {
            underWay = null;
            return end(last);
        }
        if (last.isOverdue(now()) && !last.equals(toldOf)) {
            toldOf = last;
            List<ReleaseReport> overdue = isAgain(last) ? List.of() : stillRunning(last);
            overdue.forEach(log.andThen(this::answer));
            return overdue;
        }
        return List.of();
    }

    private void next(HeldResources held) {
        if (underWay == null && !waiting.isEmpty()) {
            start(List.copyOf(waiting), held);
            waiting.clear();
        }
    }

    private void start(List<Wanted> wanted, HeldResources held) {
        long since = unfinished != null ? unfinished.heldSinceNanos : wanted.getFirst().sinceNanos;
        long due = since + release.allowedMillis(held.fenceMillis()) * NANOS_PER_MILLI;
        var result = new CompletableFuture<Release.Result>();
        underWay = new UnderWay(wanted, now(), since, due, held, result);
        Threads.start("release", () -> {
            try {
                result.complete(release.all(held.mark(), held.fenceMillis()));
            } catch (RuntimeException | Error e) {
                result.complete(Release.Result.failed(e));
            }
            ended.run();
        });
    }

    private boolean isAgain(UnderWay which) {
        return unfinished != null && unfinished.first.equals(which.wanted.getFirst());
    }

    private List<ReleaseReport> end(UnderWay last) {
        Release.Result result = last.result.join();
        ReleaseOutcome outcome = ReleaseOutcome.of(result.left());
        boolean again = isAgain(last);
        if (outcome instanceof ReleaseOutcome.Done) {
            unfinished = null;
            last.wanted.forEach(each -> lastDone = Math.max(lastDone, each.number));

            Lateness.of(last.held.awaited(result.took()), (last.beganNanos - last.heldSinceNanos) / NANOS_PER_MILLI)
                    .forEach(answers);
        } else {
            Wanted first = last.wanted.getFirst().again();
            long pause = Math.clamp((now() - first.beganNanos) / 4, SHORTEST_PAUSE_NANOS, LONGEST_PAUSE_NANOS);
            unfinished = new Unfinished(first, last.heldSinceNanos, last.dueNanos, now() + pause);
        }
        if (!again) {
            List<ReleaseReport> reports = reports(last, outcome);
            reports.forEach(log.andThen(this::answer));
            return reports;
        }
        if (outcome instanceof ReleaseOutcome.Done) {
            reports(last, outcome).forEach(log);
        }
        return List.of();
    }

    /** Reports of a release that is still running: what it will leave is not known yet. */
    private List<ReleaseReport> stillRunning(UnderWay which) {
        List<FailedRelease> left = new ArrayList<>(release.underWay());
        left.add(new FailedRelease(FailedRelease.OF_THE_NODE, "the release goes on"));
        return reports(which, new ReleaseOutcome.Left(left));
    }

    private List<ReleaseReport> reports(UnderWay which, ReleaseOutcome outcome) {
        return which.wanted.stream()
                .map(each -> new ReleaseReport(
                        each.cause, each.number, outcome, (now() - each.beganNanos) / NANOS_PER_MILLI))
                .toList();
    }

    private void answer(ReleaseReport report) {
        answers.accept(new Answer.ReleaseDone(report.number(), report.outcome(), report.tookMillis()));
    }

    boolean isUnderWay() {
        return underWay != null;
    }

    /** Whether something is still held although other nodes may already act. */
    boolean isOverdue() {
        return (underWay != null && now() > underWay.dueNanos) || (unfinished != null && now() > unfinished.dueNanos);
    }

    /** Whether no release is running or queued, and nothing was left. */
    boolean isThrough() {
        return underWay == null && waiting.isEmpty() && unfinished == null;
    }

    private long now() {
        return boottimeNanos.getAsLong();
    }
}

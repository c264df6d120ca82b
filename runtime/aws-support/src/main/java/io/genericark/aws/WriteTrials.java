package io.genericark.aws;

import io.genericark.api.KitException;
import io.genericark.aws.MoveTrial.Write;
import io.genericark.aws.calls.AwsErrors;
import io.genericark.aws.calls.DryRuns;
import io.genericark.aws.calls.Parallel;
import io.genericark.aws.calls.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * Tries the writes of a planned move. Dry runs use up the quota that the restore needs next, so they keep to its pace, and the move waits
 * until it has been refilled. The service runs meanwhile. An urgent move waits for none of that: it makes one round of dry runs in this
 * node's own region, as many as the quota can spare. Blocks. Used once.
 */
final class WriteTrials {

    /** EC2's quota for each operation, region and account: one less than its burst, and its rate. */
    private static final int BURST = 49;

    private static final int PER_SECOND = 5;

    private static final int MOST_ATTEMPTS = 3;

    private final TargetCheck check;
    private final Scheduler scheduler;
    private final String region;
    private final boolean isUrgent;
    private final List<Series> series;
    private final Map<String, KitException> denials = new ConcurrentHashMap<>();

    private record Quota(String region, String account, String operation) {}

    private record Try(Write write, int number) {}

    /** @param region this node's own */
    WriteTrials(TargetCheck check, String region, List<Write> writes) {
        this.check = check;
        this.scheduler = check.scheduler();
        this.region = region;
        Map<Quota, List<Write>> byQuota = writes.stream()
                .collect(Collectors.groupingBy(
                        write -> write.permission()
                                .map(it -> new Quota(it.region(), it.account(), it.operation()))
                                .orElse(new Quota(region, "", "")),
                        LinkedHashMap::new,
                        Collectors.toList()));
        isUrgent = check.ctx().isMoveUrgent();
        series = byQuota.entrySet().stream()
                .filter(it -> !isUrgent || it.getKey().region().equals(region))
                .map(it -> new Series(it.getKey(), it.getValue()))
                .toList();
    }

    /**
     * AWS's answers to the writes that it would refuse, by target.
     *
     * @throws KitException if this node's own region keeps failing
     */
    Map<String, KitException> denials() throws KitException {
        for (Future<Boolean> end : Parallel.each(scheduler, check.timeAllowed(), series)) {
            if (end.state() == Future.State.FAILED) {
                throw Parallel.failure(end, "the dry runs");
            }
        }
        for (Series it : series) {
            if (it.isAtHome() && !it.hasAnswer) {
                throw check.unanswered(cannotWrite());
            }
            if (!it.open.isEmpty()) {
                check.ctx().log().warn("{} writes in {} could not be tried", it.open.size(), it.quota.region());
            }
        }
        return Map.copyOf(denials);
    }

    /** Waits until the restore can make its writes as quickly as if none had been tried. */
    void awaitQuota() throws KitException {
        long missing = series.stream().mapToLong(Series::missingTokens).max().orElse(0);
        if (missing > 0 && !isUrgent) {
            long millis =
                    Math.min(missing * 1000 / PER_SECOND, check.timeAllowed().toMillis());
            check.sleep(Duration.ofMillis(millis));
        }
    }

    private String cannotWrite() {
        return "this node cannot write to " + region;
    }

    /** The dry runs that share a quota. For one thread. */
    private final class Series implements Callable<Boolean> {
        private final Quota quota;
        private final int writes;
        private final Deque<Try> open = new ArrayDeque<>();
        private int sent;
        private boolean hasAnswer;
        private boolean isProven;

        Series(Quota quota, List<Write> writes) {
            this.quota = quota;
            this.writes = writes.size();
            writes.forEach(write -> open.add(new Try(write, 1)));
        }

        boolean isAtHome() {
            return quota.region().equals(region);
        }

        long missingTokens() {
            return (long) Math.min(writes, BURST) - Math.max(0, BURST - sent);
        }

        @Override
        public Boolean call() throws KitException {
            if (isUrgent) {
                return tryNext(Math.clamp(BURST - writes, 1, Parallel.WIDTH));
            }
            boolean isAnswering = true;
            while (isAnswering && !open.isEmpty()) {
                boolean isPaced = sent >= BURST || open.getFirst().number() > 1;
                if (isPaced) {
                    check.sleep(Duration.ofSeconds(1));
                }
                isAnswering = tryNext(isPaced ? PER_SECOND : Math.min(Parallel.WIDTH, BURST - sent));
            }
            return isAnswering;
        }

        /** Tries so many writes at once; false if another region has not answered in time. */
        private boolean tryNext(int count) throws KitException {
            List<Try> batch = open.stream().limit(count).toList();
            sent += batch.size();
            List<Future<Optional<KitException>>> ends = Parallel.each(
                    scheduler,
                    check.timeAllowed(),
                    batch.stream().map(it -> dryRun(it.write())).toList());
            List<Try> failed = new ArrayList<>();
            boolean isSilent = false;
            for (Future<Optional<KitException>> end : ends) {
                Try it = open.removeFirst();
                if (end.state() == Future.State.SUCCESS) {
                    record(it.write(), end.resultNow());
                    continue;
                }
                KitException failure =
                        Parallel.failure(end, it.write().attempt().what());
                if (!TargetCheck.mayPass(failure)) {
                    throw failure;
                }
                isSilent |= !AwsErrors.isThrottled(failure);
                failed.add(it);
            }
            // Once the region has answered, later failures may come from the quota or the time that these dry runs use
            // up.
            isProven |= failed.isEmpty() || (isUrgent && hasAnswer);
            if (isAtHome() && !isProven) {
                Write write = failed.removeFirst().write();
                record(write, check.again(cannotWrite(), dryRun(write)));
                isProven = true;
            }
            failed.stream()
                    .filter(it -> it.number() < MOST_ATTEMPTS)
                    .forEach(it -> open.add(new Try(it.write(), it.number() + 1)));
            return isAtHome() || !isSilent;
        }

        private void record(Write write, Optional<KitException> denial) {
            hasAnswer = true;
            denial.ifPresent(it -> denials.put(write.target(), it));
        }

        private static Callable<Optional<KitException>> dryRun(Write write) {
            return () -> DryRuns.denial(write.attempt());
        }
    }
}

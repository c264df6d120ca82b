package io.genericark.authoring.conformance;

import io.genericark.api.Ability;
import io.genericark.authoring.conformance.Promise.Broken;
import io.genericark.authoring.conformance.Promise.NotTried;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.Signals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tests in which the service or an action fails. */
final class Failure {

    private static final Duration SHORT = Duration.ofMillis(20);
    private static final Duration TO_END = Duration.ofSeconds(8);

    private Failure() {}

    static String killed(Bench bench) throws Exception {
        bench.needs(Ability.QUICK_CHECK, "quickCheck, so a failure would go unnoticed");
        bench.inService();
        String how = Breaking.of(bench);
        FromHost.Finished seen = bench.lookUntil(outcome -> outcome == Outcome.FAILED);
        if (seen.outcome() != Outcome.FAILED) {
            throw new Broken(
                    how + ", but quickCheck returned " + Bench.said(seen),
                    "make quickCheck return 'failed' when the service is gone");
        }
        if (!bench.can(Ability.RECOVER)) {
            bench.must(KitAction.RESTORE);
            bench.mustBeHealthy("after it was killed and restored,");
            return how + "; the kit has no recover, so a failure leads straight to failover";
        }
        bench.must(KitAction.RECOVER);
        bench.mustBeHealthy("after recover");
        return how;
    }

    static String frozen(Bench bench) throws Exception {
        bench.needs(Ability.QUICK_CHECK, "quickCheck, so a failure would go unnoticed");
        bench.inService();
        List<Long> processes = toFreeze(bench);
        if (processes.isEmpty()) {
            throw new NotTried("no process carries ARK_TAG=" + bench.tag()
                    + ", so there is nothing to freeze. Next: add --pid-file FILE if it is a process");
        }
        processes.forEach(pid -> Signals.process(pid, Signals.Signal.STOP));
        try {
            return noticed(bench);
        } finally {
            processes.forEach(pid -> Signals.process(pid, Signals.Signal.CONT));
        }
    }

    /** The process that the author named and its descendants, or else those that carry the resource's mark. */
    private static List<Long> toFreeze(Bench bench) throws NotTried {
        Optional<Path> file = bench.subject().pidFile();
        if (file.isEmpty()) {
            return bench.processes();
        }
        return ProcessHandle.of(Breaking.pid(file.get())).stream()
                .flatMap(service -> Stream.concat(Stream.of(service), service.descendants()))
                .map(ProcessHandle::pid)
                .toList();
    }

    /** By deepCheck, if the kit has one. A kit without it may miss the failure; the result then says so. */
    private static String noticed(Bench bench) throws Exception {
        if (bench.can(Ability.DEEP_CHECK)) {
            FromHost.Finished deep = bench.act(KitAction.DEEP_CHECK);
            if (deep.outcome() == Outcome.HEALTHY) {
                throw new Broken(
                        "the service was frozen, but deepCheck returned HEALTHY",
                        "make deepCheck send the service a request that only a working service can answer");
            }
            return "deepCheck returned " + Bench.said(deep);
        }
        FromHost.Finished quick = bench.look();
        return quick.outcome() == Outcome.HEALTHY
                ? "not detected: quickCheck returned HEALTHY, and the kit has no deepCheck. One that sends the"
                        + " service a request would detect it"
                : "quickCheck returned " + Bench.said(quick);
    }

    /** A check judges the service as it is. It does not repeat a choice that only a restore has to make. */
    static String hindered(Bench bench) throws Exception {
        bench.needs(Ability.QUICK_CHECK, "quickCheck, so the resource is not monitored");
        List<String> command = bench.subject().hindering();
        if (command.isEmpty()) {
            throw new NotTried("no obstacle for the next restore is known. Next: add --hinder COMMAND, which changes"
                    + " something that the running service does not need, such as its configuration file");
        }
        bench.inService();
        Breaking.run(command, bench);
        FromHost.Finished seen = bench.look();
        if (seen.outcome() != Outcome.HEALTHY && seen.outcome() != Outcome.DRIFTED) {
            throw new Broken(
                    "the service works, but quickCheck returned " + Bench.said(seen),
                    "make quickCheck ask the service itself, and return a warning for what only the next restore needs");
        }
        return "quickCheck returned " + Bench.said(seen);
    }

    static String timeout(Bench bench) throws Exception {
        long began = System.nanoTime();
        FromHost.Finished cut = bench.act(KitAction.RESTORE, bench.subject().parameters(), SHORT);
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        if (bench.host().isDead() || took.compareTo(TO_END) > 0) {
            throw new Broken(
                    "restore with a timeout of " + SHORT.toMillis() + " ms took " + took.toMillis() + " ms: "
                            + Bench.said(cut),
                    "return soon after the thread is interrupted");
        }
        if (cut.outcome() == Outcome.OK) {
            throw new NotTried("restore took only " + cut.durationMillis() + " ms, too short to time out");
        }
        List<Long> left = bench.processes();
        if (!left.isEmpty()) {
            throw new Broken(
                    "a restore that timed out left these processes running: " + left,
                    "start nothing that leaves its session and clears its environment");
        }
        bench.must(KitAction.REMOVE);
        bench.mustNotBeHealthy(
                "after restore timed out and remove ran,", "make remove stop what an unfinished restore has started");
        return "timed out: " + cut.outcome();
    }
}

package io.genericark.authoring.conformance;

import io.genericark.api.Ability;
import io.genericark.authoring.conformance.ContractTest.Broken;
import io.genericark.authoring.conformance.ContractTest.NotTried;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.ServiceType;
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

    static String killed(KitFixture fixture) throws Exception {
        fixture.needs(Ability.QUICK_CHECK, "quickCheck, so a failure would go unnoticed");
        fixture.inService();
        String how = FaultInjector.of(fixture);
        FromHost.Finished seen = fixture.checkUntil(outcome -> outcome == Outcome.FAILED);
        if (seen.outcome() != Outcome.FAILED) {
            throw new Broken(
                    how + ", but quickCheck returned " + KitFixture.describe(seen),
                    fixture.type() == ServiceType.DAEMON
                            ? "add a quickCheck that sends the service a request, because other processes of it are left"
                            : "make quickCheck return 'failed' when the service is gone");
        }
        if (!fixture.can(Ability.RECOVER)) {
            var _ = fixture.act(KitAction.REMOVE); // many kits fail to stop what has crashed, and ark copes with that
            fixture.must(KitAction.RESTORE);
            fixture.mustBeHealthy("after it was killed and restored,");
            return how + "; the kit has no recover, so ark stops and starts it";
        }
        fixture.must(KitAction.RECOVER);
        fixture.mustBeHealthy("after recover");
        return how;
    }

    static String frozen(KitFixture fixture) throws Exception {
        fixture.needs(Ability.QUICK_CHECK, "quickCheck, so a failure would go unnoticed");
        fixture.needsSomethingToEnd();
        fixture.inService();
        List<Long> processes = serviceProcesses(fixture);
        processes.forEach(pid -> Signals.process(pid, Signals.Signal.STOP));
        try {
            return noticed(fixture);
        } finally {
            processes.forEach(pid -> Signals.process(pid, Signals.Signal.CONT));
        }
    }

    /** The process that the author named and its descendants, or else those that carry the resource's mark. */
    static List<Long> serviceProcesses(KitFixture fixture) throws NotTried {
        Optional<Path> file = fixture.subject().pidFile();
        List<Long> processes = file.isEmpty()
                ? fixture.ownProcesses()
                : ProcessHandle.of(FaultInjector.pid(file.get())).stream()
                        .flatMap(service -> Stream.concat(Stream.of(service), service.descendants()))
                        .map(ProcessHandle::pid)
                        .toList();
        if (processes.isEmpty()) {
            throw new NotTried("no process of the service is known. Next: add --pid-file FILE if it is a process");
        }
        return processes;
    }

    /** Tests that a frozen service is noticed. A node acts on a deepCheck that fails, and on a quickCheck that fails or gets no answer. */
    private static String noticed(KitFixture fixture) throws Exception {
        if (fixture.can(Ability.DEEP_CHECK)) {
            FromHost.Finished deep = fixture.act(KitAction.DEEP_CHECK);
            if (deep.outcome() == Outcome.FAILED) {
                return "deepCheck returned " + KitFixture.describe(deep);
            }
            if (deep.outcome() == Outcome.HEALTHY) {
                throw new Broken(
                        "the service was frozen, but deepCheck returned HEALTHY",
                        "make deepCheck send the service a request that only a working service can answer");
            }
        }
        FromHost.Finished quick = fixture.quickCheck();
        if (quick.outcome() == Outcome.FAILED || quick.outcome() == Outcome.UNANSWERED) {
            return "quickCheck returned " + KitFixture.describe(quick);
        }
        if (quick.outcome() == Outcome.HEALTHY && !fixture.can(Ability.DEEP_CHECK)) {
            throw new NotTried("not detected: "
                    + (fixture.kit().leftToArk().contains(KitAction.QUICK_CHECK)
                            ? "the kit has no quickCheck, so ark sees only that the processes exist"
                            : "quickCheck returned HEALTHY, and the kit has no deepCheck")
                    + ". A check that sends the service a request would detect it");
        }
        throw new Broken(
                "the service was frozen, but quickCheck returned " + KitFixture.describe(quick)
                        + ", which moves nothing",
                "when the service does not answer, return 'unanswered' from quickCheck, or 'failed' from deepCheck");
    }

    /** Tests that a check judges the running service as it is, and does not fail on an obstacle that only the next restore would meet. */
    static String hindered(KitFixture fixture) throws Exception {
        fixture.needs(Ability.QUICK_CHECK, "quickCheck, so the resource is not monitored");
        List<String> command = fixture.subject().hindering();
        if (command.isEmpty()) {
            throw new NotTried("no obstacle for the next restore is known. Next: add --hinder COMMAND, which changes"
                    + " something that the running service does not need, such as its configuration file");
        }
        fixture.inService();
        FaultInjector.run(command, fixture);
        FromHost.Finished seen = fixture.quickCheck();
        if (seen.outcome() != Outcome.HEALTHY && seen.outcome() != Outcome.DRIFTED) {
            throw new Broken(
                    "the service works, but quickCheck returned " + KitFixture.describe(seen),
                    "make quickCheck ask the service itself, and return a warning for what only the next restore needs");
        }
        return "quickCheck returned " + KitFixture.describe(seen);
    }

    static String timeout(KitFixture fixture) throws Exception {
        long began = System.nanoTime();
        FromHost.Finished cut = fixture.act(KitAction.RESTORE, fixture.subject().parameters(), SHORT);
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        if (fixture.host().isDead() || took.compareTo(TO_END) > 0) {
            throw new Broken(
                    "restore with a timeout of " + SHORT.toMillis() + " ms took " + took.toMillis() + " ms: "
                            + KitFixture.describe(cut),
                    "return soon after the thread is interrupted");
        }
        if (cut.outcome() == Outcome.OK) {
            throw new NotTried("restore took only " + cut.durationMillis() + " ms, too short to time out");
        }
        List<Long> left = fixture.processes();
        if (!left.isEmpty()) {
            throw new Broken(
                    "a restore that timed out left these processes running: " + left,
                    "start nothing that leaves its session and clears its environment");
        }
        fixture.must(KitAction.REMOVE);
        fixture.mustLookStopped(
                "after restore timed out and remove ran,", "make remove stop what an unfinished restore has started");
        return "timed out: " + cut.outcome();
    }
}

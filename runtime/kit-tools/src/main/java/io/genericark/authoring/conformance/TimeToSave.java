package io.genericark.authoring.conformance;

import io.genericark.authoring.conformance.ContractTest.Broken;
import io.genericark.authoring.conformance.ContractTest.NotTried;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.ProcessTable;
import io.genericark.process.linux.SignalDelay;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Tests that a stop waits for a service that is slow to end. A service under test has little to save, so its stop signal is delayed
 * instead. SIGKILL during that delay would also have hit a service that was saving.
 */
final class TimeToSave {
    /** Less than the five seconds that servers commonly grant their open requests on purpose. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(4);

    private static final long PAUSE_MILLIS = 2;

    private TimeToSave() {}

    /** What has happened to the processes that could be watched, until the delay was over. */
    private record Seen(Set<Long> watched, Set<Long> asked, Set<Long> killed) {}

    static String isGiven(KitFixture fixture) throws Exception {
        fixture.needsSomethingToEnd();
        fixture.inService();
        List<Long> processes = Failure.serviceProcesses(fixture);
        Map<Long, String> names = processes.stream().collect(Collectors.toMap(pid -> pid, TimeToSave::name));
        List<Long> savers =
                processes.stream().filter(ProcessTable::catchesSigterm).toList();
        Duration timeout = fixture.timeout(KitAction.REMOVE);

        // The remove of a daemon has only half of the timeout.
        Watch watch = new Watch(processes, timeout.multipliedBy(2).dividedBy(5));
        FutureTask<Seen> task = new FutureTask<>(watch);
        Thread thread = Thread.ofPlatform().name("delay-signals").daemon().start(task);
        FromHost.Finished removed;
        try {
            watch.hasBegun.await();
            removed = fixture.act(KitAction.REMOVE);
        } finally {
            watch.stopHasEnded.countDown();
            thread.join();
        }
        Seen seen = task.get();

        if (seen.watched().isEmpty()) {
            throw new NotTried("this user may not delay the service's signals (ptrace). Next: run the test as root");
        }
        String early = seen.killed().stream()
                .filter(seen.asked()::contains)
                .map(pid -> Objects.requireNonNull(names.get(pid)))
                .sorted()
                .collect(Collectors.joining(", "));
        if (!early.isEmpty()) {
            throw new Broken(
                    early + " was slow to end, and got SIGKILL although most of remove's " + timeout.toSeconds()
                            + " s was left. A service that is still saving would lose data",
                    advice(fixture));
        } else if (seen.killed().containsAll(seen.watched())
                || (seen.asked().isEmpty() && savers.stream().anyMatch(seen.killed()::contains))) {
            return killedAtOnce(fixture, !savers.isEmpty());
        } else if (seen.asked().isEmpty()) {
            throw new NotTried("the service has ended without a signal that could be delayed");
        } else if (removed.outcome() != Outcome.OK && fixture.type() == ServiceType.MANAGED) {
            throw new Broken(
                    "the service was slow to end, and remove returned " + KitFixture.describe(removed)
                            + ". The guard would now end it by force",
                    advice(fixture));
        }
        return "";
    }

    private static String killedAtOnce(KitFixture fixture, boolean canSave) throws Broken {
        if (fixture.kit().leftToArk().contains(KitAction.REMOVE)) {
            return "the kit's stopSignal is KILL, so the service saves nothing";
        } else if (!canSave) {
            return "remove sends SIGKILL at once; the service has no handler for SIGTERM, so that loses nothing";
        }
        throw new Broken(
                "the service has a handler for SIGTERM, but got SIGKILL at once, so it cannot save", advice(fixture));
    }

    private static String advice(KitFixture fixture) {
        return switch (fixture.type()) {
            case DAEMON ->
                "delete remove, or let it only ask the service to stop; ark waits, and sends SIGKILL in the end";
            case MANAGED, EXTERNAL -> "make remove ask the service to stop, and wait for as long as its timeout allows";
            case UNDECLARED ->
                "declare type = daemon and delete remove, or make remove send one SIGTERM and wait without a limit of its own";
        };
    }

    private static String name(long pid) {
        return ProcessTable.read(pid).map(ProcessTable.Entry::name).orElse("process") + " (" + pid + ")";
    }

    /** Delays the signals during one stop. Needs a platform thread of its own. */
    private static final class Watch implements Callable<Seen> {
        final CountDownLatch hasBegun = new CountDownLatch(1);
        final CountDownLatch stopHasEnded = new CountDownLatch(1);
        private final List<Long> processes;
        private final Duration longest;

        /** @param longest from the beginning of the stop */
        Watch(List<Long> processes, Duration longest) {
            this.processes = processes;
            this.longest = longest;
        }

        @Override
        public Seen call() throws InterruptedException {
            SignalDelay delay;
            Set<Long> watched;
            try {
                delay = new SignalDelay();
                watched = processes.stream().filter(delay::tryWatching).collect(Collectors.toSet());
            } finally {
                hasBegun.countDown();
            }
            long begin = System.nanoTime();
            long unasked = begin;
            while (!stopHasEnded.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                delay.poll();
                long now = System.nanoTime();
                unasked = delay.asked().isEmpty() ? now : unasked;
                if (now - begin >= longest.toNanos() || now - unasked >= LONGEST_DELAY.toNanos()) {
                    delay.release();
                }
            }
            delay.poll();
            delay.release();
            return new Seen(watched, delay.asked(), delay.killed());
        }
    }
}

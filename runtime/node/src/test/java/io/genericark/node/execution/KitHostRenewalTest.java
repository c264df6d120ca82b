package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.resource.Action;
import io.genericark.guard.GuardSettings;
import io.genericark.guard.LossAction;
import io.genericark.kitclient.KitHostLaunch;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.protocol.AdapterSettings;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A kit-host is replaced while something keeps the old one busy: all other resources stay monitored. And a child whose
 * start hangs does not hold up the node, nor does an inspection hold up a move. Real guard and kit-hosts.
 */
@org.junit.jupiter.api.Tag("long")
class KitHostRenewalTest {
    private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);

    @TempDir
    private Path directory;

    private final ProcessMarker mark =
            new ProcessMarker("ARK_GUARD", UUID.randomUUID().toString());
    private final List<NodeEvent> events = new CopyOnWriteArrayList<>();
    private final List<Runnable> hangingStarts = new CopyOnWriteArrayList<>();
    private volatile boolean startsHang;
    private GuardedExecutor executor;

    @BeforeEach
    void start() throws IOException {
        script("restore", "true");
        script("remove", "true");
        script("quickCheck", "true");
        executor = new GuardedExecutor(
                guard(),
                Optional.empty(),
                launch(),
                this::startChild,
                events::add,
                ready -> {},
                notice -> {},
                late -> {});
        executor.releaseAll(1, "start");
        until(() -> executor.kitHosts().state().startsWith("running, 1 kits"));
    }

    @AfterEach
    void end() {
        executor.close();
        await("the end of the release steps, which write below the directory")
                .atMost(Duration.ofMinutes(2))
                .until(() -> guards().findAny().isEmpty());
        MarkedProcesses.killAll(mark, Duration.ofMinutes(1));
    }

    @Test
    void checksGoOnWhileALongActionKeepsTheNextOneWaiting() throws Exception {
        var begun = blocking("restore");
        order(1, "slow", Action.RESTORE);
        until(() -> Files.exists(begun));
        var renewal = renewalThatWaits();

        order(2, "steady", Action.QUICK_CHECK);
        awaitFinished(2);
        assertThat(isFinished(1)).isFalse();
        assertThat(renewal).isNotDone();

        release();
        awaitFinished(1);
        renewal.get(1, TimeUnit.MINUTES);
        order(3, "steady", Action.QUICK_CHECK);
        awaitFinished(3);
    }

    @Test
    void checksGoOnWhileALongCheckKeepsTheNextOneWaiting() throws Exception {
        var begun = blocking("quickCheck");
        order(1, "slow", Action.QUICK_CHECK);
        until(() -> Files.exists(begun));
        script("quickCheck", "true");
        var renewal = renewalThatWaits();

        order(2, "steady", Action.QUICK_CHECK);
        awaitFinished(2);
        assertThat(isFinished(1)).isFalse();

        release();
        awaitFinished(1);
        renewal.get(1, TimeUnit.MINUTES);
    }

    @Test
    void theTimeOfAnActionBeginsWhenAKitHostCanRunIt() {
        startsHang = true;
        executor.releaseAll(2, "the next start hangs");
        until(() -> hangingStarts.size() == 1 && executor.isGuarded());

        executor.start(order(1, "brief", Action.QUICK_CHECK, 1));
        order(2, "steady", Action.REMOVE);
        until(() -> isFinished(1) || events.contains(new NodeEvent.ActionsWaiting(Set.of(1L, 2L))));
        assertThat(isFinished(1)).isFalse();

        hangingStarts.getFirst().run();
        awaitFinished(2);
        assertThat(result(2).outcome()).isEqualTo(ActionResult.Outcome.OK);
    }

    @Test
    void anOrderForAKitHostThatIsEndingWaitsForTheNext() throws IOException {
        var begun = blocking("restore");
        order(1, "slow", Action.RESTORE);
        until(() -> Files.exists(begun));

        synchronized (executor.kitHosts()) { // so that its death is not reported in between
            executor.replaceKitHost("a test");
            order(2, "steady", Action.REMOVE);
        }

        until(() -> events.stream().anyMatch(NodeEvent.KitHostDied.class::isInstance));
        assertThat(events)
                .filteredOn(NodeEvent.KitHostDied.class::isInstance)
                .singleElement()
                .isInstanceOfSatisfying(
                        NodeEvent.KitHostDied.class,
                        died -> assertThat(died.interrupted()).containsExactly(1L));
        awaitFinished(2);
        assertThat(result(2).outcome()).isEqualTo(ActionResult.Outcome.OK);
    }

    @Test
    void aKitHostWhoseStartHangsHoldsUpNothingAndNeverActsAfterARelease() throws Exception {
        var restored = directory.resolve("restored");
        script("restore", "touch " + restored);
        startsHang = true;
        executor.releaseAll(2, "the next start hangs");
        until(() -> hangingStarts.size() == 1 && executor.isGuarded());
        order(1, "late", Action.RESTORE);

        startsHang = false;
        executor.releaseAll(3, "the lease has ended");
        until(() -> executor.kitHosts().state().startsWith("running"));
        hangingStarts.getFirst().run(); // returns when the late process has ended

        order(2, "steady", Action.QUICK_CHECK);
        awaitFinished(2);
        assertThat(restored).doesNotExist();
        assertThat(MarkedProcesses.roots(Set.of(mark))).hasSize(1);
    }

    @Test
    void aGuardWhoseStartHangsHoldsUpNothingAndGetsTheReleaseThatItMissed() {
        startsHang = true;
        guards().forEach(ProcessHandle::destroyForcibly);
        until(() -> events.stream().anyMatch(NodeEvent.GuardDied.class::isInstance) && !hangingStarts.isEmpty());
        executor.releaseAll(2, "the guard has died");
        assertThat(executor.isGuarded()).isFalse();

        startsHang = false;
        hangingStarts.getFirst().run();
        until(() -> executor.isGuarded() && executor.kitHosts().state().startsWith("running"));
    }

    @Test
    void aKitHostThatDoesNotStartIsAProblemAndFailsARestoreLongBeforeItsTimeout() throws IOException {
        var self = new NodeId("node-a");
        jvmOptions("-XX:+NoSuchOption");
        executor.replaceKitHost("a test");
        until(() -> events.stream().anyMatch(NodeEvent.KitHostDied.class::isInstance));
        order(1, "web", Action.RESTORE);
        awaitFinished(1);
        assertThat(result(1).outcome()).isEqualTo(ActionResult.Outcome.NOT_STARTED);
        assertThat(events).filteredOn(NodeEvent.KitHostDied.class::isInstance).hasSize(1);
        assertThat(executor.kitHosts().problems(self))
                .singleElement()
                .satisfies(problem -> assertThat(problem.why()).contains("does not start", "NoSuchOption"));

        order(2, "db", Action.REMOVE);
        jvmOptions("");
        awaitFinished(2);
        assertThat(result(2).outcome()).isEqualTo(ActionResult.Outcome.OK);
        until(() -> executor.kitHosts().problems(self).isEmpty());
    }

    @Test
    void withoutAKitHostOnlyTheCheckOfAServiceWhoseProcessesHaveEndedFails() throws IOException {
        script("restore", "sleep 600 </dev/null >/dev/null 2>&1 &");
        var ids = new AtomicLong();
        for (var action : List.of(Action.RESTORE, Action.QUICK_CHECK)) {
            for (var tag : List.of("dead", "alive")) {
                order(ids.incrementAndGet(), tag, action);
                awaitFinished(ids.get());
            }
        }
        jvmOptions("-XX:+NoSuchOption");
        executor.replaceKitHost("a test");
        until(() -> !executor.kitHosts().problems(new NodeId("node-a")).isEmpty());
        Function<String, ActionResult.Outcome> check = tag -> {
            executor.start(order(ids.incrementAndGet(), tag, Action.QUICK_CHECK, 1));
            awaitFinished(ids.get());
            return result(ids.get()).outcome();
        };

        MarkedProcesses.killAll(Set.of(mark, new ProcessMarker("ARK_TAG", "dead")), Duration.ofMinutes(1));

        until(() -> {
            assertThat(check.apply("alive")).isEqualTo(ActionResult.Outcome.TIMED_OUT);
            return check.apply("dead") == ActionResult.Outcome.FAILED;
        });
    }

    @Test
    void aCheckThatWaitsForASlowDeepCheckIsNoHangAndGoesBeforeOtherInspections() throws IOException {
        var deep = slowDeepCheckOfAHealthyService();
        script("plan", "exec sleep 600");
        var plan = inspect(KitAction.PLAN);

        order(2, "web", Action.QUICK_CHECK);
        awaitWaitingInTheKitHost(2);
        assertThat(isFinished(2)).isFalse();

        release();
        awaitFinished(2);
        assertThat(deep.join().outcome()).isEqualTo(Outcome.HEALTHY);
        assertThat(result(2).outcome()).isEqualTo(ActionResult.Outcome.OK);
        assertThat(plan).isNotDone();
        assertThat(events).noneMatch(NodeEvent.KitHostDied.class::isInstance);
    }

    @Test
    void noStepOfAMoveWaitsForAnInspection() throws IOException {
        var deep = slowDeepCheckOfAHealthyService();
        order(2, "web", Action.QUICK_CHECK);
        awaitWaitingInTheKitHost(2);
        executor.kitHosts().cancel(2);
        awaitFinished(2);
        assertThat(result(2).outcome()).isEqualTo(ActionResult.Outcome.CANCELLED);
        assertThat(deep).isNotDone();

        var id = 2;
        for (var step : List.of(Action.REMOVE, Action.PROBE, Action.RESTORE, Action.QUICK_CHECK)) {
            order(++id, "web", step);
            awaitFinished(id);
            assertThat(deep.join().outcome()).as(step.word()).isEqualTo(Outcome.CANCELLED);
            deep = inspect(KitAction.DEEP_CHECK);
        }
        assertThat(events).noneMatch(NodeEvent.KitHostDied.class::isInstance);
    }

    @Test
    void aCheckStopsWaitingForAnInspectionWhenAProcessOfTheServiceExits() throws IOException {
        var deep = slowDeepCheckOfAHealthyService();
        order(2, "web", Action.QUICK_CHECK);
        awaitWaitingInTheKitHost(2);

        executor.kitHosts().suspect(new Tag("web"));

        awaitFinished(2);
        assertThat(deep.join().outcome()).isEqualTo(Outcome.CANCELLED);
    }

    private CompletableFuture<FromHost.Finished> slowDeepCheckOfAHealthyService() throws IOException {
        var begun = blocking("deepCheck");
        script("plan", "true");
        executor.kitHosts().describe("kit").join();
        order(1, "web", Action.QUICK_CHECK);
        awaitFinished(1);
        var deep = inspect(KitAction.DEEP_CHECK);
        until(() -> Files.exists(begun));
        return deep;
    }

    private CompletableFuture<FromHost.Finished> inspect(KitAction action) {
        return executor.kitHosts().inspect("web", "web", "kit", action, Map.of(), HOUR_MILLIS);
    }

    /** The core moves the deadline of an order each time that it learns of its wait. */
    private void awaitWaitingInTheKitHost(long id) {
        until(() -> Collections.frequency(events, new NodeEvent.ActionsWaiting(Set.of(id))) >= 2);
    }

    private Stream<ProcessHandle> guards() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(directory + "/guard.log"));
    }

    private void startChild(Runnable start) {
        if (startsHang) {
            hangingStarts.add(start);
        } else {
            GuardedExecutor.OWN_THREAD.execute(start);
        }
    }

    private CompletableFuture<FromHost.Ready> renewalThatWaits() {
        var renewal = executor.kitHosts().renew();
        until(() -> executor.kitHosts().state().contains("a new one takes over"));
        return renewal;
    }

    private void order(long id, String tag, Action action) {
        executor.start(order(id, tag, action, HOUR_MILLIS));
    }

    private static ActionOrder order(long id, String tag, Action action, long timeoutMillis) {
        return new ActionOrder(
                id, new Tag(tag), tag, "kit", action, Collections.emptySortedMap(), 1, 1, timeoutMillis, 500);
    }

    private void awaitFinished(long id) {
        until(() -> isFinished(id));
    }

    private boolean isFinished(long id) {
        return results(id).findAny().isPresent();
    }

    private ActionResult result(long id) {
        return results(id).findFirst().orElseThrow();
    }

    private Stream<ActionResult> results(long id) {
        return events.stream()
                .filter(NodeEvent.ActionFinished.class::isInstance)
                .map(NodeEvent.ActionFinished.class::cast)
                .filter(finished -> finished.actionId() == id)
                .map(NodeEvent.ActionFinished::result);
    }

    /** Keeps extending the lease meanwhile, as a node does. */
    private void until(BooleanSupplier condition) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> {
                    executor.leaseUntil(
                            Boottime.nanos() + TimeUnit.MILLISECONDS.toNanos(HOUR_MILLIS),
                            System.currentTimeMillis() - Boottime.nanos() / 1_000_000);
                    return condition.getAsBoolean();
                });
    }

    // ---- the kit ----------------------------------------------------------------------------------------------------

    /** Makes the action wait until it is released; returns the file that shows that it has started. */
    private Path blocking(String action) throws IOException {
        var begun = directory.resolve("begun");
        Files.createFile(directory.resolve("blocks"));
        script(action, "touch %s; while [ -e %s ]; do sleep 0.05; done".formatted(begun, directory.resolve("blocks")));
        return begun;
    }

    private void release() throws IOException {
        Files.delete(directory.resolve("blocks"));
    }

    /** Replaces the file atomically: a running action is not disturbed. */
    private void script(String action, String body) throws IOException {
        var kit = Files.createDirectories(directory.resolve("scripts/kit"));
        var file = Files.writeString(directory.resolve("new"), "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(file, kit.resolve(action), StandardCopyOption.REPLACE_EXISTING);
    }

    private GuardSettings guard() throws IOException {
        var patient = TimeUnit.MINUTES.toMillis(5);
        return new GuardSettings(
                mark.value(),
                LossAction.KILL,
                patient,
                patient,
                directory.resolve("guard.log"),
                Files.createFile(directory.resolve("sysrq")),
                directory.resolve("release"),
                patient);
    }

    private KitHostLaunch launch() throws IOException {
        var settings = new HostSettings(
                "node-a",
                List.of(),
                ScriptDirectories.only(directory.resolve("scripts")),
                PluginDirectories.only(directory.resolve("plugins")),
                directory.resolve("work"),
                directory.resolve("release"),
                directory.resolve("secrets"),
                directory.resolve("state"),
                AdapterSettings.usual(directory.resolve("work"), directory.resolve("state")),
                Duration.ofSeconds(1),
                Python.SYSTEM);
        var usual = KitHostLaunch.ofThisJvm(settings, mark);
        var options = new ArrayList<>(usual.jvmOptions());
        options.add("@" + jvmOptions(""));
        return new KitHostLaunch(usual.java(), options, usual.classPath(), settings, mark);
    }

    /** Sets the JVM options of the kit-hosts that start from now on. */
    private Path jvmOptions(String options) throws IOException {
        return Files.writeString(directory.resolve("options"), options);
    }
}

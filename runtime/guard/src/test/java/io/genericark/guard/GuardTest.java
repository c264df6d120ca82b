package io.genericark.guard;

import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.guard.ReleaseReport.Cause;
import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.NewThreads;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Signals;
import io.genericark.release.DefaultStep;
import io.genericark.release.FailedRelease;
import io.genericark.release.ReleaseFiles;
import io.genericark.release.ReleaseHost;
import io.genericark.release.ReleaseSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guard as a process, with processes that it guards. */
@Tag("ci")
class GuardTest {
    private static final long LONG_NANOS = TimeUnit.HOURS.toNanos(1);

    @TempDir
    Path directory;

    private final ProcessMarker mark = new Order.Marker(UUID.randomUUID().toString()).mark();
    private final RecordingListener news = new RecordingListener();
    private Optional<Guard> started = Optional.empty();

    @BeforeEach
    void writeSysrq() throws IOException {
        Files.createFile(directory.resolve("sysrq"));
        Files.createFile(directory.resolve("watchdog"));
    }

    @AfterEach
    void end() throws Exception {
        if (started.isPresent()) {
            ProcessHandle process = started.get().process();
            process.destroyForcibly();
            process.onExit().get();
        }
        MarkedProcesses.killAll(mark, Duration.ofSeconds(10));
    }

    @Test
    void aLeaseThatRunsOutEndsWhatCarriesTheMarkAndSaysWhy() throws Exception {
        Guard guard = start(LossAction.KILL);
        Process held = held("sleep 600 & sleep 600 & wait");
        guard.extendLease(Boottime.nanos() + 1_000_000);
        ReleaseReport report = releaseReport(guard);
        assertThat(report.cause()).isEqualTo(Cause.LEASE_RAN_OUT);
        assertThat(report.outcome()).isEqualTo(new ReleaseOutcome.Done());
        awaitNothingMarked();
        held.waitFor();
        assertThat(news.lettingGo).containsOnly(Cause.LEASE_RAN_OUT);
        assertThat(guard.process().isAlive()).isTrue();
        await().untilAsserted(() -> assertThat(directory.resolve("guard.log"))
                .content()
                .contains("release: the lease ran out", "nothing is left"));
    }

    @Test
    void aDaemonThatLeftItsSessionIsEndedToo() throws Exception {
        Guard guard = start(LossAction.KILL);
        held("setsid sleep 600 >/dev/null 2>&1 & exit 0").waitFor();
        await().until(() -> MarkedProcesses.find(mark).size() == 1);
        guard.releaseAll(1);
        assertThat(next(news.releaseDone).outcome()).isEqualTo(new ReleaseOutcome.Done());
        awaitNothingMarked();
    }

    @Test
    void anExtendedLeaseKeepsWhatIsHeldAliveAndTheNextOneThatRunsOutDoesNot() throws Exception {
        Guard guard = start(LossAction.KILL);
        Process held = held("exec sleep 600");
        long first = Boottime.nanos() + 5_000_000_000L;
        guard.extendLease(first);
        long second = first + LONG_NANOS;
        guard.extendLease(second);
        await().until(() -> guard.armedUntilNanos() == second && Boottime.nanos() > first + 100_000_000);
        assertThat(news.releaseDone).isEmpty();
        assertThat(held.isAlive()).isTrue();
        guard.extendLease(Boottime.nanos());
        assertThat(next(news.releaseDone).cause()).isEqualTo(Cause.LEASE_RAN_OUT);
        held.waitFor();
    }

    @Test
    void aClosedPipeLetsGoAndEndsTheGuard() throws Exception {
        Guard guard = start(LossAction.KILL);
        Process held = held("exec sleep 600");
        guard.extendLease(Boottime.nanos() + LONG_NANOS);
        guard.close();
        held.waitFor();
        guard.process().onExit().get();
        assertThat(directory.resolve("guard.log")).content().contains("the node process ended or closed the pipe");
    }

    @Test
    void whatIsLeftRunningOutlivesTheGuard() throws Exception {
        Guard guard = start(LossAction.KILL);
        Process held = held("exec sleep 600");
        new ReleaseFiles(directory.resolve("release")).write("vip", steps("touch", directory + "/ran"));
        guard.extendLease(Boottime.nanos() + LONG_NANOS);
        guard.leaveRunning();
        next(news.leftRunning);
        guard.close();
        guard.process().onExit().get();
        assertThat(held.isAlive()).isTrue();
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    void whatTheGuardStartsCannotKeepItFromRunning() throws Exception {
        require(new ProcessBuilder("chrt", "-f", "10", "true").start().waitFor() == 0, "no right to set priorities");
        Guard guard = start(LossAction.KILL);
        Path release = directory.resolve("release");
        var files = new ReleaseFiles(release);
        String say = "chrt -p $$ >" + directory + "/$0";
        files.write("vip", steps("sh", "-c", say, "step"));
        files.write(
                "app",
                steps(new DefaultStep(release.resolve("app.request"), true, false)
                        .command()
                        .toArray(String[]::new)));
        ReleaseHost.describe(release, "host", List.of("sh", "-c", say, "host"));

        guard.releaseAll(1);
        next(news.releaseDone);

        assertThat(directory.resolve("step")).content().contains("SCHED_RR", "priority: 9");
        assertThat(directory.resolve("host")).content().contains("SCHED_OTHER");
    }

    @Test
    void releaseStepsRunAndAFailureIsReportedByResourceWithWhatTheStepSaid() throws Exception {
        Guard guard = start(LossAction.KILL);
        Path ran = directory.resolve("ran");
        var files = new ReleaseFiles(directory.resolve("release"));
        files.write("vip", steps("sh", "-c", "echo \"$ARK_GUARD\" > " + ran));
        files.write("fs", steps("sh", "-c", "echo target is busy; exit 32"));
        files.write("none", steps("/no/such/command"));
        guard.releaseAll(1);
        assertThat(next(news.releaseDone).outcome())
                .isInstanceOfSatisfying(
                        ReleaseOutcome.Left.class,
                        left -> assertThat(left.leftovers())
                                .anySatisfy(fs -> assertThat(fs)
                                        .isEqualTo(new FailedRelease(
                                                "fs", "sh -c echo target is busy; exit 32: exit 32 target is busy")))
                                .anySatisfy(none -> assertThat(none.tag()).isEqualTo("none"))
                                .noneSatisfy(vip -> assertThat(vip.tag()).isEqualTo("vip")));
        assertThat(ran).content().isBlank();
        assertThat(directory.resolve("sysrq")).isEmptyFile();
    }

    @Test
    void aStepThatTakesLongerThanDeclaredRunsOnceAndToItsEndAndIsReported() throws Exception {
        Guard guard = start(LossAction.KILL, 100);
        Path ran = directory.resolve("ran");
        Path gate = directory.resolve("gate");
        var files = new ReleaseFiles(directory.resolve("release"));
        files.write(
                "own",
                steps(
                        "sh",
                        "-c",
                        "echo begun >> %s; until [ -e %s ]; do sleep 0.02; done; echo ended >> %s"
                                .formatted(ran, gate, ran)));
        files.write("vip", steps("sh", "-c", "echo vip >> " + directory.resolve("vip")));
        guard.releaseAll(1);
        ReleaseReport late = next(news.releaseDone);
        assertThat(late.outcome())
                .isInstanceOfSatisfying(
                        ReleaseOutcome.Left.class,
                        left -> assertThat(left.what()).contains("own: its release is still"));
        guard.releaseAll(1);
        next(news.releaseDone);
        assertThat(directory.resolve("vip")).hasContent("vip");
        Files.createFile(gate);
        await().until(() -> next(news.releaseDone).outcome() instanceof ReleaseOutcome.Done);
        assertThat(ran).hasContent("begun\nended");
        assertThat(next(news.notices).what())
                .startsWith("the release of own took ")
                .endsWith("100 ms are allowed for it");
    }

    @Test
    void stepsThatSomebodyDeletesAreDoneAllTheSameAndWrittenAgain() throws Exception {
        Guard guard = start(LossAction.KILL);
        Path ran = directory.resolve("ran");
        Path steps = directory.resolve("release");
        new ReleaseFiles(steps).write("vip", steps("sh", "-c", "echo vip >> " + ran));
        guard.removeTag("other");
        assertThat(next(news.removed)).isEqualTo("other had nothing to end"); // by now the guard has seen the steps
        Files.delete(steps.resolve("vip.json"));
        assertThat(next(news.notices).what()).startsWith("the release steps of vip had been deleted or damaged");
        assertThat(new ReleaseFiles(steps).read()).containsKey("vip");
        Files.delete(steps.resolve("vip.json"));
        guard.close();
        guard.process().onExit().get();
        assertThat(ran).hasContent("vip");
    }

    @Test
    void aGuardWaitsForTheOneOfAnEarlierStartAndTellsWhatThatHadToSay() throws Exception {
        Guard earlier = start(LossAction.KILL, 100);
        Path gate = directory.resolve("gate");
        new ReleaseFiles(directory.resolve("release"))
                .write("own", steps("sh", "-c", "until [ -e %s ]; do sleep 0.02; done".formatted(gate)));
        earlier.close();
        awaitLog("release: the node process ended or closed the pipe; LEFT: own: its release is still running");
        Guard later = Guard.start(settings(LossAction.KILL, 5_000), news);
        started = Optional.of(later);
        later.releaseAll(1);
        assertThat(news.ready).isEmpty();
        Files.createFile(gate);
        next(news.ready);
        await().until(() -> !earlier.process().isAlive());
        assertThat(next(news.notices).what()).startsWith("the release of own took ");
        ReleaseReport answer = next(news.releaseDone);
        while (answer.number() == 0) { // by itself, the earlier one
            answer = next(news.releaseDone);
        }
        assertThat(answer.outcome()).isEqualTo(new ReleaseOutcome.Done());
    }

    @Test
    void whatAStepPrintsIsLoggedAlthoughItSucceeds() throws Exception {
        Guard guard = start(LossAction.KILL);
        new ReleaseFiles(directory.resolve("release")).write("data", steps("uname"));

        guard.close();

        awaitLog("release step of data: Linux");
    }

    @Test
    void aStepThatAlwaysFailsDoesNotKeepTheNextStartOut() throws Exception {
        Guard earlier = start(LossAction.KILL);
        new ReleaseFiles(directory.resolve("release")).write("vip", steps("false"));
        earlier.close();
        awaitLog("release: the node process ended or closed the pipe; LEFT: vip: false: exit 1");
        assertThat(earlier.process().isAlive()).isTrue();

        start(LossAction.KILL);

        await().until(() -> !earlier.process().isAlive());
        assertThat(directory.resolve("guard.log")).content().contains("takes over what is left");
    }

    /** Waits until no process is marked, which on a busy machine may take a moment to be certain. */
    private void awaitNothingMarked() {
        await().until(() -> MarkedProcesses.find(mark).isEmpty());
    }

    private void awaitLog(String text) {
        await().untilAsserted(() ->
                assertThat(directory.resolve("guard.log")).content().contains(text));
    }

    private static ReleaseSteps steps(String... command) {
        return new ReleaseSteps(List.of(List.of(command)), 0);
    }

    @Test
    void aDamagedLetGoFileIsNamedAndTheOthersAreDone() throws Exception {
        Guard guard = start(LossAction.KILL);
        Path ran = directory.resolve("ran");
        var files = new ReleaseFiles(directory.resolve("release"));
        files.write("vip", steps("touch", ran.toString()));
        for (String damaged : List.of("[[\"ip\"", "[[]]", "[null]", "null", "[[null]]", "{}")) {
            Files.writeString(directory.resolve("release/fs.json"), damaged);
            guard.releaseAll(1);
            assertThat(next(news.releaseDone).outcome())
                    .as(damaged)
                    .isInstanceOfSatisfying(
                            ReleaseOutcome.Left.class,
                            left -> assertThat(left.what()).contains("fs: ", "fs.json"));
        }
        assertThat(ran).exists();
        guard.removeTag("vip");
        assertThat(next(news.removed)).contains("vip", "had nothing to end");
    }

    @Test
    void theRebootActionWritesToSysrqWhenTheLeaseRanOut() throws Exception {
        Guard guard = start(LossAction.REBOOT);
        guard.extendLease(Boottime.nanos() + 1_000_000);
        releaseReport(guard);
        await().until(() -> Files.readString(directory.resolve("sysrq")).equals("b"));
    }

    /** Before tags were validated, any text was allowed. */
    @ParameterizedTest
    @ValueSource(strings = {"web", "my web", "a/../web"})
    void aForcedRemovalEndsOneResourceOnly(String tag) throws Exception {
        Guard guard = start(LossAction.KILL);
        Process web = held("ARK_TAG='" + tag + "' exec sleep 600");
        Process pg = held("ARK_TAG=pg exec sleep 600");
        Path ran = directory.resolve("ran");
        var files = new ReleaseFiles(directory.resolve("release"));
        files.write(tag, steps("sh", "-c", "echo web >> " + ran));
        files.write("pg", steps("sh", "-c", "echo pg >> " + ran));
        await().until(() ->
                MarkedProcesses.find(new ProcessMarker("ARK_TAG", tag)).contains(web.pid()));
        guard.removeTag(tag);
        assertThat(next(news.removed)).isEqualTo(tag + " Done[]");
        web.waitFor();
        assertThat(pg.isAlive()).isTrue();
        assertThat(ran).hasContent("web");
        assertThat(files.read()).containsOnlyKeys("pg");
    }

    @Test
    void itQuitsOnlyWhenNothingIsHeld() throws Exception {
        Guard guard = start(LossAction.KILL);
        Process held = held("exec sleep 600");
        guard.quit();
        assertThat(next(news.stillHeld)).isEqualTo("1 processes and 0 resources with release steps");
        held.destroyForcibly().waitFor();
        guard.quit();
        guard.process().onExit().get();
        assertThat(news.died).isEmpty();
        assertThat(news.releaseDone).isEmpty();
    }

    @Test
    void theWatchdogIsDisarmedOnlyByAGuardThatEndsInGoodOrder() throws Exception {
        Path device = directory.resolve("watchdog");
        Guard guard = start(LossAction.KILL);
        await().until(() -> Files.size(device) > 0);
        Signals.process(guard.process().pid(), Signals.Signal.KILL);
        next(news.died);
        assertThat(device).content().containsPattern("^1+$");
        Guard another = start(LossAction.KILL);
        another.quit();
        another.process().onExit().get();
        assertThat(device).content().endsWith("V");
    }

    @Test
    void itIgnoresTheSignalsThatAStoppingMachineSendsToAll() throws Exception {
        Guard guard = start(LossAction.KILL);
        Signals.process(guard.process().pid(), Signals.Signal.TERM);
        guard.releaseAll(1);
        next(news.releaseDone);
        assertThat(guard.process().isAlive()).isTrue();
    }

    @Test
    void aKilledGuardIsNoticed() throws Exception {
        Guard guard = start(LossAction.KILL);
        Signals.process(guard.process().pid(), Signals.Signal.KILL);
        assertThat(next(news.died)).contains("ended with 137", "releases everything and starts another guard");
    }

    @Test
    void aStoppedGuardDoesNotBlockTheNodeAndIsReportedAsStuckOnce() throws Exception {
        Guard guard = start(LossAction.KILL);
        guard.extendLease(Boottime.nanos() + LONG_NANOS);
        await().until(() -> guard.armedUntilNanos() != Long.MIN_VALUE);
        Signals.process(guard.process().pid(), Signals.Signal.STOP);
        await().until(() -> {
            guard.extendLease(Boottime.nanos() + LONG_NANOS);
            return !news.stuck.isEmpty();
        });
        for (int i = 0; i < 50_000; i++) {
            guard.extendLease(Boottime.nanos() + LONG_NANOS);
        }
        assertThat(news.stuck).hasSize(1);
    }

    @Test
    void aGuardThatHasEndedLeavesNoThreadInTheNode() throws Exception {
        var threads = new NewThreads("ark-guard-");
        Guard guard = start(LossAction.KILL);
        threads.assertEndAfter(guard::kill);
    }

    private Guard start(LossAction action) throws Exception {
        return start(action, 5_000);
    }

    private GuardSettings settings(LossAction action, long fenceMillis) {
        return new GuardSettings(
                mark.value(),
                action,
                fenceMillis,
                1_500,
                directory.resolve("guard.log"),
                directory.resolve("sysrq"),
                directory.resolve("release"),
                60_000,
                Optional.of(directory.resolve("watchdog")));
    }

    private Guard start(LossAction action, long fenceMillis) throws Exception {
        Guard guard = Guard.start(settings(action, fenceMillis), news);
        started = Optional.of(guard);
        assertThat(next(news.ready)).isIn("realtime", "normal");
        return guard;
    }

    /** A lease of a millisecond may have expired when the guard reads it; then it is sent again. */
    private ReleaseReport releaseReport(Guard guard) throws InterruptedException {
        await().until(() -> {
            if (news.releaseDone.isEmpty()) {
                guard.extendLease(Boottime.nanos() + 50_000_000);
            }
            return !news.releaseDone.isEmpty();
        });
        return next(news.releaseDone);
    }

    private Process held(String shell) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", shell)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        mark.putInto(builder.environment());
        return builder.start();
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T value = queue.poll(60, TimeUnit.SECONDS);
        assertThat(value).as("the guard answers").isNotNull();
        return Objects.requireNonNull(value);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }
}

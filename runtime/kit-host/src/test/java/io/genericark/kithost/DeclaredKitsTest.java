package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.RECOVER;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Ownership;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Observation.Detail;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.ProcessTable;
import io.genericark.process.Signals;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a kit-host does for the kits that declare their type. Each test has a kit and a resource of its own. */
@Tag("long")
class DeclaredKitsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ClusterFacts FIRST_START = facts(Optional.empty());
    private static final AtomicInteger KITS = new AtomicInteger();

    /** Prints while it saves, so it needs its pipe. A second signal ends it at once. */
    private static final String SERVER = """
            trap 'trap - TERM INT; sleep 1; echo saving; touch saved; exit' TERM INT
            echo $$ >pid
            touch up
            while :; do sleep 0.1; done
            """;

    @TempDir
    static Path directory;

    private static HostUnderTest host;
    private static ScriptFiles files;
    private String kit = "";

    private static ClusterFacts facts(Optional<String> lastOwner) {
        return HostUnderTest.facts(
                new Ownership(Optional.of("node-a"), lastOwner, Optional.empty(), Ownership.Cause.START),
                new ActionTimeouts(MINUTE, Duration.ofSeconds(4), MINUTE, MINUTE));
    }

    @BeforeAll
    static void start() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        files = new ScriptFiles(directory);
        KitJar.build(directory.resolve("plugins/sleeper.jar"), directory, "Sleeper", """
                import io.genericark.api.*;
                import java.util.List;
                @org.pf4j.Extension
                public class Sleeper implements DaemonKit {
                    public KitDescriptor descriptor() {
                        return new KitDescriptor("sleeper", "1.0", "for a test", List.of(), ActionTimeouts.DEFAULT);
                    }
                    public void restore(KitContext ctx) throws KitException {
                        ctx.spawn(List.of("sh", "-c", "echo from Java; exec sleep 600"));
                    }
                }
                """, "Sleeper\n");
        host = new HostUnderTest(directory);
    }

    @AfterAll
    static void end() {
        host.close();
    }

    @BeforeEach
    void nameTheKit() {
        kit = "kit" + KITS.incrementAndGet();
    }

    private void describe(String description) {
        files.file(draft() + "/kit.conf", description + "\n");
    }

    private void daemon(String restore, String server) {
        describe("type = daemon");
        files.executable(draft(), "server", server)
                .executable(draft(), "quickCheck", "test -e up")
                .executable(draft(), "restore", "rm -f up; " + restore);
    }

    /** The kit-host ignores this name, so it never loads half of a kit. */
    private String draft() {
        return "." + kit;
    }

    private FromHost.Finished run(KitAction action) {
        var draft = directory.resolve("scripts").resolve(draft()).toFile();
        assertThat(!draft.exists() || draft.renameTo(file("").toFile())).isTrue();
        return host.run(kit, action, kit, "", FIRST_START);
    }

    private FromHost.Finished succeed(KitAction action) {
        var finished = run(action);
        assertThat(finished.outcome()).as(finished.reason()).isIn(Outcome.OK, Outcome.HEALTHY);
        return finished;
    }

    private FromHost.Finished removeWithin(long millis) {
        return host.run(kit, REMOVE, kit, "", FIRST_START, millis);
    }

    private Path file(String name) {
        return directory.resolve("scripts").resolve(kit).resolve(name);
    }

    private long pid() throws IOException {
        return Long.parseLong(Files.readString(file("pid")).strip());
    }

    private void crash() {
        host.processesOf(kit).forEach(pid -> Signals.process(pid, Signals.Signal.KILL));
        await().atMost(MINUTE).until(() -> host.processesOf(kit).isEmpty());
    }

    private static Observation seen(FromHost.Finished finished) {
        return finished.observation().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "./server &",
                "setsid -f ./server",
                "sh -c './server; echo ended' &",
                "sh -c './server | cat >log' &",
                "while :; do ./server; done &",
                "sh -c 'sleep 600 & exec ./server' &",
                "sh -c './server & trap \"kill $!\" TERM; wait' &",
            })
    void aDaemonGetsOneSignalAndItsTimeToSave(String restore) {
        daemon(restore, SERVER);
        succeed(RESTORE);
        assertThat(file("up")).as("the restore has waited for the check").exists();

        var removed = succeed(REMOVE);

        assertThat(file("saved")).exists();
        assertThat(removed.warning()).isEmpty();
        assertThat(seen(removed).processes()).isEqualTo(Observation.Processes.SEEN);
        assertThat(host.processesOf(kit)).isEmpty();
    }

    @Test
    void theKitChoosesTheSignal() {
        daemon("./server &", "trap 'touch saved; exit' USR1; touch up; while :; do sleep 0.1; done");
        describe("type = daemon, stopSignal = SIGUSR1");
        succeed(RESTORE);

        succeed(REMOVE);

        assertThat(file("saved")).exists();
    }

    @Test
    void aDaemonThatDoesNotEndIsKilledWithAWarning() {
        daemon("./server &", "trap 'echo TERM >>signals' TERM; touch up; while :; do sleep 0.1; done");
        succeed(RESTORE);

        var removed = removeWithin(5_000);

        assertThat(removed.outcome()).isEqualTo(Outcome.OK);
        assertThat(file("signals")).hasContent("TERM");
        assertThat(removed.warning()).contains("did not end within 5 s", "remove-timeout");
        assertThat(host.processesOf(kit)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill $(cat pid)         | 60000 | OK     | false
            kill $(cat pid); exit 1 | 60000 | BROKEN | false
            true                    |  8000 | OK     | true
            exec sleep 600          |  8000 | BROKEN | true
            """)
    void itsOwnRemoveComesFirstAndTheSignalOnlyAfterHalfOfTheTime(
            String remove, long timeoutMillis, Outcome outcome, boolean needsSignal) {
        daemon("./server &", SERVER);
        files.executable(draft(), "remove", remove);
        succeed(RESTORE);

        var removed = removeWithin(timeoutMillis);

        assertThat(file("saved")).exists();
        assertThat(removed.outcome()).isEqualTo(outcome);
        assertThat(removed.warning().contains("outlived remove")).isEqualTo(needsSignal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "USR1"})
    void aProcessThatItsRemoveHasSignalledGetsNoSecondSignal(String signal) {
        files.file(kit + ".js", """
                export const kit = { type: 'daemon' };
                export const restore = (ctx) => ctx.spawn(['sh', '-c', 'trap "echo got one" TERM USR1; while :; do sleep 0.1; done']);
                export const remove = (ctx) => ctx.processes({ tag: ctx.tag, name: 'sh' }).forEach(({ pid }) => ctx.kill(pid, '%s'));
                """.formatted(signal));
        succeed(RESTORE);

        removeWithin(8_000);

        assertThat(host.printedBy(kit)).containsOnlyOnce("got one");
    }

    @Test
    void whatOutlivesTheFailedRemoveOfAManagedKitMayStillSave() {
        daemon("./server &", SERVER);
        describe("type = managed");
        files.executable(draft(), "remove", "exit 1");
        succeed(RESTORE);

        assertThat(removeWithin(8_000).outcome()).isEqualTo(Outcome.BROKEN);

        assertThat(file("saved")).exists();
    }

    @Test
    void aSecondRestoreLeavesAHealthyDaemonAlone() throws IOException {
        daemon("./server &", SERVER);
        succeed(RESTORE);
        long first = pid();

        succeed(RESTORE);

        assertThat(pid()).isEqualTo(first);
        assertThat(file("saved")).doesNotExist();
    }

    @Test
    void aCrashFailsEvenACheckThatPassesAndThatCheckDoesNotHoldUpTheRestart() {
        daemon("./server crashes &", "echo out of memory >&2; touch up; sleep 601");
        succeed(RESTORE);
        crash();

        var checked = run(QUICK_CHECK);
        assertThat(checked.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(checked.reason())
                .matches(
                        "no process of it is left: \\w+ \\(\\d+\\) .*SIGKILL.*; it printed last: out of memory( \\| Killed)?");

        assertThat(run(RECOVER).outcome()).isEqualTo(Outcome.UNSUPPORTED);
        assertThat(seen(succeed(REMOVE)).processes()).isEqualTo(Observation.Processes.SEEN);
        succeed(RESTORE);
        succeed(QUICK_CHECK);
    }

    @Test
    void aStopLetsAFrozenDaemonSave() throws IOException {
        daemon("./server &", SERVER);
        succeed(RESTORE);
        Signals.process(pid(), Signals.Signal.STOP);

        succeed(REMOVE);

        assertThat(file("saved")).exists();
    }

    @ParameterizedTest
    @CsvSource({"sleep 600 &, OK", "true, BROKEN"})
    void itsOwnRecoverMustLeaveAProcessAndDoesNotWaitForTheCheck(String recover, Outcome outcome) {
        daemon("./server &", SERVER);
        files.executable(draft(), "recover", "rm -f up; " + recover)
                .executable(draft(), "quickCheck", "touch checked; test -e up");
        succeed(RESTORE);
        crash();
        assertThat(file("checked").toFile().delete()).isTrue();

        assertThat(run(RECOVER).outcome()).isEqualTo(outcome);

        assertThat(Files.exists(file("checked")))
                .as("only to explain a failure")
                .isEqualTo(outcome != Outcome.OK);
    }

    @Test
    void aDaemonThatEndsAtItsStartFailsWithItsLastWords() {
        daemon("./server &", "echo cannot read the configuration >&2; exit 1");

        var restored = run(RESTORE);

        assertThat(restored.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(restored.reason()).contains("it printed last: cannot read the configuration");
    }

    @Test
    void aDaemonThatLeavesNoProcessIsToldItsTypeAndItsStopAsksTheCheck() {
        daemon("touch up", "");

        var restored = run(RESTORE);

        assertThat(restored.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(restored.reason()).contains("declares type = daemon, but", "declare type = managed");
        assertThat(seen(succeed(REMOVE)).processes()).isEqualTo(Observation.Processes.NONE);
        assertThat(host.probe(kit, kit, FIRST_START).outcome()).isEqualTo(Outcome.HEALTHY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"executable", "javascript"})
    void aDaemonRunsAsItsUserWithThatUsersHome(String form) {
        Prerequisites.requireRoot();
        var line = "echo $(id -un) $HOME; exec sleep 600";
        if (form.equals("executable")) {
            describe("type = daemon, user = daemon");
            files.executable(draft(), "restore", "sh -c '" + line + "' &");
        } else {
            files.file(kit + ".js", """
                    export const kit = { type: 'daemon', user: 'daemon' };
                    export const restore = (ctx) => ctx.spawn(['sh', '-c', '%s']);
                    """.formatted(line));
        }

        assertThat(succeed(RESTORE).warning()).isEmpty();
        succeed(REMOVE);

        assertThat(host.printedBy(kit)).containsExactly("daemon /usr/sbin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"export default", "module.exports ="})
    void aDaemonThatExportsOneObjectNeedsNoRemove(String export) {
        files.file(
                kit + ".js", export + " { kit: { type: 'daemon' }, restore: (ctx) => ctx.spawn(['sleep', '600']) };");

        succeed(RESTORE);
        succeed(REMOVE);

        assertThat(host.processesOf(kit)).isEmpty();
    }

    @Test
    void aDaemonInJavaNeedsOnlyItsRestore() {
        kit = "sleeper";
        succeed(RESTORE);
        List<Long> first = host.processesOf(kit);

        assertThat(run(RECOVER).outcome()).isEqualTo(Outcome.UNSUPPORTED);
        assertThat(host.processesOf(kit)).hasSize(1).isEqualTo(first);
        assertThat(succeed(REMOVE).warning()).isEmpty();

        assertThat(first).allMatch(pid -> ProcessTable.read(pid).isEmpty());
        assertThat(host.processesOf(kit)).isEmpty();
        assertThat(host.printedBy(kit)).containsExactly("from Java");
    }

    @ParameterizedTest
    @CsvSource({"exit 3, STOPPED", "exit 7, NONE", "exit 1, NONE"})
    void onlyExitCode3OfAManagedCheckMeansStopped(String check, Detail detail) throws IOException {
        describe("type = managed");
        files.checking(draft(), check);
        succeed(RESTORE);

        var probed = host.probe(kit, kit, FIRST_START);

        assertThat(probed.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(seen(probed).detail()).isEqualTo(detail);
        assertThat(host.releaseSteps(kit)).as("its remove").hasSize(1);
    }

    @Test
    void aLetgoGetsTheVariablesThatItsRemoveGets() throws Exception {
        describe("type = managed, parameters { pool { default = blue } }");
        files.checking(draft(), "true").executable(draft(), "letgo", "echo $2 $ARK_PARAM_POOL >released");
        succeed(RESTORE);

        var step = new ProcessBuilder(host.releaseSteps(kit).getFirst()).directory(directory.toFile());
        assertThat(step.start().waitFor()).isZero();

        assertThat(file("released")).hasContent(kit + " blue");
    }

    @ParameterizedTest
    @CsvSource({"false, ./server", "true, ./server", "false, ./server --verbose"})
    void noDaemonIsStartedNextToOneThatWasRestartedByHand(boolean hasOwnRecover, String command) throws IOException {
        daemon("echo >>starts; ./server &", SERVER);
        if (hasOwnRecover) {
            files.executable(draft(), "recover", "./restore");
        }
        succeed(RESTORE);
        crash();
        var byHand = new ProcessBuilder(command.split(" "))
                .directory(file("").toFile())
                .start();
        assertThat(run(QUICK_CHECK).outcome()).isEqualTo(Outcome.FAILED);

        var restored = host.run(kit, RECOVER, kit, "", facts(Optional.of("node-a")));
        var removed = succeed(REMOVE);
        byHand.destroyForcibly();

        assertThat(restored.outcome()).isEqualTo(hasOwnRecover ? Outcome.BROKEN : Outcome.UNSUPPORTED);
        assertThat(seen(removed).processes()).as("so the core asks the check").isEqualTo(Observation.Processes.NONE);
        assertThat(Files.readAllLines(file("starts"))).hasSize(1);
    }

    @Test
    void aCheckThatPassesWithoutADaemonFailsItsFirstStartAndNoTakeover() {
        daemon("./server &", SERVER);
        files.executable(draft(), "quickCheck", "true");

        var first = run(RESTORE);
        var later = host.run(kit, RESTORE, kit, "", facts(Optional.of("node-b")));

        assertThat(first.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(first.reason())
                .contains("quickCheck passes although ark has no process of it", "checkAfterRemove = false");
        assertThat(later.outcome()).isEqualTo(Outcome.OK);
    }

    @ParameterizedTest
    @CsvSource({"sleep 0.2 &, OK", "sleep 600 &, BROKEN"})
    void anExternalKitNeedsNoRemoveAndMayLeaveOnlyABriefProcess(String restore, Outcome outcome) {
        describe("type = external");
        files.executable(draft(), "restore", restore);

        assertThat(run(RESTORE).outcome()).isEqualTo(outcome);

        assertThat(seen(succeed(REMOVE)).hasNothingToRelease()).isTrue();
        assertThat(host.processesOf(kit)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            type = forking                      | use daemon if restore starts
            type = managed                      | remove is missing
            user = shop                         | user is for daemons
            type = daemon, stopSignal = STOP    | use one of
            type = managed, memoryMax = 1G      | memoryMax is for daemons
            type = daemon, user = "%{who}"      | 'who' is no parameter of this kit
            type = managed, releaseStep = none  | declare type = external
            """)
    void aWrongDeclarationSaysWhatToWrite(String description, String advice) {
        describe(description);
        files.executable(draft(), "restore", "true");

        assertThat(run(RESTORE).reason()).contains(advice);
    }
}

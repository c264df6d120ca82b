package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.RECOVER;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Ownership;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost.Finished;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.ProcessStat;
import io.genericark.process.ProcessTable;
import io.genericark.process.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a kit-host does for a service that hangs, starts slowly or loses its main process. Each test has a kit and a resource of its own. */
@Tag("long")
class SickServicesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final AtomicInteger KITS = new AtomicInteger();

    /** The arguments are what it repeats until its signal, and what it does then. */
    private static final String SERVER = """
            exec python3 -uc '
            import os, signal, socket, subprocess, time
            dump = os.open("dump", os.O_WRONLY | os.O_CREAT)
            def repeat(times, step, pause=0.5):
                for _ in range(times):
                    step()
                    time.sleep(pause)
            def compute(seconds):
                end = time.process_time() + seconds
                while time.process_time() < end: pass
            def saved():
                open("saved", "w")
                os._exit(0)
            def stop(*_):
                %2$s
            signal.signal(signal.SIGTERM, stop)
            with open("pid", "w") as file: file.write(str(os.getpid()))
            open("up", "w")
            while True: %1$s'
            """;

    private static final String START = "rm -f up hung; ./server & until [ -e up ]; do sleep 0.05; done";
    private static final String STOP =
            "kill $(cat pid); while grep -qs python /proc/$(cat pid)/cmdline; do sleep 0.1; done";

    @TempDir
    static Path directory;

    private static HostUnderTest host;
    private static ScriptFiles files;
    private String kit = "";

    private Duration removeTimeout = MINUTE;
    private boolean hasFailed;

    @BeforeAll
    static void start() throws IOException {
        requireProgram("python3", "python3");
        files = new ScriptFiles(directory);
        host = new HostUnderTest(directory);
    }

    @AfterAll
    static void end() {
        host.close();
    }

    @BeforeEach
    void nameTheKit() throws IOException {
        kit = "sick" + KITS.incrementAndGet();
        Files.createDirectories(file(""));
    }

    @AfterEach
    void endProcesses() {
        host.processesOf(kit).forEach(pid -> Signals.process(pid, Signals.Signal.KILL));
    }

    /** The kit-host ignores a name with a dot, so it never loads half of a kit. */
    private void script(String name, String text) {
        files.executable("." + kit, name, "cd " + file("") + "\n" + text);
    }

    private void program(String name, String text) {
        files.executable(runDirectory(), name, text);
    }

    /** A new file in the kit's own directory would count as an edit of the kit. */
    private String runDirectory() {
        return "../run/" + kit;
    }

    private void declare(String type) {
        files.file("." + kit + "/kit.conf", "type = " + type + "\n");
    }

    private Path file(String name) {
        return directory.resolve("run").resolve(kit).resolve(name);
    }

    private ClusterFacts facts() {
        return HostUnderTest.facts(
                new Ownership(Optional.of("node-a"), Optional.of("node-b"), Optional.empty(), Ownership.Cause.START),
                new ActionTimeouts(MINUTE, removeTimeout, MINUTE, MINUTE),
                new CheckFacts(
                        CheckFacts.Policy.AUTO, Observation.Answer.NOT_ASKED, false, Optional.empty(), hasFailed));
    }

    private Finished run(KitAction action, Duration timeout) {
        var draft = directory.resolve("scripts").resolve("." + kit).toFile();
        assertThat(!draft.exists()
                        || draft.renameTo(
                                directory.resolve("scripts").resolve(kit).toFile()))
                .isTrue();
        return host.run(kit, action, kit, "", facts(), timeout.toMillis());
    }

    private Finished succeed(KitAction action) {
        var finished = run(action, MINUTE.multipliedBy(2));
        assertThat(finished.outcome()).as(finished.reason()).isIn(Outcome.OK, Outcome.HEALTHY);
        return finished;
    }

    private long pid() throws IOException {
        return Long.parseLong(Files.readString(file("pid")).strip());
    }

    private void serve(String loop, String atSignal) {
        program("server", SERVER.formatted(loop, atSignal));
        script("restore", START);
        script("quickCheck", "if [ -e hung ]; then exec sleep 600; fi");
        succeed(RESTORE);
    }

    private void missChecks(int checks) throws IOException {
        Files.writeString(file("hung"), "");
        for (int i = 0; i < checks; i++) {
            assertThat(run(QUICK_CHECK, Duration.ofSeconds(2)).outcome()).isEqualTo(Outcome.UNANSWERED);
        }
        hasFailed = checks > 1;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            time.sleep(600)                 | print("shutting down")
            pass                            | pass
            print("waiting"); time.sleep(1) | pass
            """)
    void aHungDaemonThatIgnoresItsSignalIsKilledEarly(String loop, String atSignal) throws IOException {
        declare("daemon");
        serve(loop, atSignal);
        missChecks(2);

        var removed = succeed(REMOVE);

        assertThat(removed.warning()).contains("(" + pid() + ") hung").doesNotContain("did not end within");
        assertThat(host.processesOf(kit)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            time.sleep(600)                              | repeat(10, lambda: os.write(dump, b"row")); saved()
            time.sleep(600)                              | os.write(dump, bytes(1 << 20)); time.sleep(5); saved()
            time.sleep(600)                              | compute(4); saved()
            time.sleep(600)                              | subprocess.run(["sleep", "5"]); saved()
            os.write(dump, bytes(4096)); time.sleep(0.2) | repeat(25, lambda: os.write(dump, bytes(4096)), 0.2); saved()
            """)
    void aSilentDaemonThatIsSavingKeepsItsTime(String loop, String atSignal) throws IOException {
        declare("daemon");
        serve(loop, atSignal);
        missChecks(2);

        assertThat(succeed(REMOVE).warning()).isEmpty();

        assertThat(file("saved")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stalled once", "tolerated by its policy", "answers again", "frozen"})
    void soDoesOneThatDoesNotHangAlthoughItOnlyWaits(String history) throws IOException {
        declare("daemon");
        serve("time.sleep(600)", "time.sleep(5); saved()");
        if (history.equals("frozen")) {
            freeze();
        }
        missChecks(history.equals("stalled once") ? 1 : 2);
        hasFailed &= !history.equals("tolerated by its policy");
        if (history.equals("answers again")) {
            Files.delete(file("hung"));
            succeed(QUICK_CHECK);
        }

        assertThat(succeed(REMOVE).warning()).isEmpty();

        assertThat(file("saved")).exists();
    }

    @Test
    void soDoesOneInALongCommandIfItDeclaresASlowStop() throws IOException {
        removeTimeout = MINUTE.multipliedBy(3);
        declare("daemon");
        serve("pass", "compute(5); saved()");
        missChecks(2);

        assertThat(succeed(REMOVE).warning()).isEmpty();

        assertThat(file("saved")).exists();
    }

    private void freeze() throws IOException {
        long pid = pid();
        Signals.process(pid, Signals.Signal.STOP);
        await().atMost(MINUTE).until(() -> ProcessStat.isStopped(pid));
    }

    @ParameterizedTest
    @CsvSource({"'', RECOVER", "'', REMOVE", "managed, RECOVER", "daemon, RECOVER", "daemon, REMOVE"})
    void aKitThatWaitsForItsHungServerGoesOnWhenThatIsKilled(String type, KitAction action) throws IOException {
        if (!type.isEmpty()) {
            declare(type);
        }
        script("remove", STOP + "; touch unmounted");
        script("recover", STOP + "; touch unmounted; " + START);
        serve("time.sleep(600)", "pass");
        long hung = pid();
        missChecks(2);

        assertThat(succeed(action).warning()).contains("(" + hung + ") hung");

        assertThat(file("unmounted")).exists();
        assertThat(host.processesOf(kit)).hasSize(action == RECOVER ? 1 : 0).doesNotContain(hung);
    }

    @Test
    void aHungServerThatItsKitCannotReachGetsTheSignalBeforeItIsKilled() throws IOException {
        script("remove", STOP.replace("kill $(cat pid); ", ""));
        serve("time.sleep(600)", "saved()");
        missChecks(2);

        assertThat(succeed(REMOVE).warning()).isEmpty();

        assertThat(file("saved")).exists();
    }

    @Test
    @Tag("safety")
    void aFrozenServerIsWokenForTheRecoverOfItsKit() throws IOException {
        script("remove", STOP);
        script("recover", STOP + "; " + START);
        serve("time.sleep(600)", "saved()");
        freeze();

        succeed(RECOVER);

        assertThat(file("saved")).exists();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            daemon  | sleep 600 & | BROKEN    | quickCheck did not pass within 6 s
            daemon  | sleep 600   | TIMED_OUT | took longer than
            managed | sleep 600   | TIMED_OUT | took longer than
            """)
    void aStartThatRunsOutOfTimeNamesThePolicy(String type, String restore, Outcome outcome, String reason) {
        declare(type);
        script("restore", restore);
        script("remove", "true");
        script("quickCheck", "false");
        var _ = run(QUICK_CHECK, MINUTE); // loads the kit

        var restored = run(RESTORE, Duration.ofSeconds(6));

        assertThat(restored.outcome()).isEqualTo(outcome);
        assertThat(restored.reason()).contains(reason, "ark resource set " + kit + " --policy restore-timeout=");
    }

    private void startScheduler(String restore) {
        declare("daemon");
        program("server", SERVER.formatted("subprocess.run([\"sh\", \"-c\", \"touch job; exec sleep 600\"])", "pass"));
        script("restore", restore + " & until [ -e job ]; do sleep 0.05; done");
        succeed(RESTORE);
    }

    private void killMain() throws IOException {
        long main = pid();
        Signals.process(main, Signals.Signal.KILL);
        await().atMost(MINUTE).until(() -> host.processesOf(kit).size() == 1);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"./server, was killed by SIGKILL", "sh -c './server; true', exited with code 0"})
    @Tag("safety")
    void aDaemonWithoutACheckFailsWithItsMainProcess(String restore, String end) throws IOException {
        startScheduler(restore);
        killMain();

        var checked = run(QUICK_CHECK, MINUTE);

        assertThat(checked.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(checked.reason()).contains("its main process", end + ", and has left sleep");
    }

    @Test
    void oneWhoseCheckStillPassesStaysInServiceWithAWarning() throws IOException {
        script("quickCheck", "true");
        startScheduler("./server");
        killMain();

        assertThat(succeed(QUICK_CHECK).warning())
                .contains("(" + pid() + ") was killed by SIGKILL", "ark resource restart");
    }

    @Test
    void aRecoverThatStartsNoMainProcessHasNotHelped() throws IOException {
        script("recover", "true");
        startScheduler("./server");
        killMain();
        var _ = run(QUICK_CHECK, MINUTE);

        var _ = run(RECOVER, MINUTE);

        assertThat(run(QUICK_CHECK, MINUTE).outcome()).isEqualTo(Outcome.FAILED);
    }

    /** Each main process exits when the file {@code go} appears. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sleep 600 & WAIT",
                "WAIT; sleep 600 &",
                "WAIT; setsid -f sleep 600",
                "python3 -c 'import os, time\nwhile not os.path.exists(\"go\"): time.sleep(0.1)\nif os.fork() == 0: time.sleep(600)'"
            })
    void aLauncherMayExitAfterTheStart(String launcher) throws IOException {
        declare("daemon");
        program(
                "launcher",
                "echo $$ >pid; "
                        + launcher.replace("WAIT", "until [ -e go ]; do sleep 0.1; done")
                                .replace("python3", "exec python3"));
        script("restore", "./launcher & until [ -s pid ]; do sleep 0.05; done");
        succeed(RESTORE);
        long first = pid();

        Files.createFile(file("go"));
        await().atMost(MINUTE).until(() -> ProcessTable.read(first).isEmpty());

        succeed(QUICK_CHECK);
        succeed(QUICK_CHECK);
    }

    @Test
    void nginxMayUpgradeItsBinaryButNotLoseItsMaster() throws IOException {
        requireProgram("nginx", "nginx");
        declare("daemon");
        files.file(runDirectory() + "/nginx.conf", "pid pid; error_log log; events {}\n");
        script("restore", "$(command -v nginx) -p $PWD -e log -c $PWD/nginx.conf");
        succeed(RESTORE);
        long old = pid();

        Signals.process(old, Signals.Signal.USR2);
        await().atMost(MINUTE).until(() -> host.processesOf(kit).size() == 4);
        succeed(QUICK_CHECK);
        Signals.process(old, Signals.Signal.QUIT);
        await().atMost(MINUTE).until(() -> host.processesOf(kit).size() == 2);
        assertThat(succeed(QUICK_CHECK).warning()).isEmpty();

        killMain();
        assertThat(run(QUICK_CHECK, MINUTE).outcome()).isEqualTo(Outcome.FAILED);
    }

    /** The last wrapper does what {@code npm start} does: it passes the signal on to a shell, which dies of it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec bash -c 'trap \"rm -f lock\" EXIT; ./server; true'",
                "trap 'echo stopping' TERM; ./server; true",
                "exec bash -c 'trap \"kill \\$!\" EXIT; ./server & wait'",
                "trap 'sleep 2; kill $!; wait' TERM; ./server & wait",
                "exec python3 -c 'import signal, subprocess\nshell = subprocess.Popen([\"sh\", \"-c\", \"./server; true\"])\n"
                        + "signal.signal(signal.SIGTERM, lambda *_: shell.terminate()); shell.wait()'"
            })
    void aWrappedServerGetsOneSignalWithoutWaitingForHalfOfTheTime(String wrapper) {
        declare("daemon");
        program("server", SERVER.formatted("time.sleep(600)", "os.write(dump, b\"TERM\"); time.sleep(3); saved()"));
        program("wrapper", wrapper);
        script("restore", START.replace("./server", "./wrapper"));
        succeed(RESTORE);

        assertThat(succeed(REMOVE).warning()).isEmpty();

        assertThat(file("saved")).exists();
        assertThat(file("dump")).hasContent("TERM");
    }
}

package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static io.genericark.testing.Prerequisites.require;
import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.Ownership;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Observation.Processes;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessTable;
import io.genericark.process.Signals;
import io.genericark.process.linux.ControlGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is left of a resource when its remove says that it has succeeded. */
@Tag("long")
class LeftoversTest {

    private static final ClusterFacts OWNED = new ClusterFacts(
            new Ownership(Optional.of("node-a"), Optional.empty(), Optional.empty(), Ownership.Cause.START),
            Optional.empty(),
            Optional.empty());
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private HostUnderTest host;

    @BeforeAll
    static void requireControlGroups() {
        require(ControlGroups.areUsable(), "control groups (cgroup v2) cannot be made here");
    }

    @BeforeEach
    void start() throws IOException {
        Files.createDirectories(directory.resolve("work/output"));
        Files.setPosixFilePermissions(directory.resolve("work/output"), PosixFilePermissions.fromString("rwxrwxrwx"));
        host = new HostUnderTest(directory);
    }

    @AfterEach
    void end() {
        host.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"sleep 600 &", "env -i setsid sleep 600 &", "su - nobody -s /bin/sh -c 'setsid sleep 600 &'"})
    void aRemoveThatEndsNothingIsSeenThroughAndTheServiceIsEnded(String service) {
        new ScriptFiles(directory).restoring("leaky", service);
        assertThat(host.run("leaky", RESTORE, "web").outcome()).isEqualTo(Outcome.OK);
        assertThat(host.processesOf("web")).isNotEmpty();

        FromHost.Finished removed = host.run("leaky", REMOVE, "web");

        assertThat(host.processesOf("web")).isEmpty();
        assertThat(removed.outcome()).isEqualTo(Outcome.OK);
        assertThat(removed.leftovers()).isNotEmpty().allMatch(name -> name.matches("(sleep|sh) \\(\\d+\\)"));
        assertThat(removed.warning())
                .contains("outlived remove")
                .contains(removed.leftovers().getFirst(), "Next: make remove of kit leaky stop it");
    }

    /** As pam_systemd does with {@code su -}: the login's processes are moved to the group of a session. */
    @Test
    void whatALoginHasMovedIsBroughtBackAndEnded() throws IOException {
        Path slice = Path.of(mount(), "user.slice");
        boolean systemd = Files.exists(slice);
        Files.createDirectories(slice);
        Path user = slice.resolve("user-65534.slice");
        String session = user.resolve("session-" + ProcessHandle.current().pid() + ".scope")
                .toString();
        new ScriptFiles(directory).restoring("login", """
                mkdir -p %1$s
                sh -c 'echo 0 > %1$s/cgroup.procs
                env -i setsid sleep 600 &
                until grep -q ARK_TAG /proc/$!/cgroup; do sleep 0.01; done'
                rmdir %1$s
                """.formatted(session));
        assertThat(host.run("login", RESTORE, "web").outcome()).isEqualTo(Outcome.OK);
        assertThat(host.processesOf("web")).hasSize(1);
        assertThat(host.run("login", REMOVE, "web").leftovers())
                .singleElement()
                .asString()
                .startsWith("sleep");
        Files.deleteIfExists(Path.of(session));
        if (!systemd) { // while it is there, nodes look for logins all the time
            Files.delete(user);
            Files.delete(slice);
        }
    }

    private static String mount() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .filter(line -> line.contains(" cgroup2 "))
                .map(line -> line.split(" ", -1)[1])
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aServiceThatIsStillShuttingDownIsNotDisturbed() {
        new ScriptFiles(directory)
                .executable(
                        "slow",
                        "restore",
                        "sh -c 'trap \"sleep 0.5; touch flushed; exit\" USR1; while :; do sleep 0.1; done' &"
                                + " echo $! > pid")
                .executable("slow", "remove", "kill -USR1 $(cat pid)");
        assertThat(host.run("slow", RESTORE, "web").outcome()).isEqualTo(Outcome.OK);

        FromHost.Finished removed = host.run("slow", REMOVE, "web");

        assertThat(directory.resolve("scripts/slow/flushed")).exists();
        assertThat(removed.warning()).isEmpty();
    }

    /** A server that needs longer to save than the second that it would get at the end of the timeout. */
    private static final String SAVING =
            "trap '%s sleep 3 && touch saved; exit' TERM; touch up; while :; do sleep 0.1; done";

    private FromHost.Finished removeInACluster(String restore, String remove, String server, long timeoutMillis) {
        new ScriptFiles(directory)
                .executable("shop", "server", server)
                .executable("shop", "restore", restore + " & echo $! > pid; until [ -e up ]; do sleep 0.05; done")
                .executable("shop", "remove", remove);
        assertThat(host.run("shop", RESTORE, "web", "", OWNED).outcome()).isEqualTo(Outcome.OK);
        var removed = host.run("shop", REMOVE, "web", "", OWNED, timeoutMillis);
        return removed.outcome() == Outcome.NOT_LOADED // the node orders it again
                ? host.run("shop", REMOVE, "web", "", OWNED, timeoutMillis)
                : removed;
    }

    @ParameterizedTest
    @CsvSource({"0, OK", "1, BROKEN"})
    void aServerThatGetsItsSignalLateHasTheWholeTimeToSave(int exitCode, Outcome outcome) {
        var removed = removeInACluster(
                "./server", "echo once >>removes; exit " + exitCode, SAVING.formatted("sleep 6;"), 16_000);

        assertThat(directory.resolve("scripts/shop/saved")).exists();
        assertThat(directory.resolve("scripts/shop/removes")).hasContent("once");
        assertThat(removed.outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sh -c './server; true' | kill $(cat pid)
            ./server               | true
            su root -c ./server    | true
            """)
    void aServerThatTheRemoveHasNotReachedGetsSigtermInTimeToSave(String restore, String remove) {
        var removed = removeInACluster(restore, remove, SAVING.formatted(""), 16_000);

        assertThat(directory.resolve("scripts/shop/saved")).exists();
        assertThat(removed.warning()).contains("ended it with SIGTERM");
    }

    @Test
    void aServerThatASecondSigtermWouldAbortGetsNone() {
        var removed =
                removeInACluster("./server", "kill $(cat pid)", SAVING.formatted("trap - TERM; sleep 4;"), 12_000);

        assertThat(directory.resolve("scripts/shop/saved")).exists();
        assertThat(removed.warning()).isEmpty();
    }

    /** It keeps its handler, needs 9 s to save, and gives that up at a second SIGTERM. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            port.close() | pass
            pass         | os.write(dump, bytes(4096))
            """)
    void norDoesOneThatHasClosedItsPortOrIsStillWriting(String first, String each) {
        requireProgram("python3", "python3");
        var server = """
                exec python3 -c '
                import os, signal, socket, time
                port = socket.create_server(("127.0.0.1", 0))
                dump = os.open("dump", os.O_WRONLY | os.O_CREAT | os.O_SYNC, 0o600)
                def stop(*_):
                    signal.signal(signal.SIGTERM, lambda *_: os._exit(1))
                    %s
                    for _ in range(18):
                        %s
                        time.sleep(0.5)
                    open("saved", "w")
                    os._exit(0)
                signal.signal(signal.SIGTERM, stop)
                open("up", "w")
                time.sleep(600)'
                """.formatted(first, each);

        var removed = removeInACluster("./server", "kill $(cat pid)", server, 16_000);

        assertThat(directory.resolve("scripts/shop/saved")).exists();
        assertThat(removed.warning()).isEmpty();
    }

    @Test
    void aBusyServerThatTheRemoveHasNotReachedStillGetsSigtermAndItsTime() {
        var server = SAVING.formatted("").replace("sleep 0.1", "echo work >>log; sync log; sleep 0.1");

        var removed = removeInACluster("./server", "true", server, 8_000);

        assertThat(directory.resolve("scripts/shop/saved")).exists();
        assertThat(removed.warning()).contains("ended it with SIGTERM");
    }

    /** It has no port, keeps its handler, and gives up its job at a second SIGTERM. */
    private static final String WORKER = """
            exec python3 -c '
            import signal, sys, time
            signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
            try:
                open("up", "w")
                time.sleep(600)
            finally:
                time.sleep(3)
                open("saved", "w")'
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill $(cat pid)                    | 60000 | OK
            kill $(cat pid); sleep 0.5; exit 1 | 60000 | BROKEN
            exit 1                             | 16000 | BROKEN
            """)
    void aWorkerSavesWhateverItsRemoveDoes(String remove, long timeoutMillis, Outcome outcome) {
        requireProgram("python3", "python3");

        var removed = removeInACluster("./server", remove, WORKER, timeoutMillis);

        assertThat(directory.resolve("scripts/shop/saved")).exists();
        assertThat(removed.outcome()).isEqualTo(outcome);
    }

    @Test
    void aSignalOfCtxKillIsNeverRepeated() {
        new ScriptFiles(directory).file("shop.js", """
                export const restore = (ctx) => void ctx.spawn(['sh', '-c',
                  'trap "echo TERM >>DIR/signals" TERM; touch DIR/up; while :; do sleep 0.1; done']);
                export const remove = (ctx) => ctx.processes({ tag: ctx.tag, name: 'sh' }).forEach(({ pid }) => ctx.kill(pid));
                """.replace("DIR", directory.toString()));
        host.run("shop", RESTORE, "web", "", OWNED);
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(directory.resolve("up")));

        assertThat(host.run("shop", REMOVE, "web", "", OWNED, 8_000).outcome()).isEqualTo(Outcome.OK);

        assertThat(directory.resolve("signals")).hasContent("TERM");
    }

    @Test
    @Tag("safety")
    void aServerThatDoesNotEndGetsOneSigtermAndThenSigkill() {
        var server = "trap 'echo TERM >> signals' TERM; touch up; while :; do sleep 0.1; done";

        var removed = removeInACluster("./server", "true", server, 6_000);

        assertThat(directory.resolve("scripts/shop/signals")).hasContent("TERM");
        assertThat(removed.warning()).contains("got SIGKILL");
        assertThat(host.processesOf("web")).isEmpty();
    }

    private Processes processesAtCheck() {
        return host.run("shop", QUICK_CHECK, "web", "", OWNED)
                .observation()
                .orElseThrow()
                .processes();
    }

    /** The main process ends, and the check still passes. Its child is a job. */
    @Test
    void anOldChildDoesNotHideThatTheServiceHasOutlivedItsProcesses() throws IOException {
        new ScriptFiles(directory)
                .executable("shop", "child", "touch up; exec sleep 600")
                .executable(
                        "shop",
                        "restore",
                        "sh -c './child; true' & echo $! > pid; until [ -e up ]; do sleep 0.05; done")
                .executable("shop", "quickCheck", "true")
                .executable("shop", "remove", "false");
        host.run("shop", RESTORE, "web", "", OWNED);
        var started = Instant.now();
        await().atMost(MINUTE).until(() -> Instant.now().isAfter(started.plusSeconds(2))); // the child is old now
        assertThat(processesAtCheck()).isEqualTo(Processes.SEEN);

        long main = pid("scripts/shop/pid");
        Signals.process(main, Signals.Signal.KILL);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> ProcessTable.read(main).isEmpty());

        assertThat(List.of(processesAtCheck(), processesAtCheck())).containsOnly(Processes.NONE);

        // the check may only lag behind a crash, so a remove that finds nothing to stop does not block
        assertThat(host.run("shop", REMOVE, "web", "", OWNED)
                        .observation()
                        .orElseThrow()
                        .processes())
                .isEqualTo(Processes.SEEN);
    }

    /** The restore leaves a process that prints something and ends, and the check fails. */
    private void startAProcessThatEnds(String kit, String printing) throws IOException {
        new ScriptFiles(directory)
                .executable(kit, "restore", printing + "; sleep 600 & echo $! > pid")
                .executable(kit, "quickCheck", "false")
                .executable(kit, "remove", "true");
        host.run(kit, RESTORE, kit, "", OWNED);
        long process = pid("scripts/" + kit + "/pid");
        Signals.process(process, Signals.Signal.KILL);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> ProcessTable.read(process).isEmpty());
    }

    @Test
    void theCheckOfAStartWhoseProcessesHaveEndedSaysWhatTheyPrinted() throws IOException {
        startAProcessThatEnds("shop", "echo cannot open the database >&2");

        var checked = host.run("shop", QUICK_CHECK, "shop", "", OWNED);

        assertThat(checked.observation().orElseThrow().processes()).isEqualTo(Processes.ENDED_EARLY);
        assertThat(checked.reason()).endsWith("printed last: cannot open the database");
    }

    /** Such as the one PostgreSQL server that a member and a primary resource have. */
    @Test
    void whatSeveralResourcesUseOutlivesTheRemoveButNotTheNode() {
        new ScriptFiles(directory).file("shares.js", """
                const start = ctx => ctx.exec(['sh', '-c', 'env -i setsid sleep 600 &'], { shared: true });
                export function restore(ctx) {}
                export function remove(ctx) { start(ctx); }
                """);
        host.run("shares", RESTORE, "web");

        FromHost.Finished removed = host.run("shares", REMOVE, "web");

        assertThat(removed.outcome()).isEqualTo(Outcome.OK);
        assertThat(removed.leftovers()).isEmpty();
        // setsid may still be there, next to the child that it has forked
        await().atMost(MINUTE)
                .untilAsserted(() ->
                        assertThat(MarkedProcesses.find(host.guard)).hasSize(2).contains(host.client.pid()));
    }

    @Test
    void theServiceIncludesASharedServerAndNoProcessOfARunningCheck() throws IOException {
        new ScriptFiles(directory).file("serves.js", """
                export function restore(ctx) {
                  ctx.exec(['sh', '-c', `setsid sleep 600 & echo $! > DIR/${ctx.tag}.own`]);
                  ctx.exec(['sh', '-c', `env -i setsid sleep 600 & echo $! > DIR/${ctx.tag}.shared`], { shared: true });
                }
                export function remove(ctx) {}
                export function quickCheck(ctx) { return ctx.exec(['sh', '-c', 'touch DIR/checking; exec sleep 600']).ok; }
                """.replace("DIR", directory.toString()));
        host.run("serves", RESTORE, "web");
        host.run("serves", RESTORE, "db");
        host.start("serves", QUICK_CHECK, "web", Map.of(), 1, 60_000);
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(directory.resolve("checking")));

        assertThat(host.client.serviceProcesses("web")).containsExactlyInAnyOrder(pid("web.own"), pid("web.shared"));
    }

    private long pid(String file) throws IOException {
        return Long.parseLong(Files.readString(directory.resolve(file)).strip());
    }

    @Test
    void otherResourcesOfTheSameKitRunOn() {
        new ScriptFiles(directory).restoring("leaky", "env -i setsid sleep 600 &");
        host.run("leaky", RESTORE, "web");
        host.run("leaky", RESTORE, "db");
        List<Long> database = host.processesOf("db");

        host.run("leaky", REMOVE, "web");

        assertThat(MarkedProcesses.find(host.guard)).containsAll(database).contains(host.client.pid());
    }

    @Test
    @Tag("safety")
    void aCheckLeavesNothingBehindEither() {
        new ScriptFiles(directory).checking("probe", "env -i setsid sleep 600 &");
        assertThat(host.run("probe", QUICK_CHECK, "web").outcome()).isEqualTo(Outcome.HEALTHY);
        assertThat(host.processesOf("web")).isEmpty();
    }

    @Test
    void norWhatHasLeftTheControlGroupOfTheCheck() throws IOException {
        new ScriptFiles(directory)
                .checking("probe", "echo 0 > " + mount() + "/cgroup.procs || exit 1; setsid sleep 600 &");
        assertThat(host.run("probe", QUICK_CHECK, "web").outcome()).isEqualTo(Outcome.HEALTHY);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(host.processesOf("web")).isEmpty());
    }

    /** Scripts print secrets, for instance with {@code set -x}. */
    @Test
    void theOutputOfScriptsIsPrivate() throws IOException {
        new ScriptFiles(directory).restoring("talks", "echo secret");
        host.run("talks", RESTORE, "web");
        Path output = directory.resolve("work/output");
        assertThat(mode(output)).isEqualTo("rwx------");
        assertThat(mode(output.resolve("web.restore.out"))).isEqualTo("rw-------");
        assertThat(mode(directory.resolve("letgo"))).isEqualTo("rwx------");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}

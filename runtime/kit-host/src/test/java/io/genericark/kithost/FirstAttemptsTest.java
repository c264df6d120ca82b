package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.FreePort;
import io.genericark.api.Ownership;
import io.genericark.api.Ownership.Cause;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.Answer;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kitclient.protocol.Observation.Detail;
import io.genericark.kitclient.protocol.Observation.Processes;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kithost.FirstAttempts.Attempt;
import io.genericark.kithost.FirstAttempts.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No first attempt is silently wrong when its stop fails, its start fails, or its service dies. The service is no child of the kit. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FirstAttemptsTest {
    private static final String SHOPCTL = """
            #!/bin/sh
            cd "$(dirname "$0")"
            echo "$1" >>calls
            [ ! -e "$1-fails" ] || { echo "cannot $1 the shop" >&2; exit 1; }
            case "$1" in
              start) [ ! -e running ] && touch running ;;
              stop) rm running ;;
              status) [ -e running ] || exit 3 ;;
            esac
            """;
    private static final String CARELESS = """
            export const kit = { %s };
            export function restore(ctx) { ctx.exec(['SHOPCTL', 'start']); }
            export function remove(ctx) { ctx.exec(['SHOPCTL', 'stop']); }
            export const quickCheck = (ctx) => ctx.exec(['SHOPCTL', 'status']).ok;
            """;

    private static final String RETURNING = """
            export const restore = (ctx) => ctx.exec(['SHOPCTL', 'start']);
            export const remove = (ctx) => ctx.exec(['SHOPCTL', 'stop']);
            export const quickCheck = (ctx) => %s;
            """;

    private static final Map<String, String> OTHERS = Map.of(
            "failover.js", CARELESS.formatted(""),
            "declared.js", CARELESS.formatted("checkAfterRemove: true"),
            "crashing.js", RETURNING.formatted("ctx.http('http://127.0.0.1:CLOSED/').status === 200"),
            "exempt.js", CARELESS.formatted("checkAfterRemove: false"),
            "remote.js", CARELESS.formatted("remote: true"),
            "address.js", CARELESS.formatted("address: true"),
            "pid.js",
                    "export const restore = (ctx) => ctx.spawn(['sleep', '1']);\nexport const remove = (ctx) => ctx.removeFile('SHOPCTL.pid');",
            "unchecked.js", "export const restore = () => false;\nexport const remove = (ctx) => ctx.exec(['false']);");

    private final Map<String, Answer> logged = new HashMap<>();
    private Path directory;
    private HostUnderTest host;

    @BeforeAll
    void startHost(@TempDir Path given) throws IOException {
        directory = given;
        for (Attempt attempt : FirstAttempts.ALL) {
            install(attempt);
        }
        for (var other : OTHERS.entrySet()) {
            install(new Attempt(other.getKey(), Verdict.WORKS, "", other.getValue()));
        }
        for (var kit : List.of("heir.js")) {
            install(new Attempt(kit, Verdict.WORKS, "", CARELESS.formatted("")));
        }
        install(new Attempt("sick.js", Verdict.WORKS, "", RETURNING.formatted("false")));
        for (int code : List.of(7, 22, 28)) {
            String check = "ctx.exec(['sh', '-c', 'exit " + code + "']).ok";
            install(new Attempt("curl" + code + ".js", Verdict.WORKS, "", RETURNING.formatted(check)));
        }
        install(new Attempt(
                "blind.js",
                Verdict.WORKS,
                "",
                "export const restore = () => false, remove = () => {}, quickCheck = () => true;"));
        install(new Attempt(
                "no-recover", Verdict.WORKS, "", "#!/bin/sh\ncase $1 in restore|remove|quickCheck) true ;; esac\n"));
        host = new HostUnderTest(directory, directory.resolve("scripts"), Python.GRAALPY);
        host.ready();
        await().atMost(Duration.ofMinutes(10))
                .until(() -> host.latest().refused().stream().noneMatch(RefusedFile::willBeRetried));
    }

    @AfterAll
    void endHost() {
        host.close();
    }

    private void install(Attempt attempt) throws IOException {
        var scripts = new ScriptFiles(directory);
        Path shopctl = Files.createDirectories(shop(attempt.kit())).resolve("shopctl");
        makeExecutable(Files.writeString(shopctl, SHOPCTL));
        String text = attempt.text()
                .replace("SHOPCTL", shopctl.toString())
                .replace("CLOSED", Integer.toString(FreePort.next()));
        var files = attempt.file().endsWith("/")
                ? Map.of("restore", "start", "remove", "stop", "quickCheck", "status")
                : Map.of("", "");
        for (var file : files.entrySet()) {
            Path written = scripts.file(attempt.file() + file.getKey(), text.replace("VERB", file.getValue()));
            if (text.startsWith("#!")) {
                makeExecutable(written);
            }
        }
    }

    private static void makeExecutable(Path file) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Path shop(String kit) {
        return directory.resolve("shops").resolve(kit);
    }

    /** Tells the kit-host what the cluster's log would. */
    private FromHost.Finished run(String kit, KitAction action) {
        var check = new CheckFacts(CheckFacts.Policy.AUTO, logged.getOrDefault(kit, Answer.NOT_ASKED), false);
        var finished = host.run(
                kit,
                action,
                kit,
                kit,
                HostUnderTest.facts(facts(Cause.START).ownership(), ActionTimeouts.DEFAULT, check),
                90_000);
        finished.observation().ifPresent(seen -> logged.put(kit, seen.whenStopped()));
        return finished;
    }

    private FromHost.Finished run(String kit, KitAction action, Cause cause, long timeoutMillis) {
        return host.run(kit, action, kit, kit, facts(cause), timeoutMillis);
    }

    private static ClusterFacts facts(Cause cause) {
        var ownership = new Ownership(Optional.of("node-a"), Optional.empty(), Optional.empty(), cause);
        return new ClusterFacts(ownership, Optional.empty(), Optional.empty());
    }

    private FromHost.Finished removeWithFailingStop(String kit) throws IOException {
        Path fault = Files.createFile(shop(kit).resolve("stop-fails"));
        var finished = run(kit, KitAction.REMOVE);
        Files.delete(fault);
        return finished;
    }

    private static void assertQuiet(FromHost.Finished finished, Outcome outcome) {
        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(outcome);
        assertThat(finished.warning()).isEmpty();
    }

    private static List<Attempt> with(Verdict verdict) {
        return FirstAttempts.ALL.stream()
                .filter(each -> each.verdict() == verdict)
                .toList();
    }

    static List<Attempt> working() {
        return with(Verdict.WORKS);
    }

    static List<Attempt> warned() {
        return with(Verdict.WARNED_AT_RESTORE);
    }

    static List<Attempt> listed() {
        return with(Verdict.LISTED);
    }

    static List<Attempt> notStarted() {
        return with(Verdict.NOT_STARTED);
    }

    @ParameterizedTest
    @MethodSource("working")
    void allThreeFaultsAreNoticed(Attempt attempt) throws IOException {
        String kit = attempt.kit();
        assertThat(linesOf(attempt)).isEmpty();

        Path fault = Files.createFile(shop(kit).resolve("start-fails"));
        assertThat(run(kit, KitAction.RESTORE).outcome()).isEqualTo(Outcome.BROKEN);
        Files.delete(fault);

        assertQuiet(run(kit, KitAction.RESTORE), Outcome.OK);
        assertQuiet(run(kit, KitAction.QUICK_CHECK), Outcome.HEALTHY);
        // if the remove hides its failure, the node finds that out by the check
        var seen = removeWithFailingStop(kit).observation().orElseThrow();
        assertThat(seen.processes()).isEqualTo(Processes.NONE);
        assertThat(seen.check()).isIn(Check.UNDECLARED, Check.PROMISED);
        assertThat(seen.whenStopped()).isEqualTo(Answer.FAILED);
        assertThat(seen.hasReleaseSteps()).isFalse();
        assertQuiet(run(kit, KitAction.QUICK_CHECK), Outcome.HEALTHY);
        assertQuiet(run(kit, KitAction.REMOVE), Outcome.OK);

        assertQuiet(run(kit, KitAction.RESTORE), Outcome.OK);
        Files.delete(shop(kit).resolve("running"));
        assertThat(run(kit, KitAction.QUICK_CHECK).outcome()).isEqualTo(Outcome.FAILED);
    }

    @ParameterizedTest
    @MethodSource("warned")
    void aCheckThatCannotFailIsWarnedAboutAtTheFirstRestore(Attempt attempt) throws IOException {
        String kit = attempt.kit();
        Path fault = Files.createFile(shop(kit).resolve("start-fails"));
        assertThat(run(kit, KitAction.RESTORE).outcome()).isEqualTo(Outcome.BROKEN);
        Files.delete(fault);

        var restored = run(kit, KitAction.RESTORE);

        assertThat(restored.outcome()).isEqualTo(Outcome.OK);
        assertThat(restored.warning()).contains(attempt.told(), "Next: ");
        assertThat(restored.observation().orElseThrow().whenStopped()).isEqualTo(Answer.NOT_ASKED);
        assertThat(removeWithFailingStop(kit).outcome()).isEqualTo(Outcome.BROKEN);
    }

    @ParameterizedTest
    @MethodSource("listed")
    void theListOfKitsSaysWhatToWrite(Attempt attempt) {
        assertThat(linesOf(attempt)).singleElement().asString().contains(attempt.told());
    }

    private List<String> linesOf(Attempt attempt) {
        String file = directory.resolve("scripts").resolve(attempt.file()).toString();
        return Stream.concat(
                        host.latest().refused().stream()
                                .filter(each -> each.file().equals(file))
                                .map(RefusedFile::reason),
                        host.latest().warnings().stream()
                                .filter(each -> each.file().equals(file))
                                .map(each -> each.text()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("notStarted")
    void aMistakeBeforeAnythingStartedNeedsNoRemove(Attempt attempt) {
        var restored = run(attempt.kit(), KitAction.RESTORE);

        assertThat(restored.outcome()).as(restored.reason()).isEqualTo(Outcome.NOT_STARTED);
        assertThat(restored.reason()).contains(attempt.told());
    }

    @Test
    void theCheckOverrulesAReturnedFailure() throws IOException {
        run("return-exec", KitAction.RESTORE); // proves the check
        Files.delete(shop("return-exec").resolve("running"));
        var removed = run("return-exec", KitAction.REMOVE);
        var probed = run("return-exec", KitAction.QUICK_CHECK);
        Path running = Files.createFile(shop("return-exec").resolve("running"));
        var restored = run("return-exec", KitAction.RESTORE);
        Files.delete(running);

        assertThat(removed.reason()).contains("ended with exit code 1");
        assertThat(List.of(detail(removed), detail(probed))).containsExactly(Detail.RETURNED_FAILURE, Detail.STOPPED);
        assertThat(restored.outcome()).isEqualTo(Outcome.OK);
        assertThat(restored.warning()).contains("finds the service running");
    }

    /** curl exits with 7 without a connection, with 22 after an HTTP error, and with 28 after a timeout. */
    @ParameterizedTest
    @CsvSource({"crashing, STOPPED", "sick, NONE", "curl7, STOPPED", "curl22, NONE", "curl28, NONE"})
    void afterAReturnedFailureOfARemoveTheCheckTellsACrashedServiceFromASickOne(String kit, Detail seen) {
        var removed = run(kit, KitAction.REMOVE);

        assertThat(removed.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(detail(removed)).isEqualTo(Detail.RETURNED_FAILURE);
        assertThat(detail(run(kit, KitAction.QUICK_CHECK))).isEqualTo(seen);
    }

    private static Detail detail(FromHost.Finished finished) {
        return finished.observation().orElseThrow().detail();
    }

    private static Answer whenStopped(FromHost.Finished finished) {
        return finished.observation().orElseThrow().whenStopped();
    }

    @Test
    void withoutACheckAReturnedFailureStandsAndAProcessIdIsNone() {
        assertThat(run("unchecked", KitAction.RESTORE).reason()).isEqualTo("restore returned false");
        assertThat(run("unchecked", KitAction.REMOVE).outcome()).isEqualTo(Outcome.BROKEN);

        var restored = run("pid", KitAction.RESTORE);

        assertThat(restored.outcome()).isEqualTo(Outcome.OK);
        assertThat(restored.warning()).contains("no exit code");
        assertThat(run("pid", KitAction.REMOVE).outcome()).isEqualTo(Outcome.OK);
    }

    @Test
    void aMoveRunsNoCheckFirst() {
        for (var cause : List.of(Cause.FAILOVER, Cause.SWITCHOVER)) {
            assertQuiet(run("failover", KitAction.RESTORE, cause, 90_000), Outcome.OK);
            assertQuiet(run("failover", KitAction.REMOVE), Outcome.OK);
        }

        assertThat(shop("failover").resolve("calls")).hasContent("start\nstop\nstart\nstop");
    }

    @Test
    void theTrustInACheckComesWithTheResource() {
        var known = HostUnderTest.facts(
                facts(Cause.START).ownership(),
                ActionTimeouts.DEFAULT,
                new CheckFacts(CheckFacts.Policy.AUTO, Answer.FAILED, false));

        var restored = host.run("heir", KitAction.RESTORE, "heir", "heir", known, 90_000);

        assertThat(whenStopped(restored)).isEqualTo(Answer.FAILED);
        assertThat(shop("heir").resolve("calls")).hasContent("start");
    }

    @Test
    void aCheckThatWasHealthyBeforeTheStartOverrulesNoFailure() {
        assertThat(run("blind", KitAction.RESTORE).outcome()).isEqualTo(Outcome.BROKEN);
    }

    @Test
    void aScriptThatWouldIgnoreRecoverHasNone() {
        assertThat(run("no-recover", KitAction.RECOVER).outcome()).isEqualTo(Outcome.UNSUPPORTED);
    }

    @ParameterizedTest
    @CsvSource({"declared, DECLARED_ON", "exempt, DECLARED_OFF", "remote, DECLARED_OFF", "address, DECLARED_OFF"})
    void aKitThatSettlesItsCheckIsNotCheckedBeforeItsStart(String kit, Check declared) {
        var restored = run(kit, KitAction.RESTORE);

        assertQuiet(restored, Outcome.OK);
        assertThat(restored.observation().orElseThrow().check()).isEqualTo(declared);
        assertThat(shop(kit).resolve("calls")).hasContent("start");
    }
}

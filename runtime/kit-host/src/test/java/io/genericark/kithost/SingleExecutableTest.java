package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.RECOVER;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.kitclient.protocol.FileWarning;
import io.genericark.kitclient.protocol.FromHost.Finished;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.ProcessStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Kits of one file in a real kit-host: as they were written for earlier versions, and while they are damaged. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SingleExecutableTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String INIT = """
            #!/bin/sh
            case "$1" in
              start) touch "DIR/$ARK_TAG" ;;
              stop) rm -f "DIR/$ARK_TAG" ;;
              status) test -e "DIR/$ARK_TAG" ;;
            esac
            """;

    private static final String DAEMON = """
            #!/bin/sh
            case "$1" in
              start | restart) sleep 600 & echo $! >"DIR/$ARK_TAG"; until grep -q sleep /proc/$!/comm; do :; done ;;
              stop) kill "$(cat "DIR/$ARK_TAG")" ;;
              status) echo "$HOME $USER $LOGNAME" >"DIR/account" ;;
            esac
            """;

    private static final String FUNCTIONS = """
            #!/bin/sh
            restore() { sleep 600 & echo $! >"DIR/$ARK_TAG"; }
            remove() { kill "$(cat "DIR/$ARK_TAG")"; }
            quickCheck() { [ ! -e "DIR/$ARK_TAG.3" ] || exit 3; }
            "$1"
            """;

    private Path directory = Path.of("");
    private HostUnderTest host;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        for (String name : List.of("garbled", "deleted", "mistyped", "truncated", "kept", "inherited")) {
            install(name, INIT);
            new ScriptFiles(directory).file(name + ".conf", "type = managed\nverbs = [start, stop, status]\n");
        }
        install("daemon", DAEMON);
        install("functions", FUNCTIONS);
        install("declared", FUNCTIONS);
        new ScriptFiles(directory).file("declared.conf", "verbs = ark\n");
        install("placeholder", "");
        host = new HostUnderTest(directory);
        host.ready();
    }

    @AfterAll
    void end() {
        host.close();
    }

    @Test
    void theCopyChecksAndReleasesAfterASyntaxError() throws Exception {
        succeeds("garbled", RESTORE);
        install("garbled", INIT.replace("case", "if then\ncase"));

        assertCopyIsInUse("garbled", "then");
    }

    @Test
    void theCopyChecksAndReleasesAfterTheScriptIsDeleted() throws Exception {
        succeeds("deleted", RESTORE);
        Files.delete(directory.resolve("scripts/deleted"));

        assertCopyIsInUse("deleted", "deleted");
    }

    @Test
    void theCopyChecksAndReleasesAfterAnEditThatFailsItsCheck() throws Exception {
        succeeds("mistyped", RESTORE);
        install("mistyped", INIT.replace("$ARK_TAG", "$ARK_TAG/none"));

        assertCopyIsInUse("mistyped", "only its new quickCheck fails");
    }

    @Test
    void aServiceThatAnEarlierVersionStartedWithoutAReleaseStepGetsOneAtItsNextCheck() throws Exception {
        succeeds("kept", RESTORE);
        host.release().remove("kept");
        Files.createFile(directory.resolve("inherited")); // of this kit, no copy was kept either

        for (String kit : List.of("kept", "inherited")) {
            assertThat(run(kit, QUICK_CHECK).outcome()).isEqualTo(Outcome.HEALTHY);
            assertThat(host.release().hasOwnSteps(kit)).as(kit).isTrue();
            assertReleases(kit);
        }
    }

    @Test
    void aScriptThatWasTruncatedIsNoPlaceholder() throws Exception {
        succeeds("truncated", RESTORE);
        install("truncated", "");

        assertCopyIsInUse("truncated", "is empty");

        succeeds("truncated", REMOVE);
        succeeds("truncated", RESTORE);
        assertThat(directory.resolve("truncated")).exists();
    }

    private void assertCopyIsInUse(String kit, String why) throws Exception {
        Finished check = run(kit, QUICK_CHECK);
        assertThat(check.outcome()).as(check.reason()).isEqualTo(Outcome.HEALTHY);
        assertThat(check.warning()).contains("the previous version stays in use", why);
        assertReleases(kit);
    }

    private void assertReleases(String kit) throws Exception {
        assertThat(new ProcessBuilder(host.releaseSteps(kit).getFirst()).start().waitFor())
                .isZero();

        assertThat(directory.resolve(kit)).doesNotExist();
        assertThat(run(kit, QUICK_CHECK).outcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void anEmptyFileIsAPlaceholderWithAWarning() {
        assertThat(succeeds("placeholder", RESTORE).warning()).contains("placeholder is empty");
        assertThat(run("placeholder", QUICK_CHECK).outcome()).isEqualTo(Outcome.HEALTHY);
        succeeds("placeholder", REMOVE);

        assertThat(fileWarnings("placeholder")).contains("is empty", "Next: ");
    }

    @Test
    void exitCode3OfAFunctionIsUnknownOnlyWhileTheDaemonIsIntact() throws Exception {
        succeeds("functions", RESTORE);
        assertThat(run("functions", QUICK_CHECK).outcome()).isEqualTo(Outcome.HEALTHY);
        Files.createFile(directory.resolve("functions.3"));

        Finished check = run("functions", QUICK_CHECK);
        assertThat(check.outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(check.reason()).contains("exit code 3", "verbs = ark");
        assertThat(fileWarnings("functions")).contains("exit code 3", "verbs = ark");

        long daemon = freeze("functions");
        assertThat(run("functions", QUICK_CHECK).outcome()).isEqualTo(Outcome.FAILED);
        kill("functions", daemon);
        assertThat(run("functions", QUICK_CHECK).outcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void exitCode3AlwaysFailsIfTheVerbsAreDeclared() throws IOException {
        succeeds("declared", RESTORE);
        assertThat(run("declared", QUICK_CHECK).outcome()).isEqualTo(Outcome.HEALTHY);
        Files.createFile(directory.resolve("declared.3"));

        assertThat(run("declared", QUICK_CHECK).outcome()).isEqualTo(Outcome.FAILED);
        assertThat(fileWarnings("declared")).isEmpty();
    }

    @Test
    void aRecoveryThatLeavesAFrozenProcessNextToItsNewOneIsReported() throws Exception {
        succeeds("daemon", RESTORE);
        long frozen = freeze("daemon");

        assertThat(succeeds("daemon", RECOVER).warning()).contains("second copy next to sleep (" + frozen + ")");
        assertThat(ProcessStat.isStopped(frozen)).isFalse();
    }

    /** The variables that this test has are passed on, and the others are filled in. */
    @Test
    void aScriptHasTheVariablesOfALogin() {
        assertThat(host.run("daemon", QUICK_CHECK, "other").outcome()).isEqualTo(Outcome.HEALTHY);

        String user = System.getProperty("user.name");
        assertThat(directory.resolve("account"))
                .hasContent(String.join(
                        " ",
                        System.getenv().getOrDefault("HOME", System.getProperty("user.home")),
                        System.getenv().getOrDefault("USER", user),
                        System.getenv().getOrDefault("LOGNAME", user)));
    }

    private long freeze(String tag) throws Exception {
        String pid = Files.readString(directory.resolve(tag)).strip();
        Path process = Path.of("/proc", pid);
        await().atMost(PATIENCE)
                .until(() -> Files.readString(process.resolve("comm")).equals("sleep\n"));
        assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + pid).start().waitFor())
                .isZero();
        await().atMost(PATIENCE).until(() -> ProcessStat.of(process).state() == 'T');
        return Long.parseLong(pid);
    }

    private void kill(String tag, long pid) {
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        await().atMost(PATIENCE).until(() -> !host.processesOf(tag).contains(pid));
    }

    private String fileWarnings(String kit) {
        return host.ready().warnings().stream()
                .filter(warning -> warning.file().endsWith("/" + kit))
                .map(FileWarning::text)
                .collect(Collectors.joining());
    }

    private void install(String name, String text) throws IOException {
        Path file = new ScriptFiles(directory).file(name, text.replace("DIR", directory.toString()));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Finished succeeds(String kit, KitAction action) {
        Finished finished = run(kit, action);
        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.OK);
        return finished;
    }

    private Finished run(String kit, KitAction action) {
        return host.run(kit, action, kit);
    }
}

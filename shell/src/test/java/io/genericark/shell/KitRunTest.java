package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.render.Page;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kit run} with real kit-hosts, next to a cluster that may use the kit. */
@Tag("long")
class KitRunTest {
    @TempDir
    private Path dir;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(dir.resolve("admin.sock"));
        Files.createDirectories(dir.resolve("scripts"));
        Files.writeString(dir.resolve("scripts/never-loaded.py"), "while True: pass\n");
        var kit = Files.writeString(dir.resolve("scripts/web.sh"), """
                #!/bin/sh
                echo "$1 of $ARK_TAG"
                case $1 in
                  restore) touch up ;;
                  remove) rm -f up ;;
                  quickCheck) test -e up ;;
                esac
                """);
        Files.setPosixFilePermissions(kit, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(dir.resolve("scripts/web.conf"), "parameters { port {} }");
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private Ran ark(String... args) {
        return Ran.ark(dir.resolve("admin.sock"), args);
    }

    private Ran run(String action) {
        return ark("kit", "run", dir + "/scripts/web.sh", action, "--state", dir + "/state", "--timeout", "2m");
    }

    private void createWeb() {
        assertThat(ark("resource", "create", "web", "--kit", "web.sh", "--param", "port=80")
                        .code())
                .isZero();
    }

    @Test
    void aStartThatSucceedsShowsNoCallStackOfAnEarlyCheck() throws IOException {
        Files.writeString(dir.resolve("scripts/slow.js"), """
                export const kit = { type: 'daemon' };
                export const restore = (ctx) => ctx.spawn(['sleep', '600']);
                export function quickCheck(ctx) {
                  if (ctx.exec(['mkdir', '%s/asked']).ok) throw new Error('not yet');
                  return true;
                }
                """.formatted(dir));

        var started = ark("kit", "run", dir + "/scripts/slow.js", "restore", "--state", dir + "/state");
        ark("kit", "run", dir + "/scripts/slow.js", "remove", "--state", dir + "/state");

        assertThat(started.out()).contains("restore: OK").doesNotContain("at quickCheck");
    }

    @Test
    void aStateNextToTheKitIsNotCopiedWithIt() throws IOException {
        var state = dir.resolve("scripts/state");

        for (var action : List.of("restore", "quickCheck")) {
            var ran = ark("kit", "run", dir + "/scripts/web.sh", action, "--state", state.toString());
            assertThat(ran.code()).as("%s", ran).isZero();
        }

        try (var files = Files.walk(state)) {
            assertThat(files.map(state::relativize).map(Path::toString)).noneMatch(file -> file.contains("/state/"));
        }
    }

    @Test
    void aWatchRepeatsTheActionAfterEachSaveAndOutlastsABrokenOne() throws Exception {
        var helper = Files.writeString(dir.resolve("scripts/words.js"), "export const word = 'first';");
        Files.writeString(dir.resolve("scripts/api.js"), """
                import { word } from './words.js';
                export const restore = () => {}, remove = () => {};
                export const quickCheck = (ctx) => { ctx.log.info('the word is', word); return true; };
                """);
        var said = new StringWriter();
        var writer = new PrintWriter(said, true);
        var console = new Console(writer, writer, () -> Page.PLAIN, Console.Person.NOBODY, new SteppedTime());
        var watching = Thread.ofPlatform()
                .start(() -> ArkCommandLine.execute(
                        console,
                        Map.of("ARK_SOCKET", dir + "/admin.sock"),
                        List.of(
                                "kit",
                                "run",
                                dir + "/scripts/api.js",
                                "quickCheck",
                                "--watch",
                                "--state",
                                dir + "/state")));
        try {
            awaitText(said, "the word is first");
            Files.writeString(helper, "export const word = (;");
            awaitText(said, "SyntaxError");
            Files.writeString(helper, "export const word = 'second';");
            awaitText(said, "the word is second");
        } finally {
            watching.interrupt();
            watching.join();
        }
        assertThat(said.toString()).containsOnlyOnce("the word is first");
    }

    private static void awaitText(StringWriter said, String text) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(said.toString()).contains(text));
    }

    @Test
    void whatARestoreStartsStaysForTheNextRun() {
        var restored = run("restore");
        assertThat(restored.out()).startsWith("  restore of web-trial\nrestore: OK (");
        assertThat(restored.err()).contains("no guard watches it");

        assertThat(run("quick_check").code()).isZero();
    }

    @Test
    void aResourceOfTheClusterIsNotLeftRunning() {
        createWeb();

        var restored = run("restore");

        assertThat(restored.out()).startsWith("  restore of web\nrestore: OK (");
        assertThat(restored.err()).contains("web was removed again");
        assertThat(dir.resolve("scripts/up")).doesNotExist();
    }

    @Test
    void whatTheClusterRunsIsNeitherStartedNorStopped() throws IOException {
        createWeb();
        assertThat(ark("resource", "start", "web", "--on", "node-a").code()).isZero();
        assertRefused(run("restore"), "the cluster runs web on node-a. Next: ark resource stop web");

        var up = Files.createFile(dir.resolve("scripts/up"));
        assertThat(run("remove").code()).isEqualTo(Exit.REFUSED.code());
        assertThat(up).exists();
    }

    @Test
    void unknownIsNotStopped() {
        cluster.loseQuorum();
        assertRefused(run("restore"), "no quorum");

        assertRefused(
                Ran.ark(dir.resolve("stopped.sock"), "kit", "run", dir + "/scripts/web.sh", "restore"),
                "the node does not say what the cluster runs");
    }

    private void assertRefused(Ran ran, String why) {
        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ran.err()).contains("restore was not run", why);
        assertThat(dir.resolve("scripts/up")).doesNotExist();
    }

    @Test
    void aCheckOfAResourceRunsInTheNode() {
        createWeb();

        var checked = ark("kit", "run", "web.sh", "quickCheck");

        assertThat(checked)
                .isEqualTo(new Ran(Exit.DEGRADED.code(), """
                + ctx.gate() = null
                quickCheck: UNKNOWN (7 ms)
                  quickCheck of web threw
                    at check (web.js:3)
                """, "running quickCheck of web in this node's kit-host\n"));
    }

    @Test
    void aNodeThatDoesNotAnswerIsMentioned() throws IOException {
        Files.createDirectories(dir.resolve("stopped/kit-host"));

        assertThat(Ran.ark(dir.resolve("stopped/admin.sock"), "kit", "docs", "no-such-kit")
                        .err())
                .contains("the node does not say which files it uses");
    }
}

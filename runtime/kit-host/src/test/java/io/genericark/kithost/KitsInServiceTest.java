package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.FromHost.Finished;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.files.Snapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a kit change under a resource that a real kit-host has restored. */
@Tag("long")
class KitsInServiceTest {
    private static final String HELD_BACK = "the previous version stays in use";

    @TempDir
    private Path directory;

    private ScriptFiles scripts;
    private HostUnderTest host;
    private Path kit;
    private Path service;

    @BeforeEach
    void restore() throws IOException {
        scripts = new ScriptFiles(directory);
        kit = directory.resolve("scripts/svc");
        service = directory.resolve("service");
        scripts.executable("svc", "restore", "touch " + service)
                .executable("svc", "remove", "rm -f " + service)
                .executable("svc", "letgo", "rm -f " + service)
                .executable("svc", "quickCheck", "test -e " + service);
        scripts.file("js.js", """
                export const restore = () => {}, remove = () => {};
                export const quickCheck = () => true;
                """);
        host = new HostUnderTest(directory);
        assertThat(run(RESTORE).outcome()).isEqualTo(Outcome.OK);
    }

    @AfterEach
    void end() {
        host.close();
    }

    @Test
    void aBrokenOrIncompleteVersionDoesNotReplaceTheOneInService() throws IOException {
        String hash = hash();
        assertThat(host.latest().heldBack()).isEmpty();
        Files.setPosixFilePermissions(kit.resolve("quickCheck"), PosixFilePermissions.fromString("rw-r--r--"));
        assertHeldBack("quickCheck is not executable");

        Files.delete(kit.resolve("quickCheck"));
        assertHeldBack("has lost quickCheck");
        host.describe("svc");
        assertThat(hash())
                .as("other nodes are compared with the version in use")
                .isEqualTo(hash);
        assertThat(host.latest().heldBack()).containsExactly("r");

        scripts.executable("svc", "quickCheck", "tset -e " + service);
        assertHeldBack("only its new quickCheck fails");

        scripts.executable("svc", "quickCheck", "test -e " + service).executable("svc", "remove", "if true; then");
        assertHeldBack("svc/remove");

        Files.delete(service);
        assertThat(run(QUICK_CHECK).outcome()).as("it is still monitored").isEqualTo(Outcome.FAILED);
    }

    @Test
    void aGoodEditTakesEffectAndIsTheVersionToFallBackOn() throws IOException {
        Path more = Files.createFile(directory.resolve("more"));
        scripts.executable("svc", "quickCheck", "test -e " + more);
        assertThat(run(QUICK_CHECK))
                .extracting(Finished::outcome, Finished::warning)
                .containsExactly(Outcome.HEALTHY, "");

        Files.delete(more);
        assertThat(run(QUICK_CHECK).outcome()).isEqualTo(Outcome.FAILED);
        Snapshots.delete(kit);
        assertThat(run(QUICK_CHECK).outcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void aDeletedKitChecksReleasesAndRemovesAlsoInAnotherKitHost() throws IOException {
        assertThat(host.run("js", RESTORE, "j").outcome()).isEqualTo(Outcome.OK);
        Snapshots.delete(kit);
        Files.delete(directory.resolve("scripts/js.js"));
        assertHeldBack("svc");

        host.close();
        host = new HostUnderTest(directory);

        assertHeldBack("it is no longer in");
        assertThat(Path.of(host.releaseSteps("r").getFirst().getFirst())).isExecutable();
        assertThat(host.run("js", QUICK_CHECK, "j").warning()).contains(HELD_BACK);
        assertThat(host.run("js", REMOVE, "j").outcome()).isEqualTo(Outcome.OK);
        assertThat(run(REMOVE).outcome()).isEqualTo(Outcome.OK);
        assertThat(service).doesNotExist();
        assertThat(directory.resolve("state/kits/in-service")).isEmptyDirectory();
        assertThat(run(RESTORE).outcome()).isEqualTo(Outcome.NOT_STARTED);
    }

    @Test
    void whenAnEditedRemoveFailsThePreviousOneRemoves() {
        scripts.executable("svc", "remove", "exit 1");

        assertThat(run(REMOVE).outcome()).isEqualTo(Outcome.OK);
        assertThat(service).doesNotExist();
    }

    @Test
    void theLastGoodVersionAlsoRestoresAndACheckThatCannotStartIsUnknown() throws IOException {
        assertThat(run(REMOVE).outcome()).isEqualTo(Outcome.OK);
        Files.setPosixFilePermissions(kit.resolve("quickCheck"), PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(run(QUICK_CHECK).outcome()).isEqualTo(Outcome.UNKNOWN);
        Finished restore = run(RESTORE);
        assertThat(restore.outcome()).as(restore.reason()).isEqualTo(Outcome.OK);
        assertHeldBack("quickCheck is not executable");
    }

    @Test
    void whenAnUntriedRestoreThrowsItsErrorLeadsBackToTheVersionThatStartedTheService() throws Exception {
        String source = """
                import { start } from './lib/start.js';
                export const restore = start, recover = start, remove = () => {}, quickCheck = () => true;
                """;
        scripts.file("api.js", source);
        Path helper = scripts.file("lib/start.js", "export const start = (ctx) => { ctx.exec(['true']); };");
        assertThat(host.run("api", RESTORE, "a").outcome()).isEqualTo(Outcome.OK);
        assertThat(host.run("api", QUICK_CHECK, "a").outcome()).isEqualTo(Outcome.HEALTHY);

        scripts.file("lib/start.js", "export const start = (ctx) => { ctx.spwan(['true']); };");
        host.describe("api");
        assertThat(host.run("api", QUICK_CHECK, "a").warning())
                .as("the edit is adopted")
                .isEmpty();
        assertThat(host.run("api", KitAction.RECOVER, "a").reason()).contains("To go back");
        assertThat(host.run("api", REMOVE, "a").outcome()).isEqualTo(Outcome.OK);
        host.close();
        host = new HostUnderTest(directory);

        String reason = host.run("api", RESTORE, "a").reason();
        assertThat(reason).contains("spwan", "has never started the service").endsWith(" && ark kit push api");
        String command = reason.substring(reason.indexOf("cp -rf"), reason.indexOf(" && ark"));
        assertThat(new ProcessBuilder("sh", "-c", command).inheritIO().start().waitFor())
                .isZero();
        assertThat(helper).content().contains("ctx.exec");
        host.describe("api");
        assertThat(host.run("api", RESTORE, "a").outcome()).isEqualTo(Outcome.OK);
    }

    @Test
    void onlyAVersionThatHasNeverStartedTheServiceIsBlamed() throws IOException {
        Path obstacle = directory.resolve("obstacle");
        scripts.executable("svc", "restore", "test ! -e " + obstacle + " && touch " + service);
        assertThat(run(REMOVE).outcome()).isEqualTo(Outcome.OK);
        assertThat(run(RESTORE).outcome()).isEqualTo(Outcome.OK);
        assertThat(run(QUICK_CHECK).outcome()).isEqualTo(Outcome.HEALTHY);
        assertThat(run(REMOVE).outcome()).isEqualTo(Outcome.OK);

        Files.createFile(obstacle);
        assertThat(run(RESTORE).reason()).contains("exit").doesNotContain("never started");

        scripts.executable("svc", "restore", "tuoch " + service);
        assertThat(run(RESTORE).reason()).contains("To go back", "kits/started/svc/.");
    }

    @Test
    void aNodeThatHasNeverStartedTheServiceNamesWhatTheLastPushHasReplaced() {
        scripts.file(".replaced/api/9/api.js", "older");
        scripts.file(".replaced/api/10/api.js", "previous");
        scripts.file("api.js", "export const restore = (ctx) => ctx.spwan(['true']), remove = () => {};");

        assertThat(host.run("api", RESTORE, "a").reason()).contains("If a push is the cause", ".replaced/api/10/.");
    }

    private void assertHeldBack(String why) {
        Finished check = run(QUICK_CHECK);
        assertThat(check.outcome()).as(check.reason()).isEqualTo(Outcome.HEALTHY);
        assertThat(check.warning()).contains(HELD_BACK, why);
    }

    private String hash() {
        host.ready();
        return host.latest().kits().stream()
                .filter(each -> each.descriptor().name().equals("svc"))
                .findFirst()
                .orElseThrow()
                .hash();
    }

    private Finished run(KitAction action) {
        return host.run("svc", action, "r");
    }
}

package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.PLAN;
import static io.genericark.kitclient.protocol.KitAction.PREFLIGHT;
import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parameters that are given as {@code secret:NAME}, in a real kit-host. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("ci")
class SecretParametersTest {

    private static final String SECRET = "it's a \"battery\" staple";
    private static final String SCRIPT = """
            export const kit = {
              needs: ['exec', 'files'],
              parameters: { password: { type: 'text' }, port: { type: 'integer', default: 80 } },
            };
            const say = (ctx) => {
              const p = ctx.parameters.password;
              ctx.log.info('log', p, JSON.stringify({ p }), encodeURIComponent(p));
              ctx.warn('warned of ' + p);
              return p;
            };
            export function restore(ctx) {
              ctx.writeFile('DIR/conf', say(ctx), { mode: '600' });
              if (ctx.readFile('DIR/conf') !== ctx.parameters.password) throw new Error('not what was written');
              throw new Error(ctx.parameters.port + 1 + ' is wrong for ' + ctx.parameters.password);
            }
            export function remove(ctx) { ctx.letGo(['/bin/logout', ctx.parameters.password]); }
            export const plan = (ctx) => ['log in with ' + say(ctx)];
            export const preflight = (ctx) => [{ severity: 'ok', what: say(ctx), why: say(ctx), next: say(ctx) }];
            export const quickCheck = (ctx) => ({ health: 'failed', reason: say(ctx) });
            """;

    private Path directory;
    private HostUnderTest host;

    @BeforeAll
    void start(@TempDir Path given) throws IOException {
        directory = given;
        ScriptFiles scripts = new ScriptFiles(given);
        scripts.file("login.js", SCRIPT.replace("DIR", given.toString()));
        scripts.restoring(
                "shell",
                "set -x; : \"$ARK_PARAM_INFO\"; echo \"$ARK_PARAM_INFO\"; test \"$ARK_PARAM_INFO\" = \"$(cat ../../secrets/db)\" || exit 7");
        secret("db", SECRET + "\n", "rw-------");
        secret("port", "8080", "rw-------");
        secret("word", "eighty", "rw-------");
        secret("open", SECRET, "rw-r--r--");
        host = new HostUnderTest(given);
    }

    private void secret(String name, String text, String mode) throws IOException {
        Path file = Files.createDirectories(directory.resolve("secrets")).resolve(name);
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    @AfterAll
    void end() {
        host.close();
    }

    private FromHost.Finished run(KitAction action, Map<String, String> parameters) {
        return host.run("login", action, "login", parameters, 1, 90_000);
    }

    @Test
    void theKitGetsTheValueAndPeopleDoNot() throws IOException {
        var finished = run(RESTORE, Map.of("password", "secret:db", "port", "secret:port"));
        assertThat(finished.reason()).contains("8081 is wrong for ***");
        assertThat(directory.resolve("conf")).hasContent(SECRET);
        var all = List.of(
                finished,
                run(PLAN, Map.of("password", "secret:db")),
                run(PREFLIGHT, Map.of("password", "secret:db")),
                run(QUICK_CHECK, Map.of("password", "secret:db")),
                host.run("shell", RESTORE, "shell", Map.of("info", "secret:db"), 1, 90_000));
        assertThat(all.getLast().outcome()).as(all.getLast().reason()).isEqualTo(Outcome.OK);
        assertThat(all).extracting(FromHost.Finished::toString).noneMatch(text -> text.contains("staple"));
        assertThat(all.subList(0, 4)).extracting(FromHost.Finished::toString).allMatch(text -> text.contains("***"));
        assertThat(host.log).extracting(FromHost.LogLine::text).contains("log *** {\"p\":\"***\"} ***");
        Files.delete(directory.resolve("conf"));
        assertNoFileHolds("staple");
    }

    private void assertNoFileHolds(String text) throws IOException {
        try (var files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.startsWith(directory.resolve("secrets"))) {
                    assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
                            .as("%s", file)
                            .doesNotContain(text);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "secret:none, /none does not exist",
        "secret:open, chmod 600",
    })
    void withoutItsSecretNothingIsStarted(String password, String why) {
        var restored = run(RESTORE, Map.of("password", password));
        assertThat(restored.outcome()).isEqualTo(Outcome.NOT_STARTED);
        assertThat(restored.reason()).contains("parameter password has no value", why, "Next:");
        assertThat(directory.resolve("conf")).doesNotExist();

        assertThat(run(QUICK_CHECK, Map.of("password", password)).outcome()).isEqualTo(Outcome.UNKNOWN);

        var preflight = run(PREFLIGHT, Map.of("password", password));
        assertThat(preflight.outcome()).isEqualTo(Outcome.OK);
        assertThat(preflight.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.severity().name()).isEqualTo("ERROR");
            assertThat(finding.what()).contains("parameter password has no value");
        });
    }

    @Test
    void aSecretThatIsNoNumberIsRefusedForANumberWithoutBeingShown() {
        var finished = run(RESTORE, Map.of("password", "x", "port", "secret:word"));
        assertThat(finished.outcome()).isEqualTo(Outcome.NOT_STARTED);
        assertThat(finished.reason()).contains("parameter port: '***' cannot be read; give a whole number");
    }

    @Test
    void aTextThatOnlyBeginsLikeASecretIsATextAsItEverWas() {
        assertThat(run(RESTORE, Map.of("password", "secret:// vault")).reason())
                .as("a password in clear text is masked, too")
                .contains("81 is wrong for ***");
    }

    @Test
    void aReleaseStepMayNotHoldTheValue() {
        var finished = run(KitAction.REMOVE, Map.of("password", "secret:db"));
        assertThat(finished.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(finished.reason()).contains("a release step contains the value of a secret parameter");
    }
}

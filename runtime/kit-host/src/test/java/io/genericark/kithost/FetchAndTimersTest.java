package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.PLAN;
import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.RefusedFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code fetch} and the timers obey the rules of {@code ctx}, in a real kit-host process that all tests share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class FetchAndTimersTest {
    private static final long AMPLE_MILLIS = 60_000;
    private static final String SECRET = "correct horse/battery staple";

    private Path directory;
    private HostUnderTest host;
    private WebServer server;
    private int closedPort;

    @BeforeAll
    void startHost(@TempDir Path given) throws IOException {
        directory = given;
        server = new WebServer();
        closedPort = WebServer.closedPort();
        ScriptFiles scripts = new ScriptFiles(directory);
        String body = """
                parameters: { code: {} } };
                const run = (ctx) => new (async () => {}).constructor('ctx', ctx.param('code'))(ctx);
                export const restore = async (ctx) => ctx.warn(JSON.stringify((await run(ctx)) ?? null));
                export const remove = run, quickCheck = run, plan = run;
                """;
        scripts.file("web.js", "export const kit = { " + body);
        scripts.file("offline.js", "export const kit = { needs: ['files'], " + body);
        scripts.file("remote.js", "export const kit = { remote: true, " + body);
        scripts.file("trusted.js", "export const kit = { needs: ['exec', 'network', 'secrets'], " + body);
        String actions = "\nexport const restore = () => {}, remove = () => {};";
        scripts.file("early-fetch.js", "await fetch('" + server.url() + "/loading');" + actions);
        scripts.file("early-timer.js", "setInterval(() => {}, 10);" + actions);
        scripts.file("lines.js", """
                export const restore = async () => {
                  await fetch('http://127.0.0.1:%d/');
                };
                export function remove() { setTimeout(() => {}, 600000); }
                export const quickCheck = () => fetch('%s/hang', { signal: AbortSignal.timeout(5) });
                """.formatted(closedPort, server.url()));
        scripts.file("own-names.js", """
                const URL = 'mine', performance = 1, TextEncoder = 2;
                var Response = 'also mine';
                let console = 3;
                class Headers {}
                function fetch(ctx) { return ctx.tag; }
                function setTimeout(work) { work(); }
                function restore(ctx) { setTimeout(() => ctx.warn([URL, Response, fetch(ctx)].join())); }
                function remove() {}
                """);
        scripts.file("polyfills.js", "globalThis.URL ??= 'url'; ");
        scripts.file("fallbacks.js", """
                import './polyfills.js';
                export const kit = { needs: ['exec'] };
                export function restore(ctx) {
                  if (typeof fetch === 'undefined') globalThis.fetch = () => 'fetch';
                  const clock = typeof performance === 'object' ? 'ours' : 'clock';
                  ctx.warn([fetch.length, typeof URL, clock].join());
                }
                export const remove = () => {};
                export const quickCheck = () => require('node:net');
                """);
        Path secret = Files.createDirectories(directory.resolve("secrets")).resolve("db");
        Files.writeString(secret, SECRET);
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
        host = new HostUnderTest(directory);
        assertThat(value("return (await fetch('URL/')).text()")).isEqualTo("\"hello\""); // loads the classes
    }

    @AfterEach
    void noSocketOutlivesItsActionAndTheKitHostLivesOn() {
        await().atMost(Duration.ofMinutes(1)).until(server.connections::isEmpty);
        assertThat(host.death).isNotDone();
    }

    @AfterAll
    void endHost() throws IOException {
        host.close();
        server.close();
    }

    private FromHost.Finished run(String kit, KitAction action, String code, long millis) {
        String filled = code.replace("URL", server.url()).replace("CLOSED", "http://127.0.0.1:" + closedPort);
        return host.run(kit, action, kit, Map.of("code", filled), 1, millis);
    }

    private String value(String code) {
        FromHost.Finished finished = run("web", RESTORE, code, AMPLE_MILLIS);
        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.OK);
        return finished.warning();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            (await fetch('URL/')).ok                                            | HEALTHY    | ""
            (await fetch('URL/status/503')).ok                                  | FAILED     | returned false
            fetch('URL/')                                                       | HEALTHY    | ""
            fetch('URL/status/503')                                             | FAILED     | the status 503
            (await fetch('CLOSED/')).ok                                         | FAILED     | connection refused
            (await fetch('URL/close')).ok                                       | UNANSWERED | /close failed
            (await fetch('URL/cut')).text()                                     | UNANSWERED | /cut failed
            fetch('URL/hang', { signal: AbortSignal.timeout(200) })             | UNANSWERED | /hang failed: no answer within 200 ms
            fetch('URL/hang', { signal: AbortSignal.timeout('0.2s') })          | UNANSWERED | no answer within 200 ms
            (await fetch('URL/drip', { signal: AbortSignal.timeout(500) })).text() | UNANSWERED | no answer within 500 ms
            ctx.http('URL/endless', { timeout: '1m' }).ok                       | HEALTHY    | ""
            JSON.parse(ctx.http('URL/echo', { headers: { Host: 'shop.test' } }).body).headers.host === 'shop.test' | HEALTHY | ""
            (await (await fetch('URL/echo', { headers: { Host: 'shop.test' } })).json()).headers.host === 'shop.test' | HEALTHY | ""
            ctx.http('URL/', { headers: { a: 'b' + String.fromCharCode(10) + 'c: d' } }) | UNKNOWN | does not allow
            (await fetch('URL/endless')).ok                                     | HEALTHY    | ""
            (await fetch('URL/endless')).text()                                 | UNKNOWN    | only 4 MiB
            Promise.all([...Array(40)].map(async () => (await fetch('URL/endless')).text())) | UNKNOWN | only 4 MiB
            fetch('URL/endless-head')                                           | UNKNOWN    | /endless-head failed
            (await (await fetch('URL/deflate')).text()) === 'packed'            | HEALTHY    | ""
            (await (await fetch('URL/raw-deflate')).text()) === 'packed'        | HEALTHY    | ""
            (await (await fetch('URL/encoded/identity,x-gzip')).text()) === 'packed' | HEALTHY | ""
            (await fetch('URL/encoded/br')).ok                                  | HEALTHY    | ""
            (await fetch('URL/encoded/br')).text()                              | UNKNOWN    | is encoded as br
            fetch('URL/circle')                                                 | UNKNOWN    | more than 20 redirects
            fetch('URL/redirect/302?file:///nowhere')                           | UNKNOWN    | must start with http://
            Promise.all([...Array(257)].map(() => fetch('URL/hang')))           | UNKNOWN    | 256 requests are waiting
            fetch('localhost:80')                                               | UNKNOWN    | must start with http://
            ctx.waitUntil(() => fetch('CLOSED/'), { timeout: '2s' })            | FAILED     | connection refused
            ctx.waitUntil(() => fetch('URL/hang'), { timeout: 300 })            | UNANSWERED | the function has not returned
            """)
    void whatARequestMeansInACheck(String expression, Outcome outcome, String reason) {
        FromHost.Finished finished = run("web", QUICK_CHECK, "return " + expression, AMPLE_MILLIS);

        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(outcome);
        assertThat(finished.reason()).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ctx.http('TARGET').ok", "(await fetch('TARGET')).ok"})
    void aCheckFailsOnceItsServiceAcceptsNoNewClient(String expression) throws IOException {
        ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        try (WebServer service = new WebServer(listener)) {
            String code = "return " + expression.replace("TARGET", service.url());
            assertThat(run("web", QUICK_CHECK, code, AMPLE_MILLIS).outcome()).isEqualTo(Outcome.HEALTHY);

            listener.close();

            assertThat(run("web", QUICK_CHECK, code, AMPLE_MILLIS).outcome()).isEqualTo(Outcome.FAILED);
            await().atMost(Duration.ofMinutes(1)).until(service.connections::isEmpty);
        }
    }

    @Test
    void aCheckReachesEveryAddressOfAName(@TempDir Path own) throws IOException {
        Path hosts = Files.writeString(own.resolve("hosts"), "127.0.0.2 shop.test\n127.0.0.1 shop.test\n");
        new ScriptFiles(own).file("shop.js", """
                export const restore = () => {}, remove = () => {};
                export const quickCheck = async (ctx) => ctx.tcpConnect('shop.test', %1$d, '1m')
                  && ctx.http('http://shop.test:%1$d/', { timeout: '1m' }).ok && (await fetch('http://shop.test:%1$d/')).ok;
                """.formatted(server.port()));
        try (var ownHost = new HostUnderTest(own, List.of("-Djdk.net.hosts.file=" + hosts))) {
            FromHost.Finished finished = ownHost.run("shop", QUICK_CHECK, "shop", Map.of(), 1, AMPLE_MILLIS);

            assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.HEALTHY);
        }
    }

    @Test
    void aRefusedConnectionSaysNothingInARemoteKit() {
        assertThat(run("remote", QUICK_CHECK, "return fetch('CLOSED/')", AMPLE_MILLIS)
                        .outcome())
                .isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void anErrorNamesTheRequestAndTheLineOfTheKit() {
        assertThat(host.run("lines", RESTORE, "lines").reason())
                .isEqualTo("GET http://127.0.0.1:" + closedPort + "/ failed: connection refused: at lines.js:2");
        assertThat(host.run("lines", QUICK_CHECK, "lines").reason())
                .endsWith("a timeout of 5 means 5 milliseconds; for seconds, write '5s'): at lines.js:5");
    }

    @Test
    void aWriteWithoutAnAnswerMayHaveBeenDone() {
        String request = "await fetch('URL/hang', { method: '%s', signal: AbortSignal.timeout(200) })";

        assertThat(run("web", RESTORE, request.formatted("POST"), AMPLE_MILLIS).outcome())
                .isEqualTo(Outcome.INDETERMINATE);
        assertThat(run("web", RESTORE, request.formatted("GET"), AMPLE_MILLIS).outcome())
                .isEqualTo(Outcome.TRANSIENT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "await fetch('URL/hang')",
                "await fetch('URL/drip-head')",
                "await (await fetch('URL/drip')).text()",
                "for (;;) await fetch('URL/hang').catch(() => {})",
                "await new Promise((resolve) => setTimeout(resolve, 600000))",
                "await new Promise(() => setInterval(() => {}, 1))",
                "await new Promise(() => setTimeout(() => { for (;;); }))",
            })
    void theDeadlineEndsEveryWait(String code) {
        assertThat(run("web", QUICK_CHECK, code, 700).outcome()).isEqualTo(Outcome.UNANSWERED);
    }

    @Test
    void aTimeoutNamesTheRequestThatWasAwaited() {
        FromHost.Finished finished = run("web", RESTORE, "await fetch('URL/hang')", 2_000);

        assertThat(finished.outcome()).isEqualTo(Outcome.TIMED_OUT);
        assertThat(finished.reason()).contains("while it waited for GET " + server.url() + "/hang");
    }

    @Test
    void anActionEndsWithItsPromiseAndCancelsTheRest() {
        Path file = directory.resolve("late");

        assertThat(value("""
                setTimeout(() => ctx.writeFile('%s', 'late'), 600000);
                setInterval(() => {}, 5);
                fetch('URL/hang', { method: 'POST' });
                return Promise.race([fetch('URL/hang'), fetch('URL/').then((response) => response.text())]);
                """.formatted(file))).isEqualTo("\"hello\"");
        assertThat(host.run("lines", KitAction.REMOVE, "lines").outcome()).isEqualTo(Outcome.OK);

        assertThat(file).doesNotExist();
        assertThat(host.lastLinesOf("web"))
                .contains("POST " + server.url() + "/hang was cancelled, because the action has ended")
                .doesNotContain("GET " + server.url() + "/hang was cancelled", "setInterval was cancelled");
        assertThat(host.lastLinesOf("lines")).contains("setTimeout was cancelled");
    }

    @Test
    void aLoopThatNeverReadsItsResponsesCanPollForEver() {
        assertThat(value("""
                const first = await fetch('URL/');
                for (let i = 0; i < 260; i++) await fetch('URL/');
                return first.text().catch((e) => e.message);
                """)).contains("keeps only 256 unread responses");
    }

    @Test
    void fetchNeedsTheNetworkAndATimerGainsNothing() {
        FromHost.Finished fetched = run("offline", RESTORE, "await fetch('URL/forbidden')", AMPLE_MILLIS);
        FromHost.Finished timed =
                run("offline", RESTORE, "await new Promise(() => setTimeout(() => ctx.exec(['true'])))", AMPLE_MILLIS);

        assertThat(fetched.outcome()).isEqualTo(Outcome.DENIED);
        assertThat(fetched.reason()).startsWith("fetch was refused").contains("add 'network' to needs");
        assertThat(server.requests).doesNotContain("GET /forbidden");
        assertThat(timed.reason()).startsWith("ctx.exec was refused");
    }

    @Test
    void aPlanMayAskButChangesNothingFromATimerOrAResponse() {
        Path file = directory.resolve("planned");
        String write = "() => ctx.writeFile('" + file + "', 'x')";

        assertThat(run("web", PLAN, "return [await (await fetch('URL/')).text()]", AMPLE_MILLIS)
                        .outcome())
                .isEqualTo(Outcome.OK);
        assertThat(run("web", PLAN, "await new Promise(() => setTimeout(" + write + "))", AMPLE_MILLIS)
                        .reason())
                .contains("a dry run must not change anything");
        assertThat(run("web", PLAN, "await fetch('URL/').then(" + write + ")", AMPLE_MILLIS)
                        .reason())
                .contains("a dry run must not change anything");
        assertThat(file).doesNotExist();
    }

    @Test
    void aSecretOfAProgramIsMaskedInAResponse() {
        FromHost.Finished finished = run("trusted", RESTORE, """
                ctx.exec(['true'], { secretEnv: { PASSWORD: 'db' } });
                const echo = await (await fetch('URL/echo', { method: 'PUT', body: '%s' })).json();
                return echo.body === '***';
                """.formatted(SECRET), AMPLE_MILLIS);

        assertThat(finished.warning()).as(finished.reason()).isEqualTo("true");
    }

    @Test
    void theTraceShowsRequestsAndTimersWithoutSecrets() {
        String code = """
                ctx.exec(['true'], { secretEnv: { PASSWORD: 'db' } });
                await (await fetch('%s/?key=%s')).text();
                await new Promise((resolve) => setTimeout(resolve, 3));
                """.formatted(server.url(), SECRET);

        host.trace("trusted", RESTORE, "traced", Map.of("code", code));

        assertThat(host.lastLinesOf("traced"))
                .containsSubsequence(
                        "fetch(GET " + server.url() + "/?key=***) = status 200", "= body hello", "setTimeout(3) fired")
                .doesNotContain("battery");
    }

    @Test
    void loadingAKitStartsNothing() {
        assertThat(host.ready().refused())
                .extracting(RefusedFile::reason)
                .satisfiesExactlyInAnyOrder(
                        reason -> assertThat(reason).contains("fetch cannot be used while", "early-fetch.js:1"),
                        reason -> assertThat(reason).contains("setInterval cannot be used while", "early-timer.js:1"));
        assertThat(server.requests).doesNotContain("GET /loading");
    }

    @Test
    void aKitKeepsItsOwnDefinitionsOfTheseNames() {
        FromHost.Finished finished = host.run("own-names", RESTORE, "own");

        assertThat(finished.warning()).as(finished.reason()).isEqualTo("mine,also mine,own");
    }

    @Test
    void aKitThatTestsForANameFindsIt() {
        FromHost.Finished finished = host.run("fallbacks", RESTORE, "fallbacks");

        assertThat(finished.warning()).as(finished.reason()).isEqualTo("2,function,ours");
    }

    @Test
    void theErrorOfRequireNamesTheCallForThatModule() {
        assertThat(host.run("fallbacks", QUICK_CHECK, "required").reason()).contains("ctx.tcpConnect");
    }

    @Test
    void waitUntilAwaitsAnAsyncFunction() {
        assertThat(value("""
                let n = 0;
                return ctx.waitUntil(async () => (await fetch(++n < 3 ? 'CLOSED/' : 'URL/')).ok && n, { interval: '1ms' });
                """)).isEqualTo("3");
    }
}

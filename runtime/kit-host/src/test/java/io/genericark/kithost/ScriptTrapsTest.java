package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times, certificates, name servers and logged errors in the calls of {@code ctx}, in a kit-host that all tests share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class ScriptTrapsTest {
    private static final String PASSWORD = "changeit";

    private HostUnderTest host;
    private WebServer plain;
    private WebServer secure;
    private DatagramSocket frozenNameServer;

    @SuppressWarnings("NullAway.Init") // made by selfSigned
    private Path certificate;

    @BeforeAll
    void startHost(@TempDir Path directory) throws Exception {
        new ScriptFiles(directory).file("calls.js", """
                export const kit = { parameters: { code: {} } };
                const run = (ctx) => new Function('ctx', 'return ' + ctx.param('code'))(ctx);
                export const restore = run, remove = run, quickCheck = run;
                """);
        host = new HostUnderTest(directory);
        plain = new WebServer();
        secure = new WebServer(selfSigned(directory)
                .getServerSocketFactory()
                .createServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        frozenNameServer = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    }

    private SSLContext selfSigned(Path directory) throws IOException, InterruptedException, GeneralSecurityException {
        Path file = directory.resolve("server.p12");
        Process keytool = new ProcessBuilder(
                        Path.of(Objects.requireNonNull(System.getProperty("java.home")), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "server",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=shop",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        PASSWORD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(keytool.waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        certificate = Files.writeString(
                directory.resolve("server.pem"),
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(Objects.requireNonNull(keys.getCertificate("server"))
                                        .getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        return tls;
    }

    @AfterAll
    void endHost() throws IOException {
        host.close();
        plain.close();
        secure.close();
        frozenNameServer.close();
    }

    private FromHost.Finished run(KitAction action, String tag, String expression) {
        String code = expression
                .replace("PLAIN", plain.url())
                .replace("SECURE", String.valueOf(secure.port()))
                .replace("FROZEN", "127.0.0.1:" + frozenNameServer.getLocalPort())
                .replace("PEM", certificate.toString());
        return host.run("calls", action, tag, Map.of("code", code), 1, 60_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ctx.http('PLAIN/', { timeout: '1m' }).ok                                   | HEALTHY    | ""
            ctx.http('PLAIN/status/503', { timeout: '1m' }).ok                         | FAILED     | returned false
            ctx.http('PLAIN/status/503', { timeout: '1m' })                            | FAILED     | the status 503
            ctx.http('PLAIN/hang', { timeout: '0.2s' })                                | UNANSWERED | no answer within 200 ms
            ctx.http('PLAIN/hang', { timeout: 5 })                                     | UNANSWERED | 5 means 5 milliseconds; for seconds, write '5s'
            ctx.http('PLAIN/', { timeout: 'soon' })                                    | UNKNOWN    | a time such as '500ms'
            ctx.exec(['sleep', '600'], { timeout: 5 }).ok                              | FAILED     | after ctx.exec timed out (a timeout of 5 means
            ctx.exec(['sleep', '600'], { timeout: 5 })                                 | UNANSWERED | 5 means 5 milliseconds
            ctx.waitUntil(() => false, { timeout: 5 })                                 | UNKNOWN    | 5 means 5 milliseconds
            ctx.waitUntil(() => false, { timeout: '20ms', interval: '1s' })            | UNKNOWN    | not true within 20 ms; last
            (ctx.sleep('1ms'), ctx.sleep('1'), ctx.sleep(-1), true)                    | HEALTHY    | ""
            ctx.sleep('2 weeks')                                                       | UNKNOWN    | a time such as '500ms'
            ctx.http('https://127.0.0.1:SECURE/', { timeout: '1m' }).ok                | UNKNOWN    | as the option ca
            ctx.http('https://127.0.0.1:SECURE/', { timeout: '1m', ca: 'PEM' }).ok     | HEALTHY    | ""
            fetch('https://127.0.0.1:SECURE/')                                         | UNKNOWN    | as the option ca
            fetch('https://127.0.0.1:SECURE/', { ca: ctx.readFile('PEM') })            | HEALTHY    | ""
            ctx.http('https://localhost:SECURE/', { timeout: '1m', ca: 'PEM' }).ok     | UNKNOWN    | that the server's certificate lists
            ctx.http('https://127.0.0.1:SECURE/', { ca: 'PEM.gone' }).ok               | UNKNOWN    | there is no such file
            ctx.http('https://127.0.0.1:SECURE/', { ca: 'ca.pem' }).ok                 | UNKNOWN    | neither a certificate nor an absolute path
            ctx.dns('shop.test', { server: 'FROZEN', timeout: '300ms' })               | UNANSWERED | no answer within 300 ms
            """)
    void whatACallMeansInACheck(String expression, Outcome outcome, String reason) {
        FromHost.Finished finished = run(QUICK_CHECK, "calls", expression);

        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(outcome);
        assertThat(finished.reason()).contains(reason);
    }

    @Test
    void aDeadNameServerOnThisMachineFailsACheck() throws IOException {
        int port;
        try (DatagramSocket gone = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = gone.getLocalPort();
        }

        FromHost.Finished finished =
                run(QUICK_CHECK, "calls", "ctx.dns('shop.test', { server: '127.0.0.1:" + port + "', timeout: '30s' })");

        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.FAILED);
        assertThat(finished.reason()).contains("connection refused");
    }

    @Test
    void aReturnedRedirectIsNoFailureAlthoughItIsNotOk() {
        FromHost.Finished finished = run(RESTORE, "moved", "ctx.http('PLAIN/redirect/302?/', { timeout: '1m' })");

        assertThat(finished.outcome()).isEqualTo(Outcome.OK);
        assertThat(finished.warning()).isEmpty();
    }

    @Test
    void theLogShowsErrorsAndWhatJsonCannotWrite() {
        run(RESTORE, "logged", "ctx.log.error(new TypeError('no eyes'), { e: new Error('inner') }, new Set([1]), 2n)");

        assertThat(host.lastLinesOf("logged")).contains("TypeError: no eyes {\"e\":\"Error: inner\"} Set(1) { 1 } 2n");
    }
}

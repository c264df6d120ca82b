package io.genericark.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DefaultTlsTest {
    private static final char[] PASSWORD = "password".toCharArray();
    private static final Path OF_JAVA = Path.of("java", "cacerts");

    private final HttpsServer server;
    private final KeyStore keys;

    DefaultTlsTest() throws Exception {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        keys = KeyStore.getInstance("PKCS12");
    }

    @BeforeAll
    void aServerWithItsOwnAuthority(@TempDir Path directory) throws Exception {
        var file = directory.resolve("server.p12");
        var keytool = new ProcessBuilder(
                        Path.of(Objects.requireNonNullElse(System.getProperty("java.home"), ""), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-alias",
                        "server",
                        "-dname",
                        "CN=server",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-storepass",
                        "password",
                        "-keystore",
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        assertThat(keytool.start().waitFor()).isZero();
        try (var in = Files.newInputStream(file)) {
            keys.load(in, PASSWORD);
        }
        var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keys, PASSWORD);
        var context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterAll
    void stop() {
        server.stop(0);
    }

    @Test
    void anAuthorityCountsAsSoonAsItIsInTheBundleAndARefusalNamesTheFiles(@TempDir Path directory) throws Exception {
        var bundle = Files.writeString(directory.resolve("bundle.pem"), "");
        Files.setLastModifiedTime(bundle, FileTime.fromMillis(1_000));
        var context = context(directory);
        assertThatThrownBy(() -> get(context))
                .rootCause()
                .isInstanceOf(UntrustedServerException.class)
                .hasMessageContaining(bundle + "; " + OF_JAVA);

        Files.writeString(bundle, "# Főtanúsítvány\n" + pem(new byte[] {1, 2, 3}) + ownPem());
        assertThat(get(context)).isEqualTo(204);
        var connection = (HttpsURLConnection) url().toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(context.getSocketFactory());
        assertThat(connection.getResponseCode()).isEqualTo(204);
    }

    @Test
    void theNameOfTheServerIsStillChecked(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("bundle.pem"), ownPem());
        try (var plain = new Socket(InetAddress.ofLiteral("127.0.0.1"), url().getPort());
                var socket = (SSLSocket) context(directory)
                        .getSocketFactory()
                        .createSocket(plain, "other.example", url().getPort(), true)) {
            var parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            assertThatThrownBy(socket::startHandshake).hasMessageContaining("other.example");
        }
    }

    @Test
    void aKeyStoreOfTheOperatorCountsAlone(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("bundle.pem"), ownPem());
        var own = KeyStore.getInstance("JKS");
        own.load(null, null);
        save(own, directory);
        assertThatThrownBy(() -> get(context(directory)))
                .rootCause()
                .hasMessageEndingWith(": " + directory.resolve("cacerts") + ")");

        Files.delete(directory.resolve("bundle.pem"));
        own.setCertificateEntry("own", Objects.requireNonNull(keys.getCertificate("server")));
        save(own, directory);
        assertThat(get(context(directory))).isEqualTo(204);
    }

    @Test
    void theTrustStorePropertyComesFirstAndADanglingLinkDoesNotCount(@TempDir Path directory) throws IOException {
        var link = Files.createSymbolicLink(directory.resolve("jssecacerts"), directory.resolve("missing"));
        var bundle = Files.createFile(directory.resolve("bundle.pem"));
        assertThat(new Authorities(Optional.empty(), List.of(link), List.of(bundle), OF_JAVA).sources())
                .extracting(Authorities.Source::file)
                .containsExactly(bundle, OF_JAVA);
        assertThat(new Authorities(Optional.of(link), List.of(bundle), List.of(bundle), OF_JAVA).sources())
                .containsExactly(new Authorities.Source(link, Authorities.Format.JAVA_DEFAULT));
    }

    private static SSLContext context(Path directory) {
        return DefaultTls.context(() -> new Authorities(
                Optional.empty(),
                List.of(directory.resolve("cacerts")),
                List.of(directory.resolve("of-another-distribution.pem"), directory.resolve("bundle.pem")),
                OF_JAVA));
    }

    private static void save(KeyStore store, Path directory) throws Exception {
        try (var out = Files.newOutputStream(directory.resolve("cacerts"))) {
            store.store(out, PASSWORD);
        }
    }

    private String ownPem() throws Exception {
        return pem(Objects.requireNonNull(keys.getCertificate("server")).getEncoded());
    }

    private static String pem(byte[] certificate) {
        return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate)
                + "\n-----END CERTIFICATE-----\n";
    }

    private URI url() {
        return URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    private int get(SSLContext context) throws IOException, InterruptedException {
        try (var client = HttpClient.newBuilder()
                .sslContext(context)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build()) {
            return client.send(HttpRequest.newBuilder(url()).build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}

package io.genericark.aws.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.utils.internal.SystemSettingUtilsTestBackdoor;

/** Which proxy gets a request, with proxies on this machine. Nothing listens at the endpoints. */
class ProxiedHttpClientTest {

    private static final String PLAIN = "http://127.0.0.2:1/";
    private static final String SECURE = "https://127.0.0.2:1/";

    @BeforeEach
    void forgetTheEnvironment() {
        for (String name : new String[] {"http_proxy", "https_proxy", "no_proxy"}) {
            SystemSettingUtilsTestBackdoor.addEnvironmentVariableOverride(name, null);
            SystemSettingUtilsTestBackdoor.addEnvironmentVariableOverride(name.toUpperCase(Locale.ROOT), null);
        }
    }

    @AfterEach
    void restoreTheEnvironment() {
        SystemSettingUtilsTestBackdoor.clearEnvironmentVariableOverrides();
    }

    private static void variable(String name, String value) {
        SystemSettingUtilsTestBackdoor.addEnvironmentVariableOverride(name, value);
    }

    @Test
    @DisplayName("each scheme has its own proxy")
    void ownProxy() throws Exception {
        try (OneRequest forHttp = new OneRequest();
                OneRequest forHttps = new OneRequest()) {
            variable("HTTP_PROXY", forHttp.url());
            variable("HTTPS_PROXY", forHttps.url());

            call(PLAIN);
            assertThatThrownBy(() -> call(SECURE)).isInstanceOf(IOException.class);

            assertThat(forHttp.line()).startsWith("GET " + PLAIN);
            assertThat(forHttps.line()).startsWith("CONNECT 127.0.0.2:1 ");
        }
    }

    @Test
    @DisplayName("without HTTPS_PROXY, that of HTTP_PROXY serves https, too")
    void oneForBoth() throws Exception {
        try (OneRequest proxy = new OneRequest()) {
            variable("HTTP_PROXY", proxy.url());

            assertThatThrownBy(() -> call(SECURE)).isInstanceOf(IOException.class);

            assertThat(proxy.line()).startsWith("CONNECT 127.0.0.2:1 ");
        }
    }

    @Test
    @DisplayName("NO_PROXY keeps requests of both schemes away from a proxy")
    void exempted() throws Exception {
        try (OneRequest proxy = new OneRequest()) {
            variable("HTTP_PROXY", proxy.url());
            variable("HTTPS_PROXY", proxy.url());
            variable("NO_PROXY", "127.0.0.2");

            assertThatThrownBy(() -> call(PLAIN)).hasMessageContaining("refused");
            assertThatThrownBy(() -> call(SECURE)).hasMessageContaining("refused");
        }
    }

    private static void call(String url) throws IOException {
        try (ProxiedHttpClient client = ProxiedHttpClient.create(Duration.ofSeconds(10))) {
            SdkHttpRequest request = SdkHttpRequest.builder()
                    .method(SdkHttpMethod.GET)
                    .uri(URI.create(url))
                    .build();
            client.prepareRequest(HttpExecuteRequest.builder().request(request).build())
                    .call();
        }
    }

    /** A proxy that refuses its first request, and keeps that request's first line. */
    private static final class OneRequest implements AutoCloseable {
        private static final String REFUSAL = "HTTP/1.1 502 Refused\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

        private final ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final AtomicReference<String> line = new AtomicReference<>("no request");

        OneRequest() throws IOException {
            Thread.ofVirtual().start(this::serve);
        }

        String url() {
            return "http://127.0.0.1:" + socket.getLocalPort();
        }

        /** Known before the request is answered. */
        String line() {
            return line.get();
        }

        private void serve() {
            try (Socket client = socket.accept();
                    BufferedReader request = new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {
                line.set(String.valueOf(request.readLine()));
                client.getOutputStream().write(REFUSAL.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                line.set(e.toString());
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}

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
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** Which proxy gets a request, with proxies on this machine. No resolver is asked for the endpoints, whose names are too long. */
class ProxiedHttpClientTest {

    private static final String HOST = "x".repeat(64) + ".invalid";
    private static final String PLAIN = "http://" + HOST + ":1/";
    private static final String SECURE = "https://" + HOST + ":1/";

    private final Map<String, String> variables = new HashMap<>();

    private void variable(String name, String value) {
        variables.put(name, value);
    }

    @Test
    void aProxyWithoutASchemeGetsItsPasswordAndIsNamedWhenItFails() throws Exception {
        try (OneRequest proxy = new OneRequest()) {
            variable("HTTPS_PROXY", proxy.url().replace("http://", "user:secret@"));
            proxy.required = "Proxy-Authorization: Basic dXNlcjpzZWNyZXQ=";

            assertThatThrownBy(() -> call(SECURE)).hasMessage("no answer through the proxy 127.0.0.1");

            assertThat(proxy.line()).startsWith("CONNECT ");
        }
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
            assertThat(forHttps.line()).startsWith("CONNECT " + HOST + ":1 ");
        }
    }

    @Test
    @DisplayName("without HTTPS_PROXY, that of HTTP_PROXY serves https, too")
    void oneForBoth() throws Exception {
        try (OneRequest proxy = new OneRequest()) {
            variable("HTTP_PROXY", proxy.url());

            assertThatThrownBy(() -> call(SECURE)).isInstanceOf(IOException.class);

            assertThat(proxy.line()).startsWith("CONNECT " + HOST + ":1 ");
        }
    }

    @Test
    @DisplayName("NO_PROXY keeps requests of both schemes away from a proxy")
    void exempted() throws Exception {
        try (OneRequest proxy = new OneRequest()) {
            variable("HTTP_PROXY", proxy.url());
            variable("HTTPS_PROXY", proxy.url());
            variable("NO_PROXY", ".invalid");

            assertThatThrownBy(() -> call(PLAIN)).isInstanceOf(UnknownHostException.class);
            assertThatThrownBy(() -> call(SECURE)).isInstanceOf(UnknownHostException.class);
        }
    }

    private void call(String url) throws IOException {
        try (ProxiedHttpClient client = new ProxiedHttpClient(variables, Duration.ofSeconds(10))) {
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

        /** A header without which it asks for a password. */
        private volatile String required = "";

        OneRequest() throws IOException {
            Thread.ofVirtual().start(this::serve);
        }

        String url() {
            return "http://127.0.0.1:" + socket.getLocalPort();
        }

        /** The request line, which is known before the request is answered. */
        String line() {
            return line.get();
        }

        private void serve() {
            try (Socket client = socket.accept();
                    BufferedReader request = new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {
                List<String> head =
                        request.lines().takeWhile(text -> !text.isEmpty()).toList();
                boolean admitted = required.isEmpty() || head.stream().anyMatch(required::equalsIgnoreCase);
                if (admitted) {
                    line.set(head.getFirst());
                } else {
                    Thread.ofVirtual().start(this::serve);
                }
                String answer = admitted
                        ? REFUSAL
                        : REFUSAL.replace("502 Refused", "407 Who\r\nProxy-Authenticate: Basic realm=\"test\"");
                client.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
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

package io.genericark.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SilentClientsTest {
    /** More clients than a server accepts at once. */
    private static final int CLIENTS = 40;

    private static final int PATIENCE_MILLIS = 60_000;

    @Test
    void theyAreDisconnectedAndOthersAreServedAgain() throws Exception {
        var process = new ProcessBuilder(
                        Path.of(String.valueOf(System.getProperty("java.home")), "bin", "java")
                                .toString(),
                        "-cp",
                        String.valueOf(System.getProperty("java.class.path")),
                        ServerProcess.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        var silent = new ArrayList<Socket>();
        try (var output = process.inputReader(UTF_8)) {
            var port = Integer.parseInt(String.valueOf(output.readLine()));
            for (var i = 0; i < CLIENTS; i++) {
                silent.add(connected(port, "GET /met"));
            }
            for (var client : silent) {
                assertThat(answer(client)).isEmpty();
            }
            try (var client = connected(port, "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
                assertThat(answer(client)).startsWith("HTTP/1.1 200 OK");
            }
        } finally {
            for (var client : silent) {
                client.close();
            }
            process.destroyForcibly().waitFor();
        }
    }

    private static Socket connected(int port, String request) throws IOException {
        var client = new Socket(InetAddress.getLoopbackAddress(), port);
        client.setSoTimeout(PATIENCE_MILLIS);
        client.getOutputStream().write(request.getBytes(UTF_8));
        return client;
    }

    /** Reads everything until the server ends the connection. */
    private static String answer(Socket client) throws IOException {
        try {
            return new String(client.getInputStream().readAllBytes(), UTF_8);
        } catch (SocketException reset) {
            return "";
        }
    }
}

package io.genericark.node.drill;

import static org.awaitility.Awaitility.await;

import io.genericark.core.drill.agent.OutageMeter;
import io.genericark.core.resource.Probe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ProbeLoopTest {
    private final OutageMeter meter = new OutageMeter();

    private void until(ProbeLoop loop, BooleanSupplier condition) {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
            loop.drainTo(meter);
            return condition.getAsBoolean();
        });
    }

    private static ProbeLoop loop(Probe.Kind kind, String target) {
        return new ProbeLoop(new Probe(kind, target), System::nanoTime);
    }

    private boolean isSteady() {
        return meter.isSteady(Long.MIN_VALUE);
    }

    @Test
    void aPortAnswersWhileItListens() throws IOException {
        var server = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
        try (var loop = loop(Probe.Kind.TCP, "127.0.0.1:" + server.getLocalPort())) {
            try (server) {
                until(loop, this::isSteady);
            }
            until(loop, () -> !isSteady() && meter.failure().contains("refused"));
        }
    }

    @Test
    void anErrorOfHttpIsNoAnswer() throws IOException {
        try (var server = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
                var loop = loop(Probe.Kind.HTTP, "http://127.0.0.1:" + server.getLocalPort() + "/");
                var client = server.accept()) {
            client.getOutputStream().write("HTTP/1.0 503 Busy\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            until(loop, () -> meter.failure().equals("HTTP status 503"));
        }
    }

    @Test
    void aCommandAnswersByItsExitCode(@TempDir Path dir) throws IOException {
        var file = dir.resolve("up");
        try (var loop = loop(Probe.Kind.COMMAND, "test -e '" + file + "' || { echo down >&2; exit 3; }")) {
            until(loop, () -> meter.failure().equals("exit code 3: down"));
            Files.createFile(file);
            until(loop, this::isSteady);
        }
    }
}

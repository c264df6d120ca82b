package io.genericark.store.s3;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.demo.cluster.FreePorts;
import io.genericark.http.Http;
import io.genericark.http.JdkHttp;
import io.genericark.store.aws.Credentials;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A SeaweedFS server on loopback, with one bucket and one key. */
final class SeaweedFs implements AutoCloseable {
    static final String BUCKET = "ark";
    static final String KEY = "office";
    static final String SECRET = "secret-of-the-test";

    private static final Path PROGRAM =
            Path.of(Objects.requireNonNullElse(System.getProperty("ark.seaweedfs"), "/opt/seaweedfs/bin/weed"));

    private final List<Path> sockets = new ArrayList<>();
    private final URI endpoint;
    private final Process process;

    /** Starts the server; {@link #createBucket} waits for it. */
    SeaweedFs(Path directory) throws IOException {
        Prerequisites.require(Files.isExecutable(PROGRAM), PROGRAM + " is missing; .ci/part two-nodes installs it");
        var identities = Files.writeString(directory.resolve("s3.json"), """
                {"identities": [{"name": "ark", "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
                  "actions": ["Admin", "Read", "List", "Write"]}]}
                """.formatted(KEY, SECRET));
        var ports = new FreePorts();
        endpoint = URI.create("http://127.0.0.1:" + ports.next());
        var command = new ArrayList<>(List.of(
                PROGRAM.toString(),
                "server",
                "-dir=" + directory,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=16",
                "-volume.max=30",
                "-volume.minFreeSpace=0",
                "-filer.localSocket=" + directory.resolve("filer.sock"),
                "-s3",
                "-s3.config=" + identities,
                "-s3.ip.bind=127.0.0.1",
                "-s3.localSocket=" + directory.resolve("s3.sock"),
                "-s3.port.iceberg=0",
                "-s3.port=" + endpoint.getPort()));
        for (var part : List.of("master", "volume", "filer")) {
            command.add("-" + part + ".port=" + ports.next());
        }
        for (var part : List.of("master", "volume", "filer", "s3")) {
            int port = ports.next();
            command.add("-" + part + ".port.grpc=" + port);
            sockets.add(Path.of("/tmp/seaweedfs-" + part + "-grpc-" + port + ".sock")); // no option moves it
        }
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("weed.log").toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", directory.toString(), "TMPDIR", directory.toString()));
        process = builder.start();
    }

    URI endpoint() {
        return endpoint;
    }

    /** Returns when an object has been written there, which needs all parts of the server. */
    void createBucket() {
        try (var http = new JdkHttp(Map.of())) {
            await().atMost(3, MINUTES)
                    .failFast("SeaweedFS has ended", () -> !process.isAlive())
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> {
                        assertThat(put(http, "/" + BUCKET, 0)).isIn(200, 409);
                        assertThat(put(http, "/" + BUCKET + "/ready", 4_096)).isEqualTo(200);
                    });
        }
    }

    private int put(Http http, String path, int bytes) throws IOException, InterruptedException {
        var url = endpoint.resolve(path);
        var body = ByteBuffer.allocate(bytes);
        var keys = new Credentials(KEY, SECRET, Optional.empty(), Optional.empty(), "the test");
        var headers = SigV4.sign("PUT", url, Map.of(), body, keys, "us-east-1", Instant.now());
        return http.send(new Http.Request("PUT", url, headers, body, Duration.ofSeconds(30)))
                .status();
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        for (var socket : sockets) {
            Files.deleteIfExists(socket);
        }
    }
}

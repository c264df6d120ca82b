package io.genericark.shell.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class StoreCheckKeysTest {
    @Test
    void initSignsWithTheSecretThatTheNodeWillRead(@TempDir Path directory) throws IOException {
        var place = new Place(directory, Place.Kind.DIRECTORY);
        var keys = Files.createDirectory(directory.resolve("secrets")).resolve("store-keys");
        FileAccess.CURRENT.createFile(keys, "rw-------");
        Files.writeString(keys, "aws_access_key_id = office\naws_secret_access_key = s\n");
        var signatures = new CopyOnWriteArrayList<String>();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            signatures.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        server.start();
        try {
            var cluster = ClusterSettings.named("office")
                    .withStore("s3://ark/office?endpoint=http://127.0.0.1:"
                            + server.getAddress().getPort());
            assertThat(StoreCheck.problem(cluster, place, StoreCheck.Expected.NOTHING))
                    .isEmpty();
            assertThat(signatures).isNotEmpty().allMatch(signature -> signature.contains("Credential=office/"));
        } finally {
            server.stop(0);
        }
    }
}

package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service comes back with the same data, secrets and files, or the status says beforehand that it would not. */
class SameServiceIT {
    private static final Tag DB = new Tag("db");

    @TempDir
    private Path directory;

    /** Each node has its own directory of secrets. */
    private ScriptCluster cluster() throws IOException {
        var kit = Files.createDirectories(directory.resolve("scripts/store"));
        Files.writeString(kit.resolve("kit.conf"), """
                type = daemon
                dataDirectory = directory
                parameters { directory { required = true }, password {}, dsn {} }
                """);
        Files.writeString(kit.resolve("restore"), """
                #!/bin/sh
                echo "connecting to $ARK_PARAM_DSN"
                echo "$ARK_NODE" >>"$ARK_PARAM_DIRECTORY/starts"
                sleep 1000 &
                """);
        Files.setPosixFilePermissions(kit.resolve("restore"), PosixFilePermissions.fromString("rwx------"));
        var cluster = new ScriptCluster(
                directory, "ark.scripts-dir = \"%s\"\nark.kits.secrets-dir = secrets\n".formatted(kit.getParent()));
        cluster.start();
        cluster.awaitKit("store", ScriptCluster.NODES);
        return cluster;
    }

    private Path data(NodeId node) throws IOException {
        return Files.createDirectories(directory.resolve("data of " + node));
    }

    private void create(TestNode node, String... parameters) throws IOException {
        var words =
                new ArrayList<>(List.of("resource", "create", "db", "--kit", "store", "--extend", "node-a:1,node-b:2"));
        words.add("directory=" + data(A));
        words.addAll(List.of(parameters));
        assertThat(node.ark(words.toArray(String[]::new))).contains("db created");
    }

    private Path secret(NodeId node) {
        return directory.resolve(node.value()).resolve("secrets/db");
    }

    @Test
    void aServiceStaysDownRatherThanStartOnOtherDataUnlessThatIsAccepted() throws Exception {
        try (var cluster = cluster()) {
            var node = cluster.node(C);
            create(node, "node-b/directory=" + data(B));
            cluster.restore(DB, A);

            awaitAnswer(node, "why db", "db is not protected", "is not the data that its last owner wrote");
            assertThat(node.ark("status")).containsPattern("db +store +ISP .* not protected");
            assertThat(node.ark("switchover", "db", "--to", "node-b", "--yes")).contains("lacks the file ark-mark");

            cluster.node(A).powerOff();
            awaitAnswer(node, "history events", "node-b", "restore", "ark data accept db node-b");
            assertThat(data(B).resolve("starts")).doesNotExist();

            eventually()
                    .untilAsserted(() -> assertThat(node.ark("data", "accept", "db", "node-b", "--yes"))
                            .contains("is used although it may lack writes"));
            cluster.awaitInService(DB, B, List.of(B, C));
            assertThat(data(B).resolve("starts")).hasContent("node-b");
        }
    }

    @Test
    void aSecretReachesANodeThatWasAwayAndOneThatDiffersEndsTheProtection() throws Exception {
        var value = Files.writeString(directory.resolve("value"), "tiger-1\n").toString();
        try (var cluster = cluster()) {
            var node = cluster.node(A);
            cluster.node(B).kill();
            awaitAnswer(node, "node list", "node-b", "lost");
            assertThat(node.ark("secret", "set", "db", "--file", value)).contains("is set on node-a node-c");
            cluster.node(B).start();
            eventually().untilAsserted(() -> assertThat(secret(B)).hasContent("tiger-1"));

            create(node, "password=secret:db", "dsn=db://me:tiger-2@host");
            cluster.restore(DB, A);
            awaitAnswer(node, "why db", "db is protected");

            Files.writeString(secret(A), "rotated");
            awaitAnswer(node, "why db", "db is not protected", "the secret db is not the same as on its owner");
            assertThat(node.ark("secret", "list")).containsPattern("db +db +differs +differs +differs");

            node.ark("secret", "set", "db", "--file", value);
            awaitAnswer(node, "why db", "db is protected");
            cluster.switchover(DB, B);

            assertThat(node.ark("logs", "db")).contains("connecting to db://me:***@host");
            assertThat(node.ark("history", "audit"))
                    .contains("set the secret db")
                    .doesNotContain("tiger");
            try (var files = Files.walk(cluster.node(C).stateDir())) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .as("%s", file)
                            .doesNotContain("tiger-1");
                }
            }
        }
    }
}

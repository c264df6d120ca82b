package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a killed node has left running, on real nodes. A file stands for each unit or record, so no guard can find it. */
class FormerOwnerIT {
    private static final List<String> KITS = List.of("declared", "plain", "released", "stubborn", "record", "alias");

    @TempDir
    private Path directory;

    private void kit(String name, String description, String file, String beforeRemove) throws IOException {
        var kit = Files.createDirectories(directory.resolve("scripts").resolve(name));
        var it = directory.resolve(file);
        var scripts =
                Map.of("restore", "touch " + it, "quickCheck", "test -e " + it, "remove", beforeRemove + "rm -f " + it);
        for (var script : scripts.entrySet()) {
            Files.setPosixFilePermissions(
                    Files.writeString(kit.resolve(script.getKey()), "#!/bin/sh\n" + script.getValue() + "\n"),
                    PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.writeString(kit.resolve("kit.conf"), description);
    }

    @Test
    void aNodeThatReturnsRemovesItsOwnCopiesAndNothingOfTheNewOwner() throws Exception {
        kit("declared", "checkAfterRemove = true", "declared.$ARK_NODE", "");
        kit("plain", "", "plain.$ARK_NODE", "");
        kit("released", "", "released.$ARK_NODE", "");
        kit("stubborn", "checkAfterRemove = true", "stubborn.$ARK_NODE", "exit 1; ");
        kit("record", "checkAfterRemove = true", "record", "");
        kit("alias", "checkAfterRemove = true", "alias", "");
        // like a check that connects through a record, it fails while the record leads to the killed node
        Files.writeString(
                directory.resolve("scripts/alias/restore"),
                "#!/bin/sh\necho $ARK_NODE >" + directory.resolve("alias") + "\n");
        Files.writeString(
                directory.resolve("scripts/alias/quickCheck"),
                "#!/bin/sh\ncd " + directory + " && node=$(cat alias) && test ! -e $node.killed\n");
        try (var cluster =
                new ScriptCluster(directory, "ark.scripts-dir = \"" + directory.resolve("scripts") + "\"\n")) {
            cluster.start();
            for (var kit : KITS) {
                cluster.create(
                        new Tag(kit), kit, List.of(A, B), Collections.emptySortedMap(), Collections.emptySortedMap());
                cluster.restore(new Tag(kit), A);
            }
            var survivor = cluster.node(B);
            awaitAnswer(survivor, "status declared", "only its kit can stop declared");
            Files.writeString(directory.resolve("scripts/released/kit.conf"), "releaseStep = remove");
            eventually()
                    .until(() -> survivor.snapshot()
                            .state()
                            .trackingOf(new Tag("released"))
                            .hasReleaseSteps());
            assertThat(survivor.ark("status", "released")).doesNotContain("can stop released");

            eventually()
                    .until(() -> survivor.snapshot()
                            .state()
                            .node(B)
                            .localChecks()
                            .containsAll(List.of(new Tag("declared"), new Tag("stubborn"))));

            cluster.node(A).kill();
            Files.createFile(directory.resolve("node-a.killed"));
            for (var kit : KITS) {
                cluster.awaitInService(new Tag(kit), B, List.of(B));
            }
            assertThat(directory.resolve("released.node-a")).doesNotExist();
            assertThat(survivor.ark("status")).doesNotContain("released everything");

            cluster.node(A).start();
            awaitAnswer(survivor, "status stubborn", "stubborn may still run on its former owner node-a");
            eventually().until(() -> Files.notExists(directory.resolve("declared.node-a")));
            // no standby has called its undeclared check, which may therefore see the new owner
            awaitAnswer(survivor, "status plain", "plain may still run on its former owner node-a");
            Files.delete(directory.resolve("plain.node-a"));
            Files.delete(directory.resolve("stubborn.node-a"));
            awaitAnswer(survivor, "status alias", "alias may still run on its former owner node-a");
            Files.writeString(directory.resolve("scripts/alias/kit.conf"), "releaseStep = none");
            eventually().until(() -> !survivor.ark("status").contains("ARK3119"));

            assertThat(List.of("declared.node-b", "plain.node-b", "record", "alias"))
                    .allMatch(file -> Files.exists(directory.resolve(file)));
            assertThat(cluster.node(A).log().lines())
                    .noneMatch(line -> line.contains("record still runs") || line.contains("alias still runs"));
        }
    }
}

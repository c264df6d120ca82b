package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What users of release 0.2.0 have goes on working: two state directories and a store, with history and audit; an exported
 * definition and a backup. The load of other tests would exceed their cluster's timing.
 */
@Tag("alone")
class ReleasedWithStoreIT {

    @TempDir
    Path root;

    @Test
    void theStateAndTheStoreOpenWholeWithHistoryAndAudit() throws Exception {
        try (var cluster = cluster()) {
            cluster.unpackState();
            Debian.must(List.of("cp", "-r", root + "/store/.", cluster.served() + "/store"));

            cluster.start();

            cluster.awaitInService("app", "memo", "kept");
            cluster.assertHasTheDefinition();
            cluster.assertKeepsEntries("history", "/history/operations");
            cluster.assertKeepsEntries("history-audit", "/audit/requests");
            eventually()
                    .untilAsserted(() -> assertThat(cluster.json("cluster quorum")
                                    .at("/voting/reached")
                                    .asInt())
                            .isEqualTo(3));
            assertThat(cluster.first().ark("switchover", "app", "--to", "node-b", "--yes"))
                    .contains("node-b");

            cluster.nodes().getLast().powerOff();
            eventually()
                    .untilAsserted(() -> assertThat(app(cluster))
                            .as("node-a takes over with the vote of the store")
                            .isEqualTo("ISP on node-a"));
        }
    }

    @Test
    @Tag("long")
    void theExportedDefinitionIsApplied() throws Exception {
        assertMakesTheDefinition("apply", "export.ark");
    }

    @Test
    @Tag("long")
    void theBackupIsRestored() throws Exception {
        assertMakesTheDefinition("restore", "cluster.backup");
    }

    private void assertMakesTheDefinition(String command, String file) throws Exception {
        try (var cluster = cluster()) {
            startEmpty(cluster);

            cluster.first()
                    .arkFile(Files.writeString(
                            root.resolve("commands"),
                            "cluster %s '%s' --yes\n".formatted(command, cluster.file(file))));

            cluster.awaitInService("app", "memo", "kept");
            cluster.assertHasTheDefinition();
        }
    }

    private ReleasedCluster cluster() throws Exception {
        var cluster = new ReleasedCluster("0.2.0", "released-2", List.of(A, B), root);
        var store = Files.createDirectory(cluster.served().resolve("store"));
        for (var node : cluster.nodes()) {
            node.configureToo("ark.store = \"" + store + "\"");
        }
        return cluster;
    }

    private static void startEmpty(ReleasedCluster cluster) throws IOException {
        cluster.start();
        cluster.awaitKits("hello", "keeper", "mark", "note");
    }

    private static String app(ReleasedCluster cluster) {
        return cluster.json("resource list")
                .path("resources")
                .valueStream()
                .filter(resource -> resource.path("tag").asString().equals("app"))
                .map(app ->
                        app.path("state").asString() + " on " + app.path("on").asString())
                .findFirst()
                .orElseThrow();
    }
}

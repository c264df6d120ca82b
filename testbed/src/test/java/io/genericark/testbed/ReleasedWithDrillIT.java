package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What users of release 0.6.0 have goes on working: three state directories of format 9 with a group, a drained node and a drill; a backup;
 * and programs that read the JSON output. The load of other tests would exceed their cluster's timing.
 */
@Tag("alone")
@Tag("long")
class ReleasedWithDrillIT {
    @TempDir
    Path root;

    @Test
    void theStateOpensWholeAndIsRaisedToTheNewestFormat() throws Exception {
        try (var cluster = cluster()) {
            cluster.unpackState();

            cluster.start();

            cluster.awaitInService("memo", "kept", "both");
            assertThat(cluster.first().snapshot().state().formatLevel()).isEqualTo(9);
            assertKeepsEverything(cluster);
            cluster.assertJsonKeepsItsFields(Map.of("report", "report --month 2027-01"));

            eventually()
                    .untilAsserted(() -> assertThat(cluster.first().ark("cluster", "finish-upgrade", "--yes"))
                            .contains("the upgrade is finished"));

            for (var node : cluster.nodes()) {
                eventually().until(() -> node.snapshot().state().formatLevel() == FormatLevels.NEWEST);
            }
            cluster.awaitInService("memo", "kept", "both");
            assertKeepsEverything(cluster);
        }
    }

    @Test
    void theBackupIsRestored() throws Exception {
        try (var cluster = cluster()) {
            cluster.start();
            cluster.awaitKits("group", "keeper", "mark", "note");

            cluster.first()
                    .arkFile(Files.writeString(
                            root.resolve("commands"),
                            "cluster restore '%s' --yes\n".formatted(cluster.file("cluster.backup"))));

            cluster.awaitInService("memo", "kept", "both");
            cluster.assertHasTheDefinition();
        }
    }

    private static void assertKeepsEverything(ReleasedCluster cluster) throws Exception {
        cluster.assertHasTheDefinition();
        cluster.assertKeepsEntries("history", "/history/operations");
        cluster.assertKeepsEntries("audit", "/audit/requests");
        assertThat(cluster.json("drill report").path("drill"))
                .isEqualTo(cluster.releasedJson("drill-report").path("drill"));
    }

    private ReleasedCluster cluster() throws Exception {
        var cluster = new ReleasedCluster("0.6.0", "released-6", List.of(A, B, C), root);
        cluster.nodes().forEach(node -> node.installIn(List.of("env"))); // for the shipped kit group
        return cluster;
    }
}

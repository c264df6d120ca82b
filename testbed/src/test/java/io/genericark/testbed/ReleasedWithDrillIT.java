package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.Codec;
import io.genericark.codec.FormatLevels;
import io.genericark.codec.StateDigest;
import io.genericark.core.state.Feature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What users of the releases since 0.3.0 have stored goes on working on real nodes: three state directories with a drill, and since 0.4.0
 * with a group and a drained node; an exported definition and a backup. So do the commands and the JSON output of the last release.
 * {@link ReleasedStatesTest} opens the directories of every release. The load of other tests would exceed their cluster's timing.
 */
@Tag("alone")
@Tag("long")
class ReleasedWithDrillIT {
    enum Release {
        V0_3("0.3.0", "released-3"),
        V0_4("0.4.0", "released-4"),
        V0_5("0.5.0", "released-5"),
        V0_6("0.6.0", "released-6"),
        V0_7("0.7.0", "released-7");

        private final String version;
        private final String cluster;

        Release(String version, String cluster) {
            this.version = version;
            this.cluster = cluster;
        }

        /** Those that every file starts. */
        String[] services() {
            return this == V0_3 ? new String[] {"memo", "kept"} : new String[] {"memo", "kept", "both"};
        }
    }

    @TempDir
    Path root;

    @ParameterizedTest
    @EnumSource(names = {"V0_3", "V0_7"})
    void theStateOpensWholeAndIsRaisedToTheNewestFormat(Release release) throws Exception {
        try (var cluster = cluster(release)) {
            cluster.unpackState();

            cluster.start();

            cluster.awaitInService(release.services());
            assertThat(cluster.first().snapshot().state().formatLevel()).isEqualTo(Feature.OLDEST_RUNNING_LEVEL);
            assertKeepsEverything(cluster);
            if (release == Release.V0_7) {
                var month = cluster.releasedJson("history-report").path("month").asString();
                cluster.assertJsonKeepsItsFields(Map.of("history-report", "history report --month " + month));
            }

            eventually()
                    .untilAsserted(() -> assertThat(cluster.first().ark("cluster", "finish-upgrade", "--yes"))
                            .contains("the upgrade is finished"));

            for (var node : cluster.nodes()) {
                eventually().until(() -> hasSnapshotOfTheNewestFormat(node));
            }
            cluster.awaitInService(release.services());
            assertKeepsEverything(cluster);
        }
    }

    @Test
    void nodesThatCrashedDuringAMoveWithDifferingSnapshotsAgreeAgain() throws Exception {
        try (var cluster = cluster(Release.V0_7)) {
            cluster.unpackState("../0.7.0-crash/state.tar.gz");
            cluster.start();

            cluster.awaitInService(Release.V0_7.services());
            assertKeepsEverything(cluster);
            eventually().untilAsserted(() -> {
                var digests = new HashSet<String>();
                for (var node : cluster.nodes()) {
                    digests.add(StateDigest.of(node.snapshot().state()));
                }
                assertThat(digests).hasSize(1);
            });
        }
    }

    @Test
    void theCommandsOfTheLastReleaseMakeTheSameResources() throws Exception {
        try (var cluster = cluster(Release.V0_7)) {
            startEmpty(cluster);

            cluster.first().arkFile(cluster.file("commands.ark"));

            cluster.awaitInService(Release.V0_7.services());
            // the drain and the maintenance were ordered later
            cluster.assertHasTheDefinition(line -> !line.matches("(node drain|resource maintenance) .*"));
        }
    }

    @Test
    void theOldestExportedDefinitionIsApplied() throws Exception {
        assertMakesTheDefinition(Release.V0_3, "apply", "export.ark");
    }

    @ParameterizedTest
    @EnumSource
    void theBackupIsRestoredAndAgreesWithTheExport(Release release) throws Exception {
        assertMakesTheDefinition(release, "restore", "cluster.backup");
    }

    @Test
    void oldDataStartsNothingWithoutANodeUntilThatIsSkipped() throws Exception {
        try (var cluster = cluster(Release.V0_6)) {
            cluster.unpackState();
            var first = cluster.first();
            first.start();
            cluster.nodes().get(1).start();

            eventually()
                    .untilAsserted(() -> assertThat(first.ark("status"))
                            .contains("runs no services", "ark cluster finish-upgrade --skip node-c"));
            assertThat(first.snapshot().state().formatLevel()).isEqualTo(9);

            eventually()
                    .untilAsserted(() -> assertThat(first.ark("cluster", "finish-upgrade", "--skip", "node-c", "--yes"))
                            .contains("the upgrade is finished"));
            cluster.awaitInService(Release.V0_6.services());
        }
    }

    private void assertMakesTheDefinition(Release release, String command, String file) throws Exception {
        try (var cluster = cluster(release)) {
            startEmpty(cluster);

            cluster.first()
                    .arkFile(Files.writeString(
                            root.resolve("commands"),
                            "cluster %s '%s' --yes\n".formatted(command, cluster.file(file))));

            cluster.awaitInService(release.services());
            cluster.assertHasTheDefinition();

            cluster.first()
                    .arkFile(Files.writeString(
                            root.resolve("again"), "cluster apply '%s' --yes\n".formatted(cluster.file("export.ark"))));
            cluster.assertHasTheDefinition();
        }
    }

    private static void startEmpty(ReleasedCluster cluster) throws IOException {
        cluster.start();
        eventually().until(() -> cluster.first().snapshot().state().formatLevel() == FormatLevels.NEWEST);
        cluster.awaitKits("group", "keeper", "mark", "note");
    }

    private static boolean hasSnapshotOfTheNewestFormat(TestNode node) throws IOException {
        try (var groups = Files.newDirectoryStream(node.stateDir().resolve("log"), Files::isDirectory);
                var snapshots =
                        Files.newDirectoryStream(groups.iterator().next().resolve("sm"), "snapshot.*[0-9][0-9]")) {
            for (var file : snapshots) {
                if (Codec.decodeState(Files.readAllBytes(file)).formatLevel() == FormatLevels.NEWEST) {
                    return true;
                }
            }
            return false;
        }
    }

    private static void assertKeepsEverything(ReleasedCluster cluster) throws Exception {
        cluster.assertHasTheDefinition();
        cluster.assertKeepsEntries("history", "/history/operations");
        cluster.assertKeepsEntries("history-audit", "/audit/requests");
        assertThat(cluster.json("drill report").path("drill"))
                .isEqualTo(cluster.releasedJson("drill-report").path("drill"));
    }

    private ReleasedCluster cluster(Release release) throws Exception {
        var cluster = new ReleasedCluster(release.version, release.cluster, List.of(A, B, C), root);
        cluster.nodes().forEach(node -> node.installIn(List.of("env"))); // for the shipped kit group
        return cluster;
    }
}

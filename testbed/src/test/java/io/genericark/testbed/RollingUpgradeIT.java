package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class RollingUpgradeIT {
    /** The oldest version that takes part in a rolling upgrade. */
    private static final String OLDEST = "92cf349d";

    private static final String RELEASE_0_2_0 = "3deca429";
    private static final String RELEASE_0_3_0 = "1183d30a";
    private static final String RELEASE_0_4_0 = "d8bd0faf";
    private static final String RELEASE_0_5_0 = "f4c041d55";
    private static final String LAST_RELEASE = "a22b6fef3";

    @TempDir
    private Path directory;

    @Test
    void theServiceMovesOnceWhileAllNodesAreUpgradedAndOneOfThemGoesBack() throws Exception {
        var earlier =
                Optional.of(EarlierBuild.classPath(OLDEST, Files.createDirectories(directory.resolve("earlier"))));
        try (var cluster = new TestCluster(directory.resolve("cluster"))) {
            cluster.nodes().forEach(node -> node.run(earlier));
            cluster.heal();

            restart(cluster, C, Optional.empty());
            restart(cluster, B, Optional.empty());
            awaitAnswer(
                    cluster.node(B), "status", "node-a runs an earlier version of ark", "ark cluster finish-upgrade");
            assertThat(cluster.node(B).ark("cluster", "set", "timing", "wan"))
                    .contains("this command needs the new version on all nodes", "node-a");
            restart(cluster, B, earlier);
            restart(cluster, B, Optional.empty());
            assertThat(cluster.words()).isEmpty();

            restart(cluster, A, Optional.empty());
            cluster.awaitInService(B);
            assertThat(cluster.words()).isEqualTo(List.of("stop node-a", "start node-b"));
            awaitAnswer(cluster.node(A), "status", "each can still go back", "ark cluster finish-upgrade");
            assertThat(cluster.node(A).ark("cluster", "upgrade", "--yes")).contains("the upgrade is finished");
            assertThat(cluster.node(C).ark("cluster", "set", "timing", "lease=5s"))
                    .contains("lease = 5000 ms");
            assertThat(cluster.node(C).ark("status")).doesNotContain("upgrade");
            cluster.assertOneOwnerAtATime();
        }
    }

    @Test
    @Tag("safety")
    void theServiceMovesOnceWhileAllNodesAreUpgradedFromTheLastRelease() throws Exception {
        upgradeFrom(LAST_RELEASE);
    }

    @ParameterizedTest
    @ValueSource(strings = {RELEASE_0_3_0, RELEASE_0_4_0, RELEASE_0_5_0})
    void theServiceMovesOnceWhileAllNodesAreUpgradedFromAnEarlierRelease(String commit) throws Exception {
        upgradeFrom(commit);
    }

    private void upgradeFrom(String commit) throws Exception {
        var released =
                Optional.of(EarlierBuild.classPath(commit, Files.createDirectories(directory.resolve("earlier"))));
        try (var cluster = new TestCluster(directory.resolve("cluster"))) {
            cluster.nodes().forEach(node -> node.run(released));
            cluster.heal();

            restart(cluster, C, Optional.empty());
            restart(cluster, B, Optional.empty());
            awaitAnswer(
                    cluster.node(B), "status", "node-a runs an earlier version of ark", "ark cluster finish-upgrade");
            restart(cluster, C, released);
            restart(cluster, C, Optional.empty());
            assertThat(cluster.words()).isEmpty();

            restart(cluster, A, Optional.empty());
            cluster.awaitInService(B);
            awaitAnswer(cluster.node(A), "status", "each can still go back", "ark cluster finish-upgrade");
            assertThat(cluster.node(A).ark("cluster", "upgrade", "--yes")).contains("the upgrade is finished");
            for (var node : cluster.nodes()) {
                eventually().until(() -> node.snapshot().state().formatLevel() == FormatLevels.NEWEST);
            }
            assertThat(cluster.words())
                    .filteredOn(word -> !word.equals("letgo node-a")) // the guard's last release races with the start
                    .containsExactly("stop node-a", "start node-b");
            cluster.assertOneOwnerAtATime();
        }
    }

    @Test
    void nodesOfAnOlderReleaseShareAClusterWithThisBuildAndEachShowsTheVersionOfTheOther() throws Exception {
        var released = Optional.of(
                EarlierBuild.classPath(RELEASE_0_2_0, Files.createDirectories(directory.resolve("earlier"))));
        try (var cluster = new TestCluster(directory.resolve("cluster"))) {
            cluster.nodes().forEach(node -> node.run(released));
            cluster.heal();

            restart(cluster, B, Optional.empty());
            var present = cluster.node(B).snapshot().node().version();
            assertThat(present).isNotEqualTo(EarlierBuild.VERSION);
            for (var node : cluster.nodes()) {
                eventually()
                        .untilAsserted(() -> assertThat(node.ark("status"))
                                .containsPattern("node-a .* " + Pattern.quote(EarlierBuild.VERSION))
                                .containsPattern("node-b .* " + Pattern.quote(present)));
            }
            assertThat(cluster.words()).isEmpty();

            restart(cluster, A, Optional.empty());
            cluster.awaitInService(B);
            restart(cluster, A, released);
            restart(cluster, B, Optional.empty());
            cluster.awaitInService(A);
            assertThat(cluster.words()).containsExactly("stop node-a", "start node-b", "stop node-b", "start node-a");
            cluster.assertOneOwnerAtATime();
        }
    }

    /** Stops a node cleanly, and starts it with this class path, or with the present version. */
    private static void restart(TestCluster cluster, NodeId id, Optional<String> build) throws IOException {
        var node = cluster.node(id);
        node.process().destroy();
        eventually().until(() -> !node.isRunning());
        node.run(build);
        node.start();
        cluster.awaitAllJoined();
    }
}

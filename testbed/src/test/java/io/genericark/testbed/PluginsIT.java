package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Switchback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Kit jars come, change and go while a node runs, and what is in service does not notice. */
@org.junit.jupiter.api.Tag("long")
@ExtendWith(WithCluster.class)
class PluginsIT {
    private static final Tag SLEEPER = new Tag("sleeper");
    private static final Policy POLICY =
            new Policy(500, 1, 60_000, 30_000, 15_000, 60_000, LocalRecovery.ON, Switchback.INTELLIGENT);

    @TempDir
    private Path directory;

    @Test
    void whatIsInServiceRunsOnWhileJarsAreInstalledAndUpgraded(TestCluster cluster) throws Exception {
        var node = cluster.node(A);
        var daemon = cluster.service().daemon(A.value()).orElseThrow();
        assertThat(install(node, "sleeper", "1.0"))
                .contains("sleeper 1.0 is installed, with kit sleeper 1.0; running services were not interrupted");

        restoreSleeper(node);
        awaitCheckedBy(node, "1.0");
        var pid = Files.readString(pidFile());

        assertThat(install(node, "other", "1.0")).contains("other 1.0 is installed");
        assertThat(node.ark(
                        "plugin",
                        "upgrade",
                        SleeperJar.make(directory, "sleeper", "2.0").toString()))
                .contains(
                        "sleeper 2.0 replaces sleeper 1.0, with kit sleeper 2.0; running services were not interrupted");
        awaitCheckedBy(node, "2.0");

        assertThat(Files.readString(pidFile())).isEqualTo(pid);
        assertThat(ProcFiles.isAlive(Long.parseLong(pid))).isTrue();
        assertThat(cluster.service().daemon(A.value())).contains(daemon);
        assertThat(cluster.words()).isEmpty();
        assertThat(cluster.events(node))
                .noneMatch(text -> text.contains("OSF") || text.contains("kit-host") || text.contains("is lost"));
        assertThat(node.home().resolve("plugins").toFile().list())
                .containsExactlyInAnyOrder("sleeper-2.0.jar", "other-1.0.jar");
    }

    @Test
    void whatWouldHarmIsRefusedAndChangesNothing(TestCluster cluster) throws Exception {
        var node = cluster.node(A);
        install(node, "sleeper", "1.0");
        restoreSleeper(node);
        awaitCheckedBy(node, "1.0");

        var garbage = Files.writeString(directory.resolve("garbage.jar"), "no jar");
        assertThat(node.ark("plugin", "install", garbage.toString())).contains("cannot be used", "Nothing was changed");
        assertThat(node.ark(
                        "plugin",
                        "install",
                        SleeperJar.make(directory, "sleeper", "2.0").toString()))
                .contains("sleeper 1.0 is already installed", "ark plugin upgrade");
        var renamed = SleeperJar.make(directory, "sleeper", "3.0", "file");
        assertThat(node.ark("plugin", "upgrade", renamed.toString()))
                .contains("sleeper 3.0 does not fit sleeper: parameter pid-file is not known", "Nothing was changed");
        assertThat(node.ark("plugin", "uninstall", "sleeper"))
                .contains("kit sleeper is used by sleeper, so its plugin cannot be");
        assertThat(node.ark("plugin", "disable", "sleeper"))
                .contains("kit sleeper is used by sleeper, so its plugin cannot be");
        assertThat(node.ark("plugin", "list")).contains("sleeper-1.0.jar").doesNotContain("garbage");

        takeOut(node);
        assertThat(node.ark("plugin", "disable", "sleeper")).contains("sleeper 1.0 is disabled");
        assertThat(node.ark("kit", "list")).doesNotContain("sleeper");
        assertThat(node.ark("plugin", "enable", "sleeper")).contains("sleeper 1.0 is enabled");
        assertThat(node.ark("kit", "list")).containsPattern("sleeper +1\\.0 ");
    }

    @Test
    void aNodeThatIsKilledDuringAnInstallationEndsWithTheSameVersionAsTheOthers(TestCluster cluster) throws Exception {
        var node = cluster.node(A);
        var killed = cluster.node(C);
        var first = SleeperJar.make(directory, "sleeper", "1.0").toString();
        var second = SleeperJar.make(directory, "sleeper", "2.0").toString();
        assertThat(node.ark("plugin", "install", first, "--all-nodes"))
                .contains("sleeper 1.0 is installed on all nodes")
                .doesNotContain("warning");
        restoreSleeper(node);
        awaitCheckedBy(node, "1.0");
        var pid = Files.readString(pidFile());

        var inItsTrial = upgradeHeldOn(killed, node, second);
        killed.kill();
        assertThat(inItsTrial.get()).contains("on node-c,", "Nothing was changed");
        Files.delete(directory.resolve("hold"));
        restart(cluster, killed);
        awaitOnAll(cluster, "1.0");

        node.log().mark();
        var afterItsTrial = upgradeHeldOn(cluster.node(B), node, second);
        TestCluster.awaitLine(node.log(), "plugin sleeper has passed its trial on node-c");
        killed.kill();
        killed.process().waitFor();
        Files.delete(directory.resolve("hold"));
        assertThat(afterItsTrial.get())
                .contains("sleeper 2.0 replaces sleeper 1.0 on all nodes", "node-c has not followed yet");
        assertThat(killed.home().resolve("plugins/sleeper-1.0.jar")).exists();
        Files.move(killed.stateDir().resolve("plugin-jars"), directory.resolve("lost")); // like a new node
        restart(cluster, killed);
        awaitOnAll(cluster, "2.0");
        awaitCheckedBy(node, "2.0");

        assertThat(killed.ark("plugin", "rollback", "sleeper")).contains("sleeper 1.0 replaces sleeper 2.0 on all");
        awaitOnAll(cluster, "1.0");
        awaitCheckedBy(node, "1.0");
        assertThat(Files.readString(pidFile())).isEqualTo(pid);
        assertThat(ProcFiles.isAlive(Long.parseLong(pid))).isTrue();
    }

    /** Returns while one node is in the middle of its trial. */
    private Future<String> upgradeHeldOn(TestNode held, TestNode by, String jar) throws IOException {
        Files.deleteIfExists(directory.resolve("held"));
        Files.writeString(directory.resolve("hold"), "/" + held.id() + "/state/plugin-trials/");
        var answer = new FutureTask<>(() -> by.ark("plugin", "upgrade", jar, "--all-nodes"));
        Thread.ofVirtual().start(answer);
        eventually().until(() -> Files.exists(directory.resolve("held")));
        return answer;
    }

    private static void restart(TestCluster cluster, TestNode killed) throws IOException {
        eventually().until(killed::isGone);
        killed.start();
        cluster.awaitAllJoined();
    }

    private static void awaitOnAll(TestCluster cluster, String version) {
        for (var node : cluster.nodes()) {
            TestCluster.awaitAnswer(node, "kit list", "sleeper ", " " + version + " ");
            assertThat(node.home().resolve("plugins").toFile().list()).containsExactly("sleeper-" + version + ".jar");
            eventually().until(() -> !node.renderedStatus().contains("plugin sleeper"));
        }
    }

    private String install(TestNode node, String kit, String version) throws Exception {
        return node.ark(
                "plugin", "install", SleeperJar.make(directory, kit, version).toString());
    }

    private Path pidFile() {
        return directory.resolve("pid");
    }

    private void restoreSleeper(TestNode node) throws Exception {
        accepted(
                node,
                new Command.CreateResource(Resource.of(
                                SLEEPER,
                                "sleeper",
                                "id",
                                new TreeMap<>(Map.of("pid-file", pidFile().toString())))
                        .withPolicy(POLICY)));
        accepted(node, new Command.Extend(SLEEPER, A, 1));
        accepted(node, new Command.Restore(SLEEPER, A));
    }

    private static void awaitCheckedBy(TestNode node, String version) {
        eventually()
                .until(() ->
                        node.snapshot().state().statusOf(SLEEPER, A).toString().contains("checked by " + version));
    }

    private static void takeOut(TestNode node) throws Exception {
        accepted(node, new Command.Remove(SLEEPER));
        eventually()
                .until(() ->
                        !node.snapshot().state().statusOf(SLEEPER, A).state().inService());
        accepted(node, new Command.DeleteResource(SLEEPER));
        eventually().until(() -> !node.snapshot().state().resources().containsKey(SLEEPER));
    }

    /** The next test finds the cluster as it was. */
    @AfterEach
    void clear(TestCluster cluster) throws Exception {
        var node = cluster.node(A);
        if (!node.isRunning()) {
            return; // the test has failed, and the cluster is gone
        }
        if (node.snapshot().state().resources().containsKey(SLEEPER)) {
            takeOut(node);
        }
        for (var plugin : node.ark("plugin", "list", "-o", "name").lines().toList()) {
            if (node.ark("plugin", "uninstall", plugin).contains("--all-nodes")) {
                assertThat(node.ark("plugin", "uninstall", plugin, "--all-nodes"))
                        .contains("is uninstalled on all nodes");
            }
        }
    }
}

package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What goes wrong with things that were written for other clusters, with Debian's unmodified agents and a stand-in for systemd. */
@ExtendWith(WithCluster.class)
@org.junit.jupiter.api.Tag("long")
class AdaptedFailuresIT {
    private static final Path AGENTS = Path.of("/usr/lib/ocf/resource.d/heartbeat");
    private static final String ALL = "node-a:1,node-b:2,node-c:3";

    @BeforeAll
    static void requireAgents() {
        Debian.need(AGENTS.resolve("Filesystem"), "resource-agents");
        requireProgram("modprobe", "kmod");
        requireProgram("fuser", "psmisc");
    }

    @Test
    void anAgentWhoseProgramIsNotInstalledHarmsNothingElse(TestCluster cluster) throws Exception {
        assumeTrue(!Files.exists(Path.of("/usr/sbin/named")), "named is installed");
        install(cluster, "Dummy", "named");
        var ok = new Tag("dummy");
        var dns = new Tag("dns");
        create(cluster, ok, "ocf:heartbeat:Dummy");
        accepted(cluster.node(A), new Command.Restore(ok, A));
        awaitInService(cluster, ok, A);
        create(cluster, dns, "ocf:heartbeat:named");

        accepted(cluster.node(A), new Command.Restore(dns, A));

        awaitAnswer(cluster.node(C), "status", "dns is not in service on any node");
        cluster.awaitAllJoined();
        assertThat(cluster.node(C).snapshot().state().placementOf(ok).epoch())
                .isLessThan(cluster.node(C).snapshot().state().placementOf(dns).epoch());
        awaitInService(cluster, ok, A);

        cluster.node(A).kill();
        awaitInService(cluster, ok, B);
        cluster.node(A).start();
        cluster.awaitAllJoined();
        delete(cluster, ok, dns);
    }

    @Test
    void aFileSystemIsReleasedAlthoughAShellStandsInIt(TestCluster cluster) throws Exception {
        install(cluster, "Filesystem");
        var data = new Tag("data");
        var command = new ArrayList<>(List.of("--param", "device=tmpfs", "--param", "fstype=tmpfs"));
        cluster.nodes()
                .forEach(node -> command.addAll(List.of("--param", node.id() + "/directory=" + mountPoint(node))));
        create(cluster, data, "ocf:heartbeat:Filesystem", command.toArray(String[]::new));
        accepted(cluster.node(A), new Command.Restore(data, A));
        awaitInService(cluster, data, A);
        var shell = new ProcessBuilder("/bin/sh", "-c", "trap '' TERM; echo ready; while :; do sleep 1; done")
                .directory(mountPoint(cluster.node(A)).toFile())
                .start();
        try {
            assertThat(shell.inputReader().readLine()).isEqualTo("ready");

            cluster.node(A).kill();

            eventually().until(() -> !isMounted(cluster.node(A)));
            assertThat(shell.waitFor()).isEqualTo(137);
            awaitInService(cluster, data, B);
            assertThat(isMounted(cluster.node(B))).isTrue();
            cluster.node(A).start();
            cluster.awaitAllJoined();
            delete(cluster, data);
        } finally {
            shell.destroyForcibly();
            for (var node : cluster.nodes()) {
                if (isMounted(node)) {
                    new ProcessBuilder("umount", mountPoint(node).toString())
                            .start()
                            .waitFor();
                }
            }
        }
    }

    @Test
    void aUnitThatSomebodyStartsOnAStandbyIsNamedWithTheCommandThatStopsIt(TestCluster cluster) throws Exception {
        for (var node : cluster.nodes()) {
            var source = Path.of(
                    String.valueOf(System.getProperty("ark.root", "..")),
                    "runtime/kit-host/src/test/resources/systemd/systemctl");
            executable(node.systemctl(), Files.readString(source));
            Files.writeString(
                    Files.createDirectories(node.systemctl().resolveSibling("units"))
                            .resolve("app.service"),
                    "ExecStart=/bin/sleep 100000\n");
        }
        var app = new Tag("app");
        create(cluster, app, "systemd:app");
        accepted(cluster.node(B), new Command.Restore(app, B));
        awaitInService(cluster, app, B);
        try {
            systemctl(cluster.node(A), "start");

            awaitAnswer(
                    cluster.node(C),
                    "status",
                    "on node-a, app runs, although that node does not own it: app.service is active (running, pid ");
            awaitAnswer(cluster.node(C), "status", "on node-a: systemctl stop app.service");
            assertThat(cluster.node(C).ark("status")).doesNotContain("on node-b, app runs", "on node-c, app runs");

            systemctl(cluster.node(A), "stop");
            eventually().until(() -> !cluster.node(C).ark("status").contains("on node-a, app runs"));
            delete(cluster, app);
        } finally {
            for (var node : cluster.nodes()) {
                systemctl(node, "stop");
            }
        }
    }

    private static void systemctl(TestNode node, String verb) throws IOException, InterruptedException {
        var program = node.systemctl().toString();
        assertThat(new ProcessBuilder(program, verb, "--", "app")
                        .inheritIO()
                        .start()
                        .waitFor())
                .isZero();
    }

    private static Path mountPoint(TestNode node) {
        return node.home().resolve("mount");
    }

    private static boolean isMounted(TestNode node) throws IOException {
        return Files.readString(Path.of("/proc/mounts")).contains(" " + mountPoint(node) + " ");
    }

    private static void install(TestCluster cluster, String... agents) throws IOException {
        for (var node : cluster.nodes()) {
            for (var agent : agents) {
                executable(
                        node.home().resolve("ocf/resource.d/heartbeat").resolve(agent),
                        "#!/bin/sh\nOCF_ROOT=/usr/lib/ocf exec %s/%s \"$@\"\n".formatted(AGENTS, agent));
            }
        }
    }

    private static void executable(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling("."));
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static void create(TestCluster cluster, Tag tag, String kit, String... more) throws IOException {
        var command = new ArrayList<>(List.of("resource", "create", tag.value(), "--kit", kit));
        command.addAll(List.of("--policy", "check-interval=1s", "--extend", ALL));
        command.addAll(List.of(more));
        var said = cluster.node(A).ark(command.toArray(String[]::new));
        assertThat(cluster.node(A).snapshot().state().resources()).as(said).containsKey(tag);
    }

    private static void awaitInService(TestCluster cluster, Tag tag, NodeId owner) {
        eventually().until(() -> {
            var state = cluster.node(owner).snapshot().state();
            return owner.equals(state.placementOf(tag).owner())
                    && state.statusOf(tag, owner).state().inService();
        });
    }

    private static void delete(TestCluster cluster, Tag... tags) throws IOException {
        for (var tag : tags) {
            accepted(cluster.node(A), new Command.Remove(tag));
            eventually()
                    .until(() ->
                            cluster.node(A).snapshot().state().placementOf(tag).phase() == Phase.OUT);
            accepted(cluster.node(A), new Command.DeleteResource(tag));
        }
    }
}

package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.testing.DiskHolder;
import io.genericark.testing.LoopDevice;
import io.genericark.testing.MountNamespace;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * What runs outside of the cluster is neither started twice nor put into service. Two nodes each have their own mounts, and their own loop
 * device on each test's image. The third node only votes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set by start
@org.junit.jupiter.api.Tag("long")
class ProbeIT {
    private static final Path AGENT = Path.of("/usr/lib/ocf/resource.d/heartbeat/Filesystem");
    private static final String BY_AGENT = "ocf:heartbeat:Filesystem";

    private final Map<NodeId, MountNamespace> machines = new TreeMap<>();
    private final List<LoopDevice> loops = new ArrayList<>();

    private Path root;
    private ScriptCluster cluster;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        Debian.need(AGENT, "resource-agents");
        Prerequisites.requireProgram("modprobe", "kmod");
        Prerequisites.requireProgram("fuser", "psmisc");
        root = temporary;
        cluster = ScriptCluster.withSample("filesystem", root, "");
        for (var node : List.of(A, B)) {
            machines.put(node, new MountNamespace());
            cluster.node(node).installIn(machine(node).enter());
            executable(
                    cluster.node(node).home().resolve("ocf/resource.d/heartbeat/Filesystem"),
                    "#!/bin/sh\nOCF_ROOT=/usr/lib/ocf exec " + AGENT + " \"$@\"\n");
        }
        cluster.start();
    }

    @AfterAll
    void end() throws Exception {
        cluster.close();
        machines.values().forEach(MountNamespace::close);
        for (var loop : loops) {
            loop.close();
        }
    }

    @Test
    void aDiskThatIsMountedByHandIsStartedOnlyThere() throws Exception {
        var data = new Tag("data");
        var disks = create(data, "filesystem", "type");
        mountByHand(data, B, disks);

        assertThat(ark("doctor", "data")).contains("data on node-b: ERROR", "data runs outside of the cluster");
        assertThat(ark("resource", "start", "data"))
                .contains("data already runs on node-b", "ark resource start data --on node-b");
        assertThat(isMounted(disks, A)).isFalse();
        awaitAnswer(cluster.node(C), "status", "on node-b, data runs, although");

        assertThat(ark("resource", "start", "data", "--on", "node-b")).contains("data is in service on node-b");
        stop(data);
        mountByHand(data, A, disks);

        assertThat(ark("resource", "start", "data", "--on", "node-b")).contains("data already runs on node-a");
        assertThat(isMounted(disks, B)).isFalse();
        assertThat(ark("resource", "start", "data", "--on", "node-a")).contains("data is in service on node-a");
        stop(data);
    }

    @Test
    void anAgentsDiskIsFreeBeforeTheNextNodeMountsIt() throws Exception {
        var files = new Tag("files");
        var disks = create(files, BY_AGENT, "fstype");
        cluster.restore(files, A);
        var container = DiskHolder.PRIVATE_NAMESPACE.start(machine(A), directory(files, A), root);

        cluster.switchover(files, B);

        assertThat(isMounted(disks, A)).as("still mounted on node-a").isFalse();
        assertThat(DiskHolder.wasRunning(container)).isTrue();
        stop(files);
    }

    @Test
    void anAgentDoesNotServeFromAStandbysOldMount() throws Exception {
        var old = new Tag("old");
        var disks = create(old, BY_AGENT, "fstype");
        mountByHand(old, B, disks);
        assertThat(ark("resource", "start", "old", "--force")).contains("old is in service on node-a");
        awaitAnswer(cluster.node(C), "status", "on node-b, old runs, although");

        assertThat(ark("switchover", "old", "--to", "node-b", "--yes"))
                .contains("old already runs on node-b", "may be outdated");
        assertThat(ark("switchover", "old", "--to", "node-b", "--yes", "--force"))
                .doesNotContain("old is in service on node-b");

        cluster.awaitInService(old, A);
        assertThat(isMounted(disks, B)).as("left as it is").isTrue();
        assertThat(cluster.node(C).snapshot().state().node(B).strays()).contains(old);
        assertThat(ark("history", "events").lines()).noneMatch(line -> line.matches(".*solved.*old runs.*"));
        stop(old);
    }

    private void mountByHand(Tag tag, NodeId node, Map<NodeId, LoopDevice> disks) throws Exception {
        machine(node)
                .run("mkdir -p \"$2\"; mount \"$1\" \"$2\"", String.valueOf(disks.get(node)), directory(tag, node));
    }

    private static boolean isMounted(Map<NodeId, LoopDevice> disks, NodeId node) {
        return Objects.requireNonNull(disks.get(node)).isMounted();
    }

    private void stop(Tag tag) throws IOException {
        accepted(cluster.node(C), new Command.Remove(tag));
        eventually()
                .until(() -> cluster.node(C).snapshot().state().placementOf(tag).phase() == Phase.OUT);
    }

    /** A resource on a new image; returns each node's device. */
    private Map<NodeId, LoopDevice> create(Tag tag, String kit, String typeParameter) throws Exception {
        var image = root.resolve(tag + ".img");
        machine(A).run("mkfs.ext4 -q \"$1\" 32M", image);
        var devices = new TreeMap<NodeId, LoopDevice>();
        var parameters = new TreeMap<NodeId, SortedMap<String, String>>();
        for (var node : machines.keySet()) {
            var device = LoopDevice.on(image);
            loops.add(device);
            devices.put(node, device);
            var directory = directory(tag, node).toString();
            parameters.put(node, new TreeMap<>(Map.of("device", device.path(), "directory", directory)));
        }
        cluster.create(tag, kit, List.of(A, B), new TreeMap<>(Map.of(typeParameter, "ext4")), parameters);
        return devices;
    }

    private static void executable(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling("."));
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private String ark(String... command) {
        return cluster.node(A).ark(command).replaceAll("(?m)\\n +", " ");
    }

    private Path directory(Tag tag, NodeId node) {
        return root.resolve(tag + "-" + node);
    }

    private MountNamespace machine(NodeId node) {
        return Objects.requireNonNull(machines.get(node));
    }
}

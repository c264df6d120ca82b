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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two nodes share a disk: each has its own mounts, and its own loop device on one image. The third node only votes. In every test, the
 * kernel never has the disk mounted twice, and in the end it is clean and has all files.
 */
@org.junit.jupiter.api.Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set by start
class FilesystemIT {
    private static final Tag DATA = new Tag("data");

    private final Map<NodeId, MountNamespace> machines = new TreeMap<>();
    private final Map<NodeId, LoopDevice> disks = new TreeMap<>();
    private final List<LoopDevice> loops = new ArrayList<>();
    private final ScheduledExecutorService observer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicBoolean wasMountedTwice = new AtomicBoolean();

    private Path root;
    private ScriptCluster cluster;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        root = temporary;
        cluster = ScriptCluster.withSample("filesystem", root, "");
        for (var node : List.of(A, B)) {
            machines.put(node, new MountNamespace());
            cluster.node(node).installIn(machine(node).enter());
        }
        cluster.start();
        disks.putAll(create(DATA, ""));
        // For a busy machine.
        assertThat(ark("resource", "set", "data", "--policy", "release=10s")).contains("policy set");
        var onA = disk(A);
        var onB = disk(B);
        var _ = observer.scheduleWithFixedDelay(
                () -> wasMountedTwice.compareAndSet(false, onA.isMounted() && onB.isMounted() && onA.isMounted()),
                0,
                10,
                TimeUnit.MILLISECONDS);
    }

    @AfterAll
    void end() throws Exception {
        observer.shutdownNow();
        cluster.close();
        for (var node : machines.keySet()) {
            machine(node).run(DiskHolder.CLEAN_UP, directory(node));
            machine(node).close();
        }
        for (var loop : loops) {
            loop.close();
        }
    }

    @BeforeEach
    void startOnA() throws Exception {
        cluster.start();
        accepted(cluster.node(C), new Command.ClearFailures(DATA));
        cluster.restore(DATA, A);
        machine(A).run("cd \"$1\"; rm -rf ./*; for n in {1..20}; do echo a >\"a$n\"; done", directory(A));
    }

    @AfterEach
    void theDiskIsIntact() throws Exception {
        accepted(cluster.node(C), new Command.Remove(DATA));
        awaitStopped(DATA);
        assertThat(wasMountedTwice.getAndSet(false)).as("mounted twice").isFalse();
        assertThat(disks.values()).noneMatch(LoopDevice::isMounted);
        machine(A).run("e2fsck -fn \"$1\"", image(DATA));
    }

    /** {@code FilesystemReleaseTest} has the others, without nodes. */
    static List<DiskHolder> holders() {
        return List.of(
                DiskHolder.BIND_MOUNT,
                DiskHolder.PRIVATE_NAMESPACE,
                DiskHolder.SLAVE_NAMESPACE,
                DiskHolder.MOUNT_BELOW,
                DiskHolder.MAPPED_PROGRAM,
                DiskHolder.LOOP_DEVICE,
                DiskHolder.SWAP_FILE);
    }

    @ParameterizedTest
    @MethodSource("holders")
    void aSwitchoverReleasesTheDiskFirst(DiskHolder holder) throws Exception {
        var process = holder.start(machine(A), directory(A), root);

        cluster.switchover(DATA, B);

        assertTakenOver();
        assertThat(DiskHolder.wasRunning(process)).isEqualTo(!holder.isUser());
    }

    @ParameterizedTest
    @MethodSource("holders")
    void soDoesTheGuardOfAKilledNode(DiskHolder holder) throws Exception {
        var process = holder.start(machine(A), directory(A), root);

        cluster.node(A).kill();

        assertTakenOver();
        assertThat(DiskHolder.wasRunning(process)).isEqualTo(!holder.isUser());
    }

    @Test
    void aDiskThatStaysBusyBlocksASwitchover() throws Exception {
        blocks(() -> ark("switchover", "data", "--to", "node-b", "--yes"), "data may still run on node-a");
    }

    /** Without its guard, the node runs the release step itself, and can report the result. */
    @Test
    @org.junit.jupiter.api.Tag("safety")
    void aReleaseStepThatLeavesItBusyBlocksTheFailover() throws Exception {
        var guard = ProcessHandle.of(cluster.node(A).guard().orElseThrow()).orElseThrow();
        blocks(guard::destroyForcibly, "node-a could not release data");
    }

    /**
     * Asserts that a locked copy of the mount blocks the failover. Nothing can remove such a copy if there is a file under
     * the mount point.
     */
    private void blocks(Runnable fault, String problem) throws Exception {
        var hidden = Files.createFile(directory(A).resolve("hidden"));
        var process = DiskHolder.USER_NAMESPACE.start(machine(A), directory(A), root);

        fault.run();

        awaitAnswer(cluster.node(C), "status", problem, "in the mount namespace of process " + process.pid());
        assertThat(disk(B).isMounted()).isFalse();
        assertThat(DiskHolder.wasRunning(process)).isTrue();
        Files.delete(hidden);
        ark("node", "released", "node-a", "data", "--yes");
        eventually().until(() -> {
            var state = cluster.node(C).snapshot().state();
            var owner = state.placementOf(DATA).owner();
            return owner != null && state.statusOf(DATA, owner).state().inService();
        });
    }

    @Test
    @org.junit.jupiter.api.Tag("safety")
    void aFileSystemBelowItStartsOnlyAfterIt() throws Exception {
        var logs = new Tag("logs");
        var inner = create(logs, "logs");

        assertThat(ark("resource", "start", "logs")).contains("Next: ark resource depend logs data");
        ark("resource", "depend", "logs", "data");
        cluster.restore(logs, A);
        cluster.switchover(logs, B);

        assertThat(machine(B).run("df --output=source \"$1/logs\"", directory(B)))
                .endsWith(String.valueOf(inner.get(B)));
        assertThat(ark("resource", "stop", "logs", "--yes")).contains("out of service");
        accepted(cluster.node(C), new Command.Undepend(logs, DATA));
        awaitStopped(logs);
        accepted(cluster.node(C), new Command.DeleteResource(logs));
    }

    private void awaitStopped(Tag tag) {
        eventually()
                .until(() -> cluster.node(C).snapshot().state().placementOf(tag).phase() == Phase.OUT);
    }

    private void assertTakenOver() throws Exception {
        cluster.awaitInService(DATA, B);
        assertThat(disk(A).isMounted()).isFalse();
        var files = "cd \"$1\"; for n in {1..20}; do echo b >\"b$n\"; done; cat a{1..20} b{1..20} | tr -d '\\n'";
        assertThat(machine(B).run(files, directory(B))).isEqualTo("a".repeat(20) + "b".repeat(20));
    }

    /** A resource on a new image; returns each node's device. */
    private Map<NodeId, LoopDevice> create(Tag tag, String below) throws Exception {
        machine(A).run("mkfs.ext4 -q \"$1\" 32M", image(tag));
        var devices = new TreeMap<NodeId, LoopDevice>();
        var parameters = new TreeMap<NodeId, SortedMap<String, String>>();
        for (var node : machines.keySet()) {
            var device = LoopDevice.on(image(tag));
            loops.add(device);
            devices.put(node, device);
            var directory = directory(node).resolve(below).toString();
            parameters.put(node, new TreeMap<>(Map.of("device", device.path(), "directory", directory)));
        }
        cluster.create(tag, "filesystem", List.of(A, B), new TreeMap<>(), parameters);
        return devices;
    }

    private String ark(String... command) {
        return cluster.node(C).ark(command);
    }

    private Path image(Tag tag) {
        return root.resolve(tag + ".img");
    }

    private Path directory(NodeId node) {
        return root.resolve("srv-" + node);
    }

    private MountNamespace machine(NodeId node) {
        return Objects.requireNonNull(machines.get(node));
    }

    private LoopDevice disk(NodeId node) {
        return Objects.requireNonNull(disks.get(node));
    }
}

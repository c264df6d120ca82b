package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.testing.DiskHolder;
import io.genericark.testing.LoopDevice;
import io.genericark.testing.MountNamespace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two nodes share a disk: each has its own mounts, and its own loop device on one image. The third node only votes. In every test, ark
 * never has the disk mounted twice, and in the end it is clean.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set by start
abstract class SharedDiskFixture {
    static final Tag DATA = new Tag("data");

    private final Map<NodeId, MountNamespace> machines = new TreeMap<>();
    private final Map<NodeId, LoopDevice> disks = new TreeMap<>();
    private final List<LoopDevice> loops = new ArrayList<>();
    private final ScheduledExecutorService observer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicBoolean wasMountedTwice = new AtomicBoolean();
    private volatile boolean isMountForgotten;

    Path root;
    ScriptCluster cluster;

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
                () -> wasMountedTwice.compareAndSet(
                        false,
                        !isMountForgotten
                                && onA.isMounted()
                                && onB.isMounted()
                                && onA.isMounted()
                                && !isMountForgotten),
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

    @AfterEach
    void theDiskIsIntact() throws Exception {
        accepted(cluster.node(C), new Command.Remove(DATA));
        awaitStopped(DATA);
        assertThat(wasMountedTwice.getAndSet(false)).as("mounted twice").isFalse();
        assertThat(disks.values()).noneMatch(LoopDevice::isMounted);
        machine(A).run("e2fsck -fn \"$1\"", image(DATA));
    }

    final void awaitStopped(Tag tag) {
        eventually()
                .until(() -> cluster.node(C).snapshot().state().placementOf(tag).phase() == Phase.OUT);
    }

    /** A resource on a new image; returns each node's device. */
    final Map<NodeId, LoopDevice> create(Tag tag, String below) throws Exception {
        machine(A).run("mkfs.ext4 -q -E lazy_itable_init=0 \"$1\" 32M", image(tag));
        var devices = new TreeMap<NodeId, LoopDevice>();
        var parameters = new TreeMap<NodeId, SortedMap<String, String>>();
        for (var node : machines.keySet()) {
            var device = attach(image(tag));
            devices.put(node, device);
            var directory = directory(node).resolve(below).toString();
            parameters.put(node, new TreeMap<>(Map.of("device", device.path(), "directory", directory)));
        }
        cluster.create(tag, "filesystem", List.of(A, B), new TreeMap<>(), parameters);
        return devices;
    }

    final LoopDevice attach(Path image) throws Exception {
        loops.add(LoopDevice.on(image));
        return loops.getLast();
    }

    /**
     * Mounts the disk by hand on the standby, so that this alone damages nothing: the owner is frozen meanwhile, and ext4 does not read
     * ahead. It would take the owner's later bitmaps for corrupt, and write that to the superblock.
     */
    final void forgetMountOn(NodeId standby, NodeId owner) throws Exception {
        isMountForgotten = true;
        whileFrozen(
                owner,
                () -> machine(standby)
                        .run(
                                "mkdir -p \"$2\"; mount -o no_prefetch_block_bitmaps \"$1\" \"$2\"; sync -f \"$2\"",
                                disk(standby),
                                directory(standby)));
    }

    /** Removes that mount as a reset of its machine would: what the unmount writes is taken back. */
    final void reset(NodeId standby, NodeId owner) throws Exception {
        whileFrozen(
                owner,
                () -> machine(standby)
                        .run(
                                "cp \"$1\" \"$1.kept\"; umount \"$2\"; dd if=\"$1.kept\" of=\"$1\" bs=1M conv=notrunc",
                                image(DATA),
                                directory(standby)));
        isMountForgotten = false;
    }

    final void whileFrozen(NodeId owner, Callable<String> action) throws Exception {
        machine(owner).run("fsfreeze --freeze \"$1\"", directory(owner));
        try {
            action.call();
        } finally {
            machine(owner).run("fsfreeze --unfreeze \"$1\"", directory(owner));
        }
    }

    final String ark(String... command) {
        return cluster.node(C).ark(command);
    }

    final Path image(Tag tag) {
        return root.resolve(tag + ".img");
    }

    final Path directory(NodeId node) {
        return root.resolve("srv-" + node);
    }

    final MountNamespace machine(NodeId node) {
        return Objects.requireNonNull(machines.get(node));
    }

    final LoopDevice disk(NodeId node) {
        return Objects.requireNonNull(disks.get(node));
    }
}

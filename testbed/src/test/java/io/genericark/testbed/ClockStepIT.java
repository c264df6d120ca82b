package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.awaitLine;
import static io.genericark.testbed.TestCluster.eventually;
import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.process.Signals.Signal;
import io.genericark.process.linux.ControlGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Each node has a wall clock of its own, by libfaketime. The machine's clock is never set. */
@Tag("long")
class ClockStepIT {
    /** A slow timing, because the heartbeat interval is also the time for an answer, which a busy machine must not miss. */
    private static final String TIMING = "ark.timing { heartbeat = 2 s, lease = 10 s }\n";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    @Test
    void aStepOnTheOwnerOrOnAllNodesStopsNothingAndFrozenServicesAreReleasedWithoutAnAnswer() throws Exception {
        require(ControlGroups.areUsable(), "control groups cannot be created");
        try (var cluster = start(List.of(A, B, C))) {
            var owner = cluster.node(A);
            var daemon = cluster.service().daemon(A.value()).orElseThrow();

            setClock(owner, 1);
            awaitLine(owner.log(), "it was set, or the machine was paused");
            setClock(owner, 3_600);
            awaitLine(owner.log(), "its services continue");
            cluster.awaitInService(A);

            owner.log().mark();
            for (var node : cluster.nodes()) {
                setClock(node, 7_200);
            }
            for (var node : cluster.nodes()) {
                awaitLine(node.log(), "its services continue");
            }
            cluster.awaitInService(A);
            assertThat(cluster.words()).as("it was neither stopped nor started").isEmpty();
            assertThat(cluster.service().daemon(A.value())).contains(daemon);

            var events = Path.of(cgroupMount() + groupOf(daemon), "cgroup.events");
            List.of(B, C).forEach(peer -> cluster.node(peer).signal(Signal.STOP));
            setClock(owner, 10_800);
            eventually()
                    .pollInterval(Duration.ofMillis(10))
                    .failFast(() -> !ProcFiles.isAlive(daemon))
                    .until(() -> Files.readString(events).contains("frozen 1"));
            eventually().until(() -> !ProcFiles.isAlive(daemon));
            List.of(B, C).forEach(peer -> cluster.node(peer).signal(Signal.CONT));

            cluster.awaitOneOwner();
            cluster.assertOneOwnerAtATime();
        }
    }

    @Test
    void aSingleServerKeepsItsServiceThroughAStep() throws Exception {
        try (var cluster = start(List.of(A))) {
            var owner = cluster.node(A);

            setClock(owner, 3_600);

            awaitLine(owner.log(), "it was set, or the machine was paused");
            cluster.awaitInService(A);
            assertThat(cluster.words()).isEmpty();
            assertThat(owner.log().lines()).noneMatch(line -> line.contains("frozen"));
        }
    }

    private TestCluster start(List<NodeId> ids) throws IOException {
        var library = library();
        var cluster = new TestCluster(root, ids, TIMING);
        try {
            for (var node : cluster.nodes()) {
                setClock(node, 0);
                node.variables(Map.of(
                        "LD_PRELOAD", library.toString(),
                        "FAKETIME_TIMESTAMP_FILE", node.home().resolve("clock").toString(),
                        "FAKETIME_CACHE_DURATION", "1",
                        "FAKETIME_DISABLE_SHM", "1",
                        "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                        "DONT_FAKE_MONOTONIC", "1",
                        "NO_FAKE_STAT", "1"));
            }
            cluster.heal();
            return cluster;
        } catch (IOException | RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private static void setClock(TestNode node, long secondsAhead) throws IOException {
        var next = Files.writeString(node.home().resolve("clock.new"), "+" + secondsAhead + "\n");
        Files.move(next, node.home().resolve("clock"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path library() throws IOException {
        try (var directories = Files.list(Path.of("/usr/lib"))) {
            var found = directories
                    .map(directory -> directory.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst();
            require(found.isPresent(), "libfaketime is missing; apt-get install libfaketime");
            return found.orElseThrow();
        }
    }

    private static String cgroupMount() throws IOException {
        return Files.readAllLines(Path.of("/proc/mounts")).stream()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields[2].equals("cgroup2"))
                .findFirst()
                .orElseThrow()[1];
    }

    private static String groupOf(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/cgroup")).stream()
                .filter(line -> line.startsWith("0::"))
                .findFirst()
                .orElseThrow()
                .substring("0::".length());
    }
}

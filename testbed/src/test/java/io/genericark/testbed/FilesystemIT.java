package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.testing.DiskHolder;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Moves and failovers of a shared disk, with each kind of holder. */
@org.junit.jupiter.api.Tag("long")
class FilesystemIT extends SharedDiskFixture {
    @BeforeEach
    void startOnA() throws Exception {
        cluster.start();
        accepted(cluster.node(C), new Command.ClearFailures(DATA));
        cluster.restore(DATA, A);
        machine(A).run("cd \"$1\"; rm -rf ./*; for n in {1..20}; do echo a >\"a$n\"; done", directory(A));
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
        machine(A).run("sync -f \"$1\"", directory(A)); // a forced stop drops the cache

        cluster.node(A).kill();

        assertTakenOver();
        assertThat(DiskHolder.wasRunning(process)).isEqualTo(!holder.isUser());
    }

    @Test
    void aMountThatWasForgottenOnTheStandbyIsNeitherServedNorWritten() throws Exception {
        forgetMountOn(B, A);
        try {
            long written = disk(B).sectorsWritten();
            machine(A).run("cd \"$1\"; for n in {1..100}; do echo $n >\"new$n\"; done; sync -f .", directory(A));

            assertThat(cluster.node(B).ark("doctor", "data")).contains("may be outdated", "node-a is the latest owner");
            assertThat(ark("switchover", "data", "--to", "node-b", "--yes", "--force"))
                    .contains("may be outdated");

            cluster.awaitInService(DATA, A);
            assertThat(machine(A).run("cat \"$1\"/new* | wc -l", directory(A))).isEqualTo("100");
            assertThat(disk(B).sectorsWritten()).isEqualTo(written);
        } finally {
            reset(B, A);
        }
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

    private void assertTakenOver() throws Exception {
        cluster.awaitInService(DATA, B);
        assertThat(disk(A).isMounted()).isFalse();
        var files = "cd \"$1\"; for n in {1..20}; do echo b >\"b$n\"; done; cat a{1..20} b{1..20} | tr -d '\\n'";
        assertThat(machine(B).run(files, directory(B))).isEqualTo("a".repeat(20) + "b".repeat(20));
    }
}

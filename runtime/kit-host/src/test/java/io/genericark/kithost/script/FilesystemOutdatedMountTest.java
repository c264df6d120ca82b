package io.genericark.kithost.script;

import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kithost.script.KitFiles.Ending;
import io.genericark.testing.LoopDevice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mount from before another node's writes is neither served nor unmounted, because both would write over them. This is node-b. */
@Tag("long")
class FilesystemOutdatedMountTest extends FilesystemFixture {
    private static final String RESET = "echo b >/proc/sysrq-trigger";

    @ParameterizedTest
    @ValueSource(strings = {"failover", "switchover"})
    void aMoveLeavesItUntouchedAndGoesOnToAnotherNode(String cause) throws Exception {
        mountByHand(disk, directory);
        long written = disk.sectorsWritten();
        KitFiles moved = asOwner(data, "node-a", cause, 2);

        fails(moved, "restore", disk + " is mounted on " + directory, "node-a", "reset node-b once", RESET);
        fails(moved, "quickCheck", "node-a");
        assertThat(moved.run("remove").exitCode()).isZero();
        succeeds(moved, "letgo");
        fails(moved, "quickCheck", "node-a");

        assertThat(isMounted(directory)).isTrue();
        assertThat(disk.sectorsWritten()).isEqualTo(written);
    }

    /** The administrator may be working on it, so no other node may mount the disk instead. */
    @Test
    void aStartIsBlockedUntilItIsGone() throws Exception {
        mountByHand(disk, directory);
        long written = disk.sectorsWritten();
        KitFiles started = asOwner(data, "node-a", "start", 2);

        for (String action : new String[] {"restore", "remove", "letgo", "restore"}) {
            fails(started, action, "if it was mounted after data had stopped on node-a: umount ", RESET);
        }
        assertThat(disk.sectorsWritten()).isEqualTo(written);

        machine.run("umount \"$1\"", directory);
        succeeds(started, "remove");
        succeeds(started, "restore");
    }

    @Test
    void aMountThatOutlastedItsReleaseIsOutdatedToo() throws Exception {
        succeeds(asOwner(data, "node-a", "failover", 2), "restore");
        KitFiles later = asOwner(data, "node-a", "failover", 4);

        fails(later, "restore", "node-a");
        fails(later, "remove", "node-a");
        fails(later, "letgo", "node-a");

        assertThat(isMounted(directory)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"the data", "elsewhere"})
    void aStandbyReportsItAndDoesNotAdviseToUnmountIt(String place) throws Exception {
        mountByHand(disk, scratch.resolve(place));

        for (String action : new String[] {"standbyCheck", "preflight"}) {
            Ending ending = asStandby(data).run(action);
            assertThat(ending.exitCode()).isOne();
            assertThat(ending.said()).contains("node-a", RESET).doesNotContain("umount");
        }
    }

    /** The node's own probe waits only five seconds, which a busy target may miss. */
    @Test
    void thePreparationOfAMoveRefusesIt() throws Exception {
        KitFiles target = asStandby(data).told(Map.of("ARK_MOVE_SIDE", "target"));
        succeeds(target, "prepareMove");

        mountByHand(disk, directory);

        fails(target, "prepareMove", "may be outdated", RESET);
    }

    @Test
    void aReadOnlyMountIsOutdatedButSafeToUnmount() throws Exception {
        machine.run("mkdir \"$2\"; mount -o ro \"$1\" \"$2\"", disk, directory);

        fails(asStandby(data), "standbyCheck", "Next: umount ");
        fails(asOwner(data, "node-a", "failover", 2), "restore", "Next: umount ");
    }

    @Test
    void theAdviceForXfsUnmountsWithoutAWrite() throws Exception {
        Services.need(Path.of("/sbin/mkfs.xfs"), "xfsprogs");
        LoopDevice xfs = newDisk("xfs");
        mountByHand(xfs, directory);
        KitFiles standby = asStandby(resource("data", xfs, directory));
        String advice = standby.run("standbyCheck").said().split("Next: ", 2)[1];
        machine.run("echo unwritten >\"$1/dirty\"", directory);
        long written = xfs.sectorsWritten();

        machine.run(advice);

        assertThat(xfs.sectorsWritten()).isEqualTo(written);
        succeeds(standby, "standbyCheck");
    }

    /** The first owner, and the last one after a stop or a restart of ark. */
    @ParameterizedTest
    @CsvSource({"'', start", "node-b, start", "node-b, restart"})
    void aMountIsAdoptedIfNoOtherNodeHasHadTheDisk(String lastOwner, String cause) throws Exception {
        mountByHand(disk, directory);
        KitFiles owner = asOwner(data, lastOwner, cause, 3);

        succeeds(owner, "preflight");
        succeeds(owner, "restore");
        succeeds(owner, "quickCheck");
        succeeds(owner, "remove");

        assertThat(disk.isMounted()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void afterAStopOnAnotherNodeItsAgeDecides(String type) throws Exception {
        Services.need(Path.of("/sbin/mkfs." + type), type.equals("xfs") ? "xfsprogs" : "e2fsprogs");
        require(
                Files.exists(Path.of("/proc/2/comm"))
                        && Files.readString(Path.of("/proc/2/comm")).equals("kthreadd\n"),
                "the kernel's threads are not visible");
        Instant before = Instant.now().minusSeconds(5);
        LoopDevice device = newDisk(type);
        mountByHand(device, directory);
        KitFiles started = asOwner(resource("data", device, directory), "node-a", "start", 2);

        fails(stoppedAt(Instant.now(), started), "restore", "may be outdated");
        succeeds(stoppedAt(before, started), "restore");
        succeeds(started, "letgo");

        assertThat(isMounted(directory)).isFalse();
    }

    private static KitFiles stoppedAt(Instant time, KitFiles resource) {
        return resource.told(Map.of("ARK_LAST_OWNER_STOPPED", Long.toString(time.toEpochMilli())));
    }

    @Test
    void theNoteOfTheLastVersionKeepsItsMount() throws Exception {
        succeeds(data, "restore");
        machine.run("sed -i '6,$d' /run/ark-filesystem/data");
        KitFiles upgraded = asOwner(data, "node-b", "restart", 3);

        succeeds(upgraded, "quickCheck");
        succeeds(upgraded, "restore");
        succeeds(upgraded, "letgo");

        assertThat(disk.isMounted()).isFalse();
    }

    /** The cluster names the former owner until this node has reported the restore. */
    @Test
    void aRestoreCanBeRepeatedAfterAMove() throws Exception {
        KitFiles moved = asOwner(data, "node-a", "switchover", 2);

        for (String action : new String[] {"restore", "restore", "quickCheck", "preflight", "remove"}) {
            succeeds(moved, action);
        }

        assertThat(disk.isMounted()).isFalse();
    }

    /** A resource holds this lock while it mounts its subvolume, which is slow on a large btrfs. */
    @Test
    @Tag("long")
    void aFailoverWaitsForTheSlowMountOfANeighbour() throws Exception {
        machine.start("exec 9>\"/run/ark-filesystem/.${1##*/}.open\"; flock 9; echo ready; exec sleep 8", disk);

        succeeds(asOwner(data, "node-a", "failover", 2), "restore");
    }

    @Test
    void whatHasNoDiskIsNeverOutdated() throws Exception {
        machine.run("mkdir \"$1\"; mount -t tmpfs tmpfs \"$1\"", directory);

        succeeds(
                asOwner(resource("data", "tmpfs", directory).with("type", "tmpfs"), "node-a", "failover", 2),
                "restore");
    }

    /** Leaves nothing for the kernel to write by itself. */
    private void mountByHand(LoopDevice device, Path where) throws Exception {
        Files.createDirectories(where);
        machine.run(
                "mount \"$1\" \"$2\"; echo old >\"$2/file\"; fsfreeze -f \"$2\"; fsfreeze -u \"$2\"; sync -f \"$2\"",
                device,
                where);
    }

    private static KitFiles asOwner(KitFiles resource, String lastOwner, String cause, int epoch) {
        return resource.told(Map.of(
                "ARK_NODE",
                "node-b",
                "ARK_OWNER",
                "node-b",
                "ARK_LAST_OWNER",
                lastOwner,
                "ARK_CAUSE",
                cause,
                "ARK_EPOCH",
                Integer.toString(epoch)));
    }

    private static KitFiles asStandby(KitFiles resource) {
        return resource.told(
                Map.of("ARK_NODE", "node-b", "ARK_OWNER", "node-a", "ARK_LAST_OWNER", "node-a", "ARK_EPOCH", "0"));
    }
}

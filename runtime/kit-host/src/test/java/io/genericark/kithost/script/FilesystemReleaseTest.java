package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.testing.DiskHolder;
import io.genericark.testing.LoopDevice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk is released when the kernel says so, and nothing else is harmed on the way. */
@Tag("long")
class FilesystemReleaseTest extends FilesystemFixture {
    private static final String WAITS = "echo ready; read -r";

    @ParameterizedTest
    @EnumSource
    void removeReleasesTheDiskAndEndsOnlyItsUsers(DiskHolder holder) throws Exception {
        releasesDespite("remove", holder);
    }

    @ParameterizedTest
    @EnumSource
    void theReleaseStepDoesTheSame(DiskHolder holder) throws Exception {
        releasesDespite("letgo", holder);
    }

    private void releasesDespite(String action, DiskHolder holder) throws Exception {
        succeeds(data, "restore");
        Process process = holder.start(machine, directory, scratch);

        releases(data, action);

        assertThat(disk.isMounted()).isFalse();
        assertThat(DiskHolder.wasRunning(process)).isEqualTo(!holder.isUser());
        succeeds(data, "standbyCheck");
    }

    /** Its device numbers differ from the disk's, and between its subvolumes. */
    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"USED_BIND_MOUNT", "CONTAINER", "SLAVE_NAMESPACE", "MAPPED_PROGRAM", "LOOP_DEVICE"})
    void btrfsIsReleasedToo(DiskHolder holder) throws Exception {
        Services.need(Path.of("/sbin/mkfs.btrfs"), "btrfs-progs");
        LoopDevice btrfs = newDisk("btrfs");
        KitFiles resource = resource("data", btrfs, directory);
        succeeds(resource, "restore");
        Process process = holder.start(machine, directory, scratch);

        releases(resource, "remove");

        assertThat(machine.run("find /sys/fs/btrfs -name \"${1##*/}\"", btrfs)).isEmpty();
        assertThat(DiskHolder.wasRunning(process)).isEqualTo(!holder.isUser());
    }

    @Test
    void aDiskThatStaysBusyFailsBothWaysAndItsHolderIsNamed() throws Exception {
        Files.createDirectories(directory.resolve("hidden"));
        succeeds(data, "restore");
        Process holder = DiskHolder.USER_NAMESPACE.start(machine, directory, scratch);
        String named = "mounted on %s in the mount namespace of process %d".formatted(directory, holder.pid());

        assertThat(data.run("remove", Map.of("ARK_DEADLINE_MILLIS", "8000")))
                .matches(ending -> ending.exitCode() == 1 && ending.said().contains(named));
        fails(data, "letgo", disk + " is still in use", named);
        fails(data, "standbyCheck", named);

        assertThat(DiskHolder.wasRunning(holder)).isTrue();
        releases(data, "letgo");
        assertThat(disk.isMounted()).isFalse();
    }

    @Test
    void aDiskThatAStandbyHasMountedElsewhereIsReportedAndLeftAlone() throws Exception {
        Path elsewhere = Files.createDirectory(scratch.resolve("mnt"));
        machine.run("mount \"$1\" \"$2\"", disk, elsewhere);

        for (String action : new String[] {"standbyCheck", "preflight", "restore", "remove", "letgo"}) {
            fails(data, action, "mounted on " + elsewhere, "Next: umount " + elsewhere);
        }

        assertThat(isMounted(directory)).isFalse();
        machine.run("umount \"$1\"", elsewhere);
        releases(data, "letgo");
    }

    @Test
    void recoverMountsItAgainWhileABindMountRemains() throws Exception {
        succeeds(data, "restore");
        DiskHolder.BIND_MOUNT.start(machine, directory, scratch);
        machine.run("umount \"$1\"", directory);

        assertThat(data.run("recover", Map.of("ARK_ACTION", "recover"))).isEqualTo(FINE);
    }

    @Test
    void ofTwoResourcesOnOneDiskTheLastReleasesIt() throws Exception {
        Path second = scratch.resolve("second");
        KitFiles other = resource("other", disk, second);
        succeeds(data, "restore");
        succeeds(other, "preflight");
        succeeds(other, "restore");
        Process user = machine.start("cd \"$1\"; " + WAITS, second);
        DiskHolder.PRIVATE_NAMESPACE.start(machine, directory, scratch);

        releases(data, "remove");
        succeeds(data, "standbyCheck");
        succeeds(other, "quickCheck");
        assertThat(DiskHolder.wasRunning(user)).isTrue();

        releases(other, "remove");
        assertThat(disk.isMounted()).isFalse();
    }

    /** As a link in {@code /dev/disk/by-label} does when a snapshot appears. */
    @Test
    void aNameThatLeadsToAnotherDiskByNowMisleadsNoRelease() throws Exception {
        Path name = Files.createSymbolicLink(scratch.resolve("by-label"), Path.of(disk.path()));
        KitFiles named = resource("data", name, directory);
        succeeds(named, "restore");
        DiskHolder.BIND_MOUNT.start(machine, directory, scratch);
        LoopDevice snapshot = newDisk("ext4");
        machine.run("ln -sf \"$1\" \"$2\"; mkdir \"$3\"; mount \"$1\" \"$3\"", snapshot, name, scratch.resolve("mnt"));

        releases(named, "letgo");

        assertThat(disk.isMounted()).isFalse();
        assertThat(snapshot.isMounted()).isTrue();
    }

    @Test
    void aBindResourceLeavesItsSourceAndWhatIsMountedThere() throws Exception {
        succeeds(data, "restore");
        machine.run("mkdir -p \"$1/www/cache\"", directory);
        Path target = scratch.resolve("www");
        KitFiles bind = resource("www", directory.resolve("www"), target).with("type", "bind");
        succeeds(bind, "restore");
        machine.run("mount -t tmpfs cache \"$1/www/cache\"", directory);
        Process user = machine.start("cd \"$1/www\"; " + WAITS, directory);

        releases(bind, "remove");

        assertThat(isMounted(target)).isFalse();
        assertThat(isMounted(directory.resolve("www/cache"))).isTrue();
        assertThat(DiskHolder.wasRunning(user)).isTrue();
    }

    @Test
    void aRootlessContainerLosesItsCopiesOfBindMountsToo() throws Exception {
        succeeds(data, "restore");
        machine.run("mkdir \"$1/www\"", directory);
        KitFiles bind = resource("www", directory.resolve("www"), scratch.resolve("www"))
                .with("type", "bind");
        succeeds(bind, "restore");
        DiskHolder.BIND_MOUNT.start(machine, directory, scratch);
        Process container = DiskHolder.USER_NAMESPACE.start(machine, directory, scratch);

        releases(bind, "remove");
        releases(data, "remove");

        assertThat(disk.isMounted()).isFalse();
        assertThat(DiskHolder.wasRunning(container)).isTrue();
    }

    /** As {@code /dev} in a chroot. An unmount there would propagate to the original. */
    @Test
    void aTreeThatIsBoundBelowItKeepsItsOriginal() throws Exception {
        succeeds(data, "restore");
        Path original = Files.createDirectory(scratch.resolve("dev"));
        machine.run("""
                mount -t tmpfs dev "$2"; mkdir "$2/pts" "$1/dev"; mount -t tmpfs pts "$2/pts"
                mount --rbind "$2" "$1/dev"
                """, directory, original);
        machine.start("exec unshare -m --propagation unchanged bash -c '" + WAITS + "'");
        Process user = machine.start("cd \"$1/pts\"; " + WAITS, original);

        releases(data, "remove");

        assertThat(disk.isMounted()).isFalse();
        assertThat(isMounted(original.resolve("pts"))).isTrue();
        assertThat(DiskHolder.wasRunning(user)).isTrue();
    }

    @Test
    void theSamePathOnAnotherFileSystemIsNoReasonToEndAProcess() throws Exception {
        Process covered = machine.start("mkdir \"$1\"; cd \"$1\"; " + WAITS, directory);
        Process container = machine.start(
                "exec unshare -m bash -ec 'mount -t tmpfs own \"$0\"; cd \"$0\"; " + WAITS + "' \"$1\"", directory);
        succeeds(data, "restore");
        DiskHolder.USED_BIND_MOUNT.start(machine, directory, scratch);

        releases(data, "letgo");

        assertThat(Files.readString(Path.of("/proc/" + container.pid() + "/mountinfo")))
                .contains(" tmpfs own ");
        assertThat(DiskHolder.wasRunning(container)).isTrue();
        assertThat(DiskHolder.wasRunning(covered)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SLAVE_NAMESPACE", "MOUNT_BELOW"})
    void aFileSystemWithoutADiskLosesItsUsersToo(DiskHolder holder) throws Exception {
        KitFiles memory = resource("data", "tmpfs", directory).with("type", "tmpfs");
        succeeds(memory, "restore");
        Process process = holder.start(machine, directory, scratch);

        releases(memory, "remove");

        assertThat(isMounted(directory)).isFalse();
        assertThat(DiskHolder.wasRunning(process)).isFalse();
    }

    /** A file that is on its way through a socket belongs to no process. */
    @Test
    @Tag("long")
    void theReleaseStepDoesNotTakeALazyUnmountForARelease() throws Exception {
        KitFiles memory =
                resource("data", "tmpfs", directory).with("type", "tmpfs").with("lazy", "true");
        succeeds(memory, "restore");
        machine.start("""
                exec python3 -c 'import os, socket, sys
                ends, file = socket.socketpair(), os.open(sys.argv[1], os.O_RDONLY)
                socket.send_fds(ends[0], [b"."], [file]); os.close(file); print("ready", flush=True); input()' "$1"
                """, directory);

        fails(memory, "remove", "it is detached now");
        fails(memory, "letgo", "may still write");
    }

    @Test
    void aCheckCompletesTheNoteOfAnEarlierVersion() throws Exception {
        succeeds(data, "restore");
        machine.run("printf '%s\\n\\n' \"$1\" >/run/ark-filesystem/data", directory);
        DiskHolder.BIND_MOUNT.start(machine, directory, scratch);

        succeeds(data, "quickCheck");
        releases(data, "letgo");

        assertThat(disk.isMounted()).isFalse();
    }
}

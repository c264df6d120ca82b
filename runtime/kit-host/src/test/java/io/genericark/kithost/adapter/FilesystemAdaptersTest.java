package io.genericark.kithost.adapter;

import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.KitException;
import io.genericark.api.MovePreparation;
import io.genericark.api.Ownership;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.StandbyCheck;
import io.genericark.testing.DiskHolder;
import io.genericark.testing.LoopDevice;
import io.genericark.testing.MountNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A disk that Debian's agent Filesystem or a mount unit mounts, in a mount namespace of the test's own. */
@Tag("long")
class FilesystemAdaptersTest {
    private static final Path KIT =
            Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), "../.."), "scripts/filesystem");

    /** Like systemd, it takes What and Options of an active unit from the mount table. */
    private static final String SYSTEMCTL = """
            #!/bin/bash
            . "${0%/*}/unit"
            state=inactive
            mountpoint -q "$where" && state=active
            case $1:$3 in
              show:Where,What,Options)
                [ $state = inactive ] || what=$(findmnt -nvo SOURCE "$where") options=$(findmnt -no OPTIONS "$where")
                printf '%s\\n' "Where=$where" "What=$what" "Options=$options" ;;
              show:ActiveState) echo $state ;;
              show:Id,*) printf '%s\\n' Id=data.mount LoadState=loaded ActiveState=$state SubState=dead ;;
              start:*) [ $state = active ] || mount -o "$options" "$what" "$where" ;;
              stop:*) [ $state = inactive ] || umount "$where" ;;
            esac
            """;

    enum Mounter {
        AGENT,
        UNIT
    }

    private record Mount(RecoveryKit kit, ContractContext resource) {}

    @TempDir
    private Path root;

    private MountNamespace namespace;
    private Machine machine;
    private LoopDevice disk;
    private Path directory;

    @BeforeEach
    void setUp() throws Exception {
        Machine.requireAgent("Filesystem");
        requireProgram("modprobe", "kmod");
        requireProgram("fuser", "psmisc");
        namespace = new MountNamespace();
        var enter = String.join(" ", namespace.enter());
        machine = new Machine(root).wrapped("Filesystem", enter);
        Machine.executable(root.resolve("real-systemctl"), SYSTEMCTL);
        inNamespace("systemctl", root.resolve("real-systemctl"));
        inNamespace("scripts/filesystem/delegated", KIT.toAbsolutePath().resolve("delegated"));
        // Its copy cannot be executed, as in a state directory that is mounted noexec.
        var guard = root.resolve("scripts/filesystem/delegated");
        Files.setPosixFilePermissions(guard, PosixFilePermissions.fromString("rw-------"));
        directory = Files.createDirectory(root.resolve("data"));
        namespace.run("truncate -s 128M \"$1\"; mkfs.ext4 -q \"$1\"", root.resolve("image"));
        disk = LoopDevice.on(root.resolve("image"));
    }

    private void inNamespace(String name, Path program) throws IOException {
        Machine.executable(
                root.resolve(name),
                "#!/bin/sh\nexec %s %s \"$@\"\n".formatted(String.join(" ", namespace.enter()), program));
    }

    @AfterEach
    void tearDown() throws IOException {
        namespace.close();
        disk.close();
    }

    private Mount mount(Mounter by, Object device, String type, String options) throws Exception {
        if (by == Mounter.UNIT) {
            Files.writeString(
                    root.resolve("unit"), "where=%s what=%s options=%s\n".formatted(directory, device, options));
            var kit = machine.kit("systemd:data.mount");
            return new Mount(kit, Machine.resource(kit, "data", Map.of()));
        }
        var kit = machine.kit("ocf:heartbeat:Filesystem");
        var parameters = Map.of(
                "device", device.toString(), "directory", directory.toString(), "fstype", type, "options", options);
        return new Mount(kit, Machine.resource(kit, "data", parameters));
    }

    private Mount started(Mounter by, Object device, String type, String options) throws Exception {
        var mount = mount(by, device, type, options);
        mount.kit().restore(mount.resource());
        return mount;
    }

    private boolean isMounted(Path path) throws Exception {
        return namespace.run("if mountpoint -q \"$1\"; then echo yes; fi", path).equals("yes");
    }

    @ParameterizedTest
    @CsvSource({"AGENT, SLAVE_NAMESPACE", "AGENT, CONTAINER", "UNIT, PRIVATE_NAMESPACE", "UNIT, BIND_MOUNT"})
    void aStopFreesTheDisk(Mounter by, DiskHolder holder) throws Exception {
        var mount = started(by, disk, "ext4", "rw");
        var process = holder.start(namespace, directory, root);

        mount.kit().remove(mount.resource());

        assertThat(disk.isMounted()).isFalse();
        assertThat(DiskHolder.wasRunning(process)).isEqualTo(!holder.isUser());
    }

    @ParameterizedTest
    @EnumSource
    void soDoesTheReleaseStep(Mounter by) throws Exception {
        var mount = started(by, disk, "ext4", "rw");
        var process = DiskHolder.PRIVATE_NAMESPACE.start(namespace, directory, root);

        Machine.release(mount.resource().letGoSteps().getLast());

        assertThat(disk.isMounted()).isFalse();
        assertThat(DiskHolder.wasRunning(process)).isTrue();
    }

    /** Nothing can remove a locked copy of the mount, if there is a file under the mount point. */
    @ParameterizedTest
    @EnumSource
    void neitherSucceedsWhileTheDiskIsBusy(Mounter by) throws Exception {
        Files.createFile(directory.resolve("hidden"));
        var mount = started(by, disk, "ext4", "rw");
        var process = DiskHolder.USER_NAMESPACE.start(namespace, directory, root);

        assertThatThrownBy(() -> mount.kit().remove(mount.resource().within(Duration.ofSeconds(30))))
                .hasMessageContaining(disk + " is still in use");
        assertThat(Machine.tryRelease(mount.resource().letGoSteps().getLast()).exitCode())
                .isNotZero();
        assertThat(DiskHolder.wasRunning(process)).isTrue();
    }

    @Test
    void aFrozenFileSystemIsThawedFirst() throws Exception {
        var mount = started(Mounter.AGENT, disk, "ext4", "rw");
        namespace.run("fsfreeze -f \"$1\"", directory);

        mount.kit().remove(mount.resource());

        assertThat(disk.isMounted()).isFalse();
    }

    /** A service that writes to it could not be stopped otherwise. */
    @ParameterizedTest
    @EnumSource
    void aPlannedMoveEndsAFreeze(Mounter by) throws Exception {
        var mount = started(by, disk, "ext4", "rw");
        namespace.run("fsfreeze -f \"$1\"", directory);

        ((MovePreparation) mount.kit()).prepareMove(mount.resource());

        assertThat(namespace.run("fsfreeze -u \"$1\" 2>/dev/null || echo thawed", directory))
                .isEqualTo("thawed");
    }

    @ParameterizedTest
    @EnumSource
    void aBindMountLeavesItsDiskAlone(Mounter by) throws Exception {
        var source = Files.createDirectory(root.resolve("source"));
        namespace.run("mount \"$1\" \"$2\"", disk, source);
        var mount = started(by, source, "none", "bind");

        mount.kit().remove(mount.resource());
        mount.kit().restore(mount.resource());
        Machine.release(mount.resource().letGoSteps().getLast());

        assertThat(isMounted(directory)).isFalse();
        assertThat(isMounted(source)).isTrue();
    }

    @Test
    void anotherSubvolumeStaysMounted() throws Exception {
        requireProgram("mkfs.btrfs", "btrfs-progs");
        var other = Files.createDirectory(root.resolve("other"));
        namespace.run("""
                mkfs.btrfs -qf "$1"; mount "$1" "$2"; btrfs -q subvolume create "$2/a"; btrfs -q subvolume create "$2/b"; umount "$2"
                """, disk, other);
        var mount = started(Mounter.UNIT, disk, "btrfs", "subvol=a");
        namespace.run("mount -o subvol=b \"$1\" \"$2\"", disk, other);

        mount.kit().remove(mount.resource());
        assertThat(isMounted(other)).isTrue();

        mount.kit().restore(afterNodeB(mount));
        namespace.run("umount \"$1\"", other);
        var process = DiskHolder.PRIVATE_NAMESPACE.start(namespace, directory, root);
        mount.kit().remove(mount.resource());
        assertThat(Files.readString(Path.of("/proc/" + process.pid() + "/mountinfo")))
                .doesNotContain(directory.toString());
    }

    @Test
    void aDeviceThatHasVanishedBlocksNothing() throws Exception {
        var name = Files.createSymbolicLink(root.resolve("by-id"), Path.of(disk.path()));
        var mount = started(Mounter.AGENT, name, "ext4", "rw");
        namespace.run("umount \"$1\"", directory);
        disk.close();
        Files.delete(name);
        try {
            mount.kit().remove(mount.resource());
        } finally {
            disk = LoopDevice.on(root.resolve("image"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anOutdatedMountIsNeitherAdoptedNorUnmounted(Mounter by) throws Exception {
        namespace.run("mount \"$1\" \"$2\"", disk, directory);
        var mount = mount(by, disk, "ext4", "rw");
        var resource = afterNodeB(mount);

        assertThatThrownBy(() -> mount.kit().restore(resource))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.NOT_STARTED))
                .hasMessageContaining("may be outdated");
        assertThatThrownBy(() -> mount.kit().remove(resource)).hasMessageContaining("may be outdated");

        assertThat(resource.letGoSteps()).isEmpty();
        assertThat(isMounted(directory)).isTrue();
        assertThat(((StandbyCheck) mount.kit()).standbyCheck(resource))
                .singleElement()
                .satisfies(found -> assertThat(found.what()).contains("may be outdated"));
    }

    /** After NOT_STARTED, the next node would mount the disk as well. This mount has outlasted its release. */
    @ParameterizedTest
    @EnumSource
    void anOutdatedMountBlocksAStart(Mounter by) throws Exception {
        var mount = started(by, disk, "ext4", "rw");
        namespace.run("sed -i '6,$d' /run/ark-filesystem/data"); // its epoch is over
        var self = Optional.of(mount.resource().node());
        var ownership = new Ownership(self, Optional.of("other-node"), Optional.empty(), Ownership.Cause.START);
        var resource = mount.resource().owned(ownership);

        assertThatThrownBy(() -> mount.kit().restore(resource))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.BROKEN))
                .hasMessageContaining("may be outdated");
        assertThatThrownBy(() -> mount.kit().remove(resource)).hasMessageContaining("may be outdated");

        assertThat(isMounted(directory)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void theFirstOwnerAdoptsAMountAndAnyOwnerItsOwn(Mounter by) throws Exception {
        namespace.run("mount \"$1\" \"$2\"", disk, directory);
        var mount = started(by, disk, "ext4", "rw");
        mount.kit().remove(mount.resource());

        for (var resource : List.of(afterNodeB(mount), afterNodeB(mount))) {
            mount.kit().restore(resource);
        }

        assertThat(isMounted(directory)).isTrue();
    }

    @Test
    void anotherDiskOnTheDirectoryIsNeitherServedNorUnmounted() throws Exception {
        try (var other = copyOfTheDisk()) {
            namespace.run("mount \"$1\" \"$2\"", other, directory);
            var mount = mount(Mounter.AGENT, disk, "ext4", "rw");

            assertThatThrownBy(() -> mount.kit().restore(mount.resource()))
                    .hasMessageContaining(other + " is mounted there, and not " + disk);
            assertThatThrownBy(() -> mount.kit().remove(mount.resource())).hasMessageContaining("is left as it is");

            assertThat(other.isMounted()).isTrue();
            namespace.run("umount \"$1\"", directory);
            mount.kit().remove(mount.resource());
            mount.kit().restore(mount.resource());
            assertThat(disk.isMounted()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theReleaseStepFreesADiskThatAnotherOneHides(Mounter by) throws Exception {
        try (var other = copyOfTheDisk()) {
            var mount = started(by, disk, "ext4", "rw");
            DiskHolder.PRIVATE_NAMESPACE.start(namespace, directory, root);
            namespace.run("mount \"$1\" \"$2\"", other, directory);

            Machine.release(mount.resource().letGoSteps().getLast());

            assertThat(disk.isMounted()).isFalse();
        }
    }

    @Test
    void aMountIsKnownByItsDeviceAfterItsNameHasVanished() throws Exception {
        namespace.run("mount -t tmpfs names /dev/shm; ln -s \"$1\" /dev/shm/by-id", disk);
        var mount = started(Mounter.AGENT, "/dev/shm/by-id", "ext4", "rw");
        namespace.run("rm /dev/shm/by-id");

        mount.kit().restore(mount.resource());
        mount.kit().remove(mount.resource());

        assertThat(disk.isMounted()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"AGENT, -L", "UNIT, LABEL="})
    void aLabelThatSeveralDisksHaveIsRefused(Mounter by, String prefix) throws Exception {
        var label = "ark" + ProcessHandle.current().pid();
        namespace.run("e2label \"$1\" \"$2\"; sync \"$1\"", disk, label);
        try (var snapshot = copyOfTheDisk()) {
            var mount = mount(by, prefix + label, "ext4", "rw");

            assertThatThrownBy(() -> mount.kit().restore(mount.resource()))
                    .hasMessageContainingAll("several disks", disk.path(), snapshot.path());
            mount.kit().remove(mount.resource());

            assertThat(isMounted(directory)).isFalse();
        }
    }

    @Test
    void aSilentDiskHidesNoOutdatedMount() throws Exception {
        namespace.run("mount \"$1\" \"$2\"", disk, directory);
        var mount = mount(Mounter.AGENT, disk, "ext4", "rw");
        var resource = afterNodeB(mount).within(Duration.ofSeconds(20));
        silenceTheDisk();

        assertThatThrownBy(() -> mount.kit().restore(resource)).hasMessageContaining("may be outdated");
        assertThatThrownBy(() -> mount.kit().remove(afterNodeB(mount))).hasMessageContaining("may be outdated");

        assertThat(isMounted(directory)).isTrue();
    }

    @Test
    void aSilentDiskIsNeitherMountedNorCalledFree() throws Exception {
        var mount = mount(Mounter.AGENT, disk, "ext4", "rw");
        silenceTheDisk();

        assertThat(((StandbyCheck) mount.kit()).standbyCheck(afterNodeB(mount)))
                .singleElement()
                .satisfies(found -> assertThat(found.severity()).isEqualTo(Preflight.Severity.UNKNOWN));
        assertThatThrownBy(() -> mount.kit().restore(afterNodeB(mount).within(Duration.ofSeconds(20))))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.NOT_STARTED))
                .hasMessageContaining("may be in use");
        mount.kit().remove(afterNodeB(mount));

        assertThat(isMounted(directory)).isFalse();
    }

    private LoopDevice copyOfTheDisk() throws Exception {
        return LoopDevice.on(Files.copy(root.resolve("image"), root.resolve("copy")));
    }

    /** Holds the lock of the disk, as an earlier open does while it hangs in the kernel. */
    private void silenceTheDisk() throws Exception {
        namespace.start("""
                exec 9>"/run/ark-filesystem/.${1##*/}.open"; flock 9; echo ready; exec sleep infinity
                """, disk);
    }

    private static ContractContext afterNodeB(Mount mount) {
        var self = mount.resource().node();
        return mount.resource()
                .owned(new Ownership(
                        Optional.of(self), Optional.of("other-node"), Optional.empty(), Ownership.Cause.SWITCHOVER));
    }
}

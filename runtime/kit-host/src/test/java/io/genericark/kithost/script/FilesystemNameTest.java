package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.testing.LoopDevice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot has the label and the UUID of its disk, and must never be taken for it. */
@Tag("long")
class FilesystemNameTest extends FilesystemFixture {
    private final String uuid = UUID.randomUUID().toString();
    private final String label = "a " + uuid.substring(0, 8);

    /** The machine gets a {@code /dev} of its own, for the links that udev would make. */
    @BeforeEach
    void nameTheDisk() throws Exception {
        machine.run("""
                tune2fs -L "$2" -U "$3" "$1" >/dev/null
                mkdir "$4"; mount -t tmpfs dev "$4"; cp -a /dev/{null,zero,fd,urandom} "$1" "$4"; mount --bind "$4" /dev
                mkdir -p /dev/disk/by-{label,uuid}
                """, disk, label, uuid, scratch.resolve("dev"));
        link(disk);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LABEL", "UUID", "by-label", "by-uuid"})
    void aSnapshotDisturbsNoServiceAndIsNeverMounted(String form) throws Exception {
        KitFiles named = resource("data", name(form), directory);
        succeeds(named, "restore");
        LoopDevice snapshot = attachSnapshot();

        succeeds(named, "quickCheck");
        machine.run("umount \"$1\"", directory);
        assertThat(named.run("recover", Map.of("ARK_ACTION", "recover"))).isEqualTo(FINE);
        assertThat(disk.isMounted()).isTrue();
        succeeds(named, "remove");

        for (String action : new String[] {"preflight", "plan", "prepareMove", "restore"}) {
            fails(named.told(Map.of("ARK_MOVE_SIDE", "target")), action, "several disks", disk.path(), snapshot.path());
        }
        succeeds(named, "remove");
        assertThat(snapshot.isMounted()).isFalse();
    }

    @Test
    void aStandbyReportsASnapshotThatWouldBlockAFailover() throws Exception {
        KitFiles named = resource("data", name("LABEL"), directory);
        succeeds(named, "standbyCheck");

        LoopDevice snapshot = attachSnapshot();

        var ending = named.run("standbyCheck");
        assertThat(ending.said()).contains("several disks", disk.path(), snapshot.path());
        assertThat(ending.exitCode()).as("neither stopped nor running").isGreaterThan(1);
    }

    @Test
    void aSnapshotThatIsMountedInItsPlaceFailsTheCheck() throws Exception {
        KitFiles named = resource("data", name("LABEL"), directory);
        succeeds(named, "restore");
        LoopDevice snapshot = attachSnapshot();

        machine.run("umount \"$2\"; mount \"$1\" \"$2\"", snapshot, directory);

        fails(named, "quickCheck", snapshot + " is mounted on " + directory);
        fails(named, "recover", snapshot + " is mounted on " + directory);
    }

    @Test
    @Tag("long")
    void theDevicesOfOneBtrfsAreOneDisk() throws Exception {
        Services.need(Path.of("/sbin/mkfs.btrfs"), "btrfs-progs");
        LoopDevice first = attach(Files.createFile(scratch.resolve("first")));
        LoopDevice second = attach(Files.createFile(scratch.resolve("second")));
        machine.run("mkfs.btrfs -q -L \"$1\" \"$2\" \"$3\"", label + "b", first, second);
        KitFiles named = resource("data", "LABEL=" + label + "b", directory)
                .with("options", "device=%s,device=%s".formatted(first, second));

        succeeds(named, "restore");
        succeeds(named, "quickCheck");
        succeeds(named, "remove");
    }

    private String name(String form) {
        return switch (form) {
            case "LABEL" -> "LABEL=" + label;
            case "UUID" -> "UUID=" + uuid;
            case "by-label" -> "/dev/disk/by-label/" + label.replace(" ", "\\x20");
            default -> "/dev/disk/by-uuid/" + uuid;
        };
    }

    private LoopDevice attachSnapshot() throws Exception {
        Path image = scratch.resolve("snapshot");
        machine.run("cp --sparse=always \"$1\" \"$2\"", scratch.resolve("image-0"), image);
        LoopDevice snapshot = attach(image);
        link(snapshot);
        return snapshot;
    }

    private LoopDevice attach(Path image) throws Exception {
        machine.run("truncate -s 320M \"$1\"", image);
        LoopDevice device = deviceOn(image);
        machine.run("mknod \"$1\" b $(tr : ' ' <\"/sys/block/${1##*/}/dev\")", device);
        return device;
    }

    private void link(LoopDevice device) throws Exception {
        machine.run("ln -sf \"$1\" \"$2\"; ln -sf \"$1\" \"$3\"", device, name("by-label"), name("by-uuid"));
    }
}

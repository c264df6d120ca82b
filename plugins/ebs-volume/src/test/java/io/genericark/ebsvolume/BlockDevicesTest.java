package io.genericark.ebsvolume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.KitException;
import io.genericark.ebsvolume.ObservedVolume.Disk;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BlockDevicesTest {

    private static final String VOLUME = "vol-0123456789abcdef0";

    private final Machine machine;

    BlockDevicesTest(@TempDir Path root) {
        machine = Machine.in(root);
    }

    @Test
    void theDeviceIsReadyWhenItsLinkLeadsToIt() throws KitException {
        assertThat(find()).isEqualTo(new Disk.Absent());
        machine.plug(VOLUME, 7);
        assertThat(find()).as("no link yet").isEqualTo(new Disk.Absent());
        machine.link(VOLUME, 0);
        assertThat(find()).as("the link of an earlier attachment").isEqualTo(new Disk.Absent());
        machine.link(VOLUME, 7).mount(0);
        assertThat(find()).isEqualTo(new Disk.Idle());
    }

    @Test
    void withoutUdevTheDeviceIsEnough(@TempDir Path bare) throws KitException {
        assertThat(new Machine(bare).plug(VOLUME, 1).devices().find(VOLUME)).isEqualTo(new Disk.Idle());
    }

    @Test
    void aShortIdMatchesItsOwnVolumeOnly() throws KitException {
        machine.plug(VOLUME, 1).mount(1).plug("vol-76543210", 2).link("vol-76543210", 2);
        assertThat(machine.devices().find("vol-01234567")).isEqualTo(new Disk.Absent());
        assertThat(machine.devices().find("vol-76543210")).isEqualTo(new Disk.Idle());
    }

    @ParameterizedTest
    @CsvSource({
        "proc/self/mountinfo, 61 25 259:9 / /data rw - xfs /dev/root rw, /dev/nvme1n1p1 is mounted on /data",
        "proc/self/mountinfo, 61 25 0:40 / /data rw - btrfs /dev/nvme1n1 rw, /dev/nvme1n1 is mounted on /data",
        "sys/fs/ext4/nvme1n1p1/errors_count, 0, /dev/nvme1n1p1 is mounted in another mount namespace",
        "sys/fs/btrfs/uuid/devices/nvme1n1/dev, 259:1, /dev/nvme1n1 is mounted in another mount namespace",
        "sys/block/nvme1n1/holders/dm-0, '', /dev/nvme1n1 is held by /dev/dm-0",
        "proc/swaps, /dev/nvme1n1p1    partition 1024 0 -2, /dev/nvme1n1p1 is swap space"
    })
    void everyUseOfTheDiskOrAPartitionIsFound(String file, String text, String use) throws KitException {
        machine.plug(VOLUME, 1).link(VOLUME, 1).write("sys/block/nvme1n1/nvme1n1p1/dev", "259:9\n");
        assertThat(find()).isEqualTo(new Disk.Idle());
        machine.write(file, text);
        assertThat(find())
                .isInstanceOfSatisfying(
                        Disk.InUse.class, it -> assertThat(it.uses()).startsWith(use));
    }

    @Test
    void withoutSysfsNothingIsKnown(@TempDir Path empty) {
        assertThatThrownBy(() -> new BlockDevices(empty).find(VOLUME)).hasMessageContaining("cannot tell");
    }

    private Disk find() throws KitException {
        return machine.devices().find(VOLUME);
    }
}

package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The executables of the kit {@code filesystem} in two guests that share an iSCSI disk. node-2 also serves the disk, with tgt. The guests
 * have no Java, so the test gives out the epochs, and no guard stops a former owner. Each test has a new disk.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReservedDiskIT {
    private static final String TARGET = "iqn.2026-01.example:storage";

    /** {@code kit ACTION [EPOCH]}, as a kit-host calls it. */
    private static final String KIT = """
            #!/bin/sh
            export ARK_NODE=$(hostname) ARK_EPOCH=${2:-0} ARK_DEADLINE_MILLIS=120000 ARK_PARAM_ISCSI_TARGET=%s
            export ARK_PARAM_DIRECTORY=/srv/data ARK_PARAM_TYPE=ext4 ARK_PARAM_DEVICE=LABEL=lun ARK_PARAM_RESERVATION=true
            . /run/parameters
            exec "/filesystem/$1" -t data -i data
            """.formatted(TARGET);

    /** Starts the iSCSI initiator without pings, so that a session outlasts the pause. Then only the reservation can stop its writes. */
    private static final String INITIATOR = """
            sed -i 's/\\(noop_out_interval\\|noop_out_timeout\\) = .*/\\1 = 0/' /etc/iscsi/iscsid.conf
            iscsid >/dev/null 2>&1
            """;

    private static final String LEAVE = """
            : >/run/parameters
            kit letgo
            ! iscsiadm -m session || iscsiadm -m node --logout
            """;

    private static final String NEW_DISK = """
            ! test -e /run/lun || tgtadm --lld iscsi --mode target --op delete --force --tid 1
            rm -f /run/lun
            mkfs.ext4 -q -L lun /run/lun 16M
            tgtadm --lld iscsi --mode target --op new --tid 1 --targetname %s
            tgtadm --lld iscsi --mode logicalunit --op new --tid 1 --lun 1 --backing-store /run/lun
            tgtadm --lld iscsi --mode target --op bind --tid 1 --initiator-address ALL
            """.formatted(TARGET);

    private static final String TWO_PATHS = """
            printf 'defaults {\\n user_friendly_names yes\\n find_multipaths no\\n reservation_key file\\n}\\n' >/etc/multipath.conf
            printf 'blacklist {\\n devnode "^nvme"\\n}\\n' >>/etc/multipath.conf
            modprobe -a dm-multipath dm-service-time
            /usr/lib/systemd/systemd-udevd --daemon >/dev/null 2>&1
            multipathd >/dev/null 2>&1
            until multipathd show daemon | grep -q idle; do sleep 0.2; done
            iscsiadm -m node --op update --name node.session.nr_sessions --value 2
            iscsiadm -m node --login
            until [ -e /dev/mapper/mpatha ] && [ "$(ls /sys/block/dm-0/slaves | wc -l)" = 2 ]; do sleep 0.2; done
            echo ARK_PARAM_DEVICE=/dev/mapper/mpatha >/run/parameters
            """;

    private static final String BY_DEFAULT =
            "echo 'unset ARK_PARAM_RESERVATION; export ARK_OWNER=$ARK_NODE' >/run/parameters";

    private static final String DISCOVER = "iscsiadm -m discovery -t sendtargets -p 10.9.0.2";
    private static final String WRITE_LATE = "echo stale | dd of=/srv/data/file conv=notrunc,fsync";
    private static final String CHECKSUM = "sha256sum /run/lun";

    @AutoClose
    private QemuGuest one;

    @AutoClose
    private QemuGuest two;

    @BeforeAll
    void boot(@TempDir Path directory) throws Exception {
        var programs = Files.createDirectories(directory.resolve("files/usr/bin"));
        Files.setPosixFilePermissions(
                Files.writeString(programs.resolve("kit"), KIT), PosixFilePermissions.fromString("rwxr-xr-x"));
        var kit = Machines.SCRIPTS.resolve("../../scripts/filesystem");
        Debian.must(List.of("cp", "-r", kit.toString(), directory + "/files"));
        one = new QemuGuest("iscsi-guest", directory, 1);
        two = new QemuGuest("iscsi-guest", directory, 2);
        one.does(INITIATOR);
        two.does(INITIATOR + "tgtd >/dev/null 2>&1");
        two.await("tgtadm --lld iscsi --mode target --op show");
    }

    @BeforeEach
    void makeDisk() throws Exception {
        one.resume(); // after a test that has failed
        one.does(LEAVE);
        two.does(LEAVE + NEW_DISK + DISCOVER);
        one.does(DISCOVER + "; dmesg --clear");
    }

    /** node-1 is paused with data that it has not written, and stays so. */
    private void takeOverFromPausedOwner() throws Exception {
        one.does("kit restore 1; echo first >/srv/data/file; sync; echo unwritten >/srv/data/cached");
        one.pause();
        two.does("kit restore 2; grep -qx first /srv/data/file; echo second >/srv/data/file; sync");
    }

    @Test
    @Order(1)
    void withoutAReservationAResumedGuestOverwritesTheDisk() throws Exception {
        one.does("echo ARK_PARAM_RESERVATION=false >/run/parameters");
        two.does("echo ARK_PARAM_RESERVATION=false >/run/parameters");
        takeOverFromPausedOwner();
        two.does("kit remove");
        var before = two.does(CHECKSUM);

        one.resume();
        one.does(WRITE_LATE);

        assertThat(two.does(CHECKSUM)).isNotEqualTo(before);
    }

    @Test
    @Order(2)
    void aGuestThatWasPausedAndResumedCannotWriteToTheReservedDisk() throws Exception {
        takeOverFromPausedOwner();

        one.resume();
        one.fails(WRITE_LATE);

        assertThat(one.does("dmesg")).containsIgnoringCase("reservation conflict");
        assertThat(one.fails("kit quickCheck")).contains("another node has reserved");
        assertThat(one.fails("kit recover 1")).contains("another node has reserved it");
        one.does("kit remove");
        assertThat(one.fails("kit restore 1")).contains("has a later owner");
        assertThat(two.does("kit quickCheck; kit remove")).isEmpty();
        two.does("e2fsck -fn /run/lun");

        assertThat(one.does("kit preflight; kit restore 3; kit quickCheck; cat /srv/data/file"))
                .isEqualTo("second");
    }

    @Test
    @Order(3)
    void theDiskStaysClosedToItAfterTheNewOwnerHasStopped() throws Exception {
        takeOverFromPausedOwner();
        two.does("kit remove");
        var before = two.does(CHECKSUM);

        one.resume();
        one.fails(WRITE_LATE);
        one.does("sync; kit remove");

        assertThat(two.does(CHECKSUM)).isEqualTo(before);
    }

    /** To the disk, a new session is what a reboot is: another initiator port, while the key stays with the former one. */
    @Test
    @Order(4)
    void anOwnerWithANewSessionRegistersAgain() throws IOException {
        one.does("kit restore 1");
        for (var epoch : List.of(1, 2)) {
            one.does(LEAVE);
            assertThat(one.does("kit restore " + epoch + "; kit quickCheck")).isEmpty();
        }
    }

    @Test
    @Order(5)
    void aNewResourceIsProtectedWithoutTheParameter() throws Exception {
        one.does(BY_DEFAULT);
        two.does(BY_DEFAULT + "; echo export ARK_LAST_OWNER=node-1 >>/run/parameters");
        takeOverFromPausedOwner();

        one.resume();
        one.fails(WRITE_LATE);

        one.does("kit remove");
        assertThat(one.does("kit preflight")).isEmpty();
    }

    @Test
    @Order(5)
    void aNodeNeedsNoSgPersistToReserveTheDiskOrTakeItOver() throws Exception {
        one.does(BY_DEFAULT + "; mv /usr/bin/sg_persist /");
        two.does(BY_DEFAULT + "; echo export ARK_LAST_OWNER=node-1 >>/run/parameters; mv /usr/bin/sg_persist /");
        try {
            takeOverFromPausedOwner();
        } finally {
            one.resume();
            one.does("mv /sg_persist /usr/bin/");
            two.does("mv /sg_persist /usr/bin/");
        }

        one.fails(WRITE_LATE);
        assertThat(one.does("sg_persist --in --read-reservation /dev/sd?"))
                .contains("Key=0x41000000002", "Write Exclusive, registrants only");
    }

    @Test
    @Order(5)
    void aStandbyThatCouldTakeNoReservationOverSaysSoBeforeItSeesTheDisk() throws IOException {
        one.does(BY_DEFAULT);

        assertThat(one.fails(
                        "unshare -m sh -c 'mount -t tmpfs none /mnt; cp -a /usr/bin /mnt; rm /mnt/bin/sg_persist /mnt/bin/perl;"
                                + " mount --bind /mnt/bin /usr/bin; kit preflight'"))
                .startsWith("error: neither perl nor sg_persist is installed");
    }

    /** Another service may have, or get, the rest of the disk. */
    @Test
    @Order(6)
    void withoutTheParameterOnlyAPartitionThatFillsItsDiskIsReserved() throws IOException {
        var onPartition = """
                disk=$(echo /dev/sd?)
                addpart $disk 1 2048 %d
                mkfs.ext4 -q -F -L part ${disk}1
                kit restore 1; kit remove
                delpart $disk 1
                sg_persist --in --read-keys $disk
                """;
        one.does(BY_DEFAULT + "; echo ARK_PARAM_DEVICE=LABEL=part >>/run/parameters; iscsiadm -m node --login");
        one.await("test -b /dev/sd?");

        assertThat(one.does(onPartition.formatted(8_192))).contains("NO registered reservation keys");
        assertThat(one.does(onPartition.formatted(28_672))).contains("1 registered reservation key");
    }

    /** Last, because multipathd keeps the disk. */
    @Test
    @Order(7)
    void withMultipathEveryPathIsRegisteredAndEveryPathIsPreempted() throws Exception {
        var keys = "sg_persist --in --read-keys $(findmnt --noheadings --output SOURCE /srv/data)";
        one.does(TWO_PATHS);
        assertThat(one.does("kit preflight")).isEmpty();
        takeOverFromPausedOwner();
        assertThat(two.does(keys)).contains("1 registered reservation key");

        one.resume();
        one.fails(WRITE_LATE);
        one.does("kit remove");
        two.does("kit remove");

        assertThat(one.does("kit restore 3; kit quickCheck; cat /srv/data/file"))
                .isEqualTo("second");
        assertThat(one.does(keys)).contains("2 registered reservation keys");
    }
}

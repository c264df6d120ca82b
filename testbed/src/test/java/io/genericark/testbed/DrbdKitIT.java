package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The executables of the kit {@code drbd} on DRBD 8.4 in two guests. Those have no Java, so the test answers for the cluster; the scenario
 * {@code database} has the cluster's side. The tests build on each other.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DrbdKitIT {
    private static final String UP = "modprobe drbd; drbdadm up r0";
    private static final String SERVE = "kit restore; mount -t ext4 /dev/drbd0 /mnt";
    private static final String LEAVE = "umount /mnt; kit remove";
    private static final String BOTH_CURRENT = "[ $(kit dataCheck | grep -c current) = 2 ]";

    private Path directory;

    @AutoClose
    private QemuGuest one;

    @AutoClose
    private QemuGuest two;

    @BeforeAll
    void boot(@TempDir Path given) throws IOException {
        directory = given;
        DrbdFiles.install(directory);
        one = new QemuGuest("drbd-guest", directory, 1);
        two = new QemuGuest("drbd-guest", directory, 2);
        one.does("modprobe drbd; drbdadm create-md --force r0; drbdadm up r0");
        two.does("modprobe drbd; drbdadm create-md --force r0; drbdadm up r0");
        one.await("[ $(drbdadm cstate r0) = Connected ]");
    }

    @Test
    @Order(1)
    void anInconsistentCopyIsNotPromoted() throws IOException {
        assertThat(one.fails("kit restore")).contains("is Inconsistent", "drbdadm primary --force r0");
        assertThat(one.does("kit preflight")).startsWith("error: the copy of r0 on node-1 is Inconsistent");
        assertThat(one.does("kit remove; drbdadm role r0")).isEqualTo("Secondary/Secondary");

        one.does("drbdadm new-current-uuid --clear-bitmap r0");

        assertThat(one.does("kit preflight")).isEmpty();
        assertThat(one.does("kit plan")).isEqualTo("make r0 primary");
    }

    @Test
    @Order(2)
    void aConfigurationThatCouldLoseWritesIsRefused() throws IOException {
        two.does("cp /etc/drbd.d/r0.res /tmp; sed -i 's/fencing resource-and-stonith;//' /etc/drbd.d/r0.res");
        assertThat(two.fails("kit restore")).contains("set: fencing resource-and-stonith;");
        two.does("echo 'common { disk { fencing resource-and-stonith; } }' >/etc/drbd.d/a.res");
        assertThat(two.does("kit preflight")).isEmpty();
        two.does("rm /etc/drbd.d/a.res; cp /tmp/r0.res /etc/drbd.d");

        assertThat(two.fails("kit restore all")).contains("'all' is not the name of a DRBD resource");
        assertThat(two.fails("kit restore r9")).contains("drbdadm does not know r9");
        two.does("kit remove all; kit remove r9");
    }

    @Test
    @Order(3)
    void theDataFollowsASwitchover() throws IOException {
        one.does("kit restore; kit restore; mke2fs /dev/drbd0; " + SERVE + "; echo first >/mnt/a");
        assertThat(one.does("kit quickCheck; kit deepCheck; kit plan")).isEmpty();
        assertThat(one.does("kit dataCheck")).isEqualTo("node-1 current\nnode-2 current");
        assertThat(one.fails("kit standbyCheck")).contains("r0 is primary");
        assertThat(one.fails("kit remove")).contains("r0 stays primary");
        two.does("kit standbyCheck");

        one.does(LEAVE + "; kit remove");

        assertThat(one.fails("kit quickCheck")).isEqualTo("r0 is Secondary on node-1");
        assertThat(two.does(SERVE + "; cat /mnt/a")).isEqualTo("first");
    }

    @Test
    @Order(4)
    void theSurvivorTakesOverAfterItHasOutdatedTheDeadNodeWhichThenCatchesUp() throws IOException {
        two.does("echo second >/mnt/b; sync");
        two.close();

        assertThat(one.does("rm -f /tmp/asked; " + SERVE + "; cat /mnt/b /tmp/asked; echo third >/mnt/c; sync"))
                .isEqualTo("second\ndata outdate disk-r0");
        assertThat(one.does("kit dataCheck")).contains("node-2 outdated");

        two = new QemuGuest("drbd-guest", directory, 2);
        assertThat(two.fails("kit standbyCheck")).contains("r0 is down");
        two.does(UP);
        one.await(BOTH_CURRENT);
        one.does("umount /mnt; kit letgo");
        assertThat(two.does(SERVE + "; cat /mnt/c")).isEqualTo("third");
    }

    @Test
    @Order(5)
    void withoutItsPeerThePrimaryWritesOnlyAfterTheClusterKnows() throws IOException {
        two.does("touch /tmp/refuse; rm -f /tmp/asked; ip link set eth0 down");
        two.does("(echo alone >/mnt/d; sync; touch /tmp/acknowledged) >/dev/null 2>&1 &");
        two.await("[ $(grep -sc outdate /tmp/asked || :)0 -ge 20 ]");

        two.does("[ ! -e /tmp/acknowledged ]");
        assertThat(two.does("kit quickCheck")).startsWith("warning: r0 holds writes back");

        two.does("rm /tmp/refuse");
        two.await("[ -e /tmp/acknowledged ]");
    }

    @Test
    @Order(6)
    void theCutOffSecondaryThinksItIsUpToDateButIsNotPromoted() throws IOException {
        two.close();
        one.await("[ $(drbdadm dstate r0) = UpToDate/DUnknown ]");

        assertThat(one.fails("touch /tmp/refuse; kit restore")).contains("DRBD does not promote r0");
        assertThat(one.does("kit remove; rm /tmp/refuse; drbdadm role r0")).isEqualTo("Secondary/Unknown");
    }

    @Test
    @Order(7)
    void aSplitBrainComesWithTheCommandsThatEndIt() throws IOException {
        one.does(SERVE + "; [ ! -e /mnt/d ]; echo chosen >/mnt/e; sync"); // as after ark data accept
        two = new QemuGuest("drbd-guest", directory, 2);
        two.does(UP);
        one.await("kit dataCheck | grep -q split-brain");

        var onLoser = "drbdadm disconnect r0 2>/dev/null; drbdadm connect --discard-my-data r0";
        assertThat(one.does("kit dataCheck"))
                .contains("node-2 split-brain", "run there: " + onLoser + "; then on node-1: drbdadm adjust r0");
        two.does("set +e; " + onLoser);
        one.does("drbdadm adjust r0");

        one.await(BOTH_CURRENT);
        one.does(LEAVE);
        assertThat(two.does("kit standbyCheck; " + SERVE + "; cat /mnt/e")).isEqualTo("chosen");
    }

    /** The file has the fencing policy, but no "drbdadm adjust" has followed. So DRBD neither holds writes back nor calls the handler. */
    @Test
    @Order(8)
    void aLinkThatIsLostUnderDontCareLeavesThePeerOutdated() throws IOException {
        one.does("drbdsetup disk-options 0 --fencing=dont-care");
        two.does("drbdsetup disk-options 0 --fencing=dont-care");
        assertThat(two.does("kit preflight")).startsWith("error: r0 runs with fencing dont-care");

        two.does("rm -f /tmp/asked; ip link set eth0 down; echo unreplicated >/mnt/f; sync; [ ! -e /tmp/asked ]");
        assertThat(two.does("kit dataCheck")).startsWith("node-2 current\nnode-1 outdated: it is not connected");
        assertThat(two.does(LEAVE + "; cat /tmp/asked")).isEqualTo("data outdate disk-r0");

        one.await("[ $(drbdadm dstate r0) = UpToDate/DUnknown ]");
        assertThat(one.fails("touch /tmp/refuse; kit restore")).contains("DRBD does not promote r0");
        assertThat(one.does("kit remove; rm /tmp/refuse; kit preflight")).isEmpty();

        two.does("ip link set eth0 up; drbdadm adjust r0; " + SERVE);
        two.await(BOTH_CURRENT);
        two.does(LEAVE);
        assertThat(one.does(SERVE + "; cat /mnt/f")).isEqualTo("unreplicated");
    }

    @Test
    @Order(9)
    void aPrimaryWhoseDiskIsFullGoesOnWithThatOfItsPeer() throws IOException {
        var thin =
                "mkdir /thin; mount -t tmpfs -o size=%s thin /thin; truncate -s 16M /thin/disk; losetup /dev/loop0 /thin/disk;"
                        + " drbdadm create-md --force thin; drbdadm up thin";
        one.does(thin.formatted("2m"));
        two.does(thin.formatted("20m"));
        one.await("[ $(drbdadm cstate thin) = Connected ]");
        one.does("drbdadm new-current-uuid --clear-bitmap thin; kit restore thin");

        one.does("yes | head -c 4194304 | dd of=/dev/drbd1 bs=64k conv=fsync");

        one.await("kit quickCheck thin | grep -q 'warning: thin is Diskless on node-1'");
        assertThat(one.does("kit dataCheck thin"))
                .contains("node-1 inconsistent: its disk has failed", "node-2 current");
        assertThat(one.fails("kit remove thin; kit restore thin")).contains("thin has no disk on node-1");
        assertThat(two.does("kit restore thin; head -c 4194304 /dev/drbd1 | grep -cx y"))
                .isEqualTo("2097152");
    }
}

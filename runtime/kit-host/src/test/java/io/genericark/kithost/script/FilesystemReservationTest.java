package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kithost.script.KitFiles.Ending;
import io.genericark.testing.LoopDevice;
import io.genericark.testing.MountNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The reservation of the kit {@code filesystem}, on a loop device with a stand-in for {@code sg_persist}. The stand-in lets another node
 * take over between any two commands. {@code ReservedDiskIT} has a real disk.
 */
@Tag("long")
@SuppressWarnings("NullAway.Init") // set before each test
class FilesystemReservationTest {
    private static final Path STAND_IN =
            KitFiles.ROOT.resolve("runtime/kit-host/src/test/resources/io/genericark/kithost/script");
    private static final Ending FINE = new Ending(0, "");

    /** Keys of node-b under the epochs 4 and 6. Restores here are of node-a, under epoch 5. */
    private static final String EARLIER = "41000000004bbbbb";

    private static final String LATER = "41000000006bbbbb";

    @TempDir
    private Path directory;

    /** On the real machine, the namespaces that other tests make would get copies of the mount, and a release would report them. */
    private MountNamespace machine;

    private Path disk;
    private LoopDevice device;
    private KitFiles kit;

    @BeforeEach
    void makeDisk() throws Exception {
        machine = new MountNamespace();
        disk = directory.resolve("disk");
        var image = directory.resolve("image");
        machine.run("mkfs.ext4 -q \"$1\" 8M", image);
        device = LoopDevice.on(image);
        kit = new KitFiles("reserved", Map.of("device", device.path(), "reservation", "true"), machine.enter())
                .with("directory", directory.resolve("mounted").toString());
        reset("");
    }

    @AfterEach
    void removeDisk() throws Exception {
        try (var _ = machine;
                var attached = device) {
            if (attached != null) { // a machine without root or loop devices skips the test
                assertThat(run("remove")).isEqualTo(FINE);
            }
        }
    }

    private Ending run(String action) throws Exception {
        return run(kit, action, 5);
    }

    private Ending run(KitFiles files, String action, int epoch) throws Exception {
        return files.run(
                action,
                Map.of(
                        "PATH",
                        STAND_IN.toAbsolutePath() + ":/usr/bin:/bin",
                        "DISK",
                        disk.toString(),
                        "ARK_NODE",
                        "node-a",
                        "ARK_EPOCH",
                        Integer.toString(epoch)));
    }

    private void onDisk(String commands) throws Exception {
        Services.run("root", List.of("sh", "-ec", "cd \"$0\"\n" + commands, disk.toString()));
    }

    private void reset(String commands) throws Exception {
        Files.createDirectories(disk);
        onDisk("rm -rf ./*; mkdir keys; : >calls\n" + commands);
    }

    private static String takeover(String key) {
        return "rm -f keys/*; echo " + key + " >keys/node-b; echo node-b >holder";
    }

    private List<String> writers() throws IOException {
        try (var keys = Files.list(disk.resolve("keys"))) {
            return keys.map(key -> String.valueOf(key.getFileName())).toList();
        }
    }

    private void assertReservedBy(String node) throws IOException {
        assertThat(disk.resolve("holder")).hasContent(node);
        assertThat(writers()).containsExactly(node);
    }

    private boolean isMounted() throws Exception {
        return run("standbyCheck").exitCode() != 0;
    }

    @Test
    void aRestoreExcludesEveryEarlierOwnerAndItsReservationOutlastsRemove() throws Exception {
        reset(takeover(EARLIER) + "; echo 41000000002ccccc >keys/node-c; touch aptpl attention");

        assertThat(run("preflight")).isEqualTo(FINE);
        assertThat(run("plan").said()).contains("reserve the disk of " + device);
        assertReservedByNodeAAfter("restore");
        assertReservedByNodeAAfter("restore");
        assertReservedByNodeAAfter("quickCheck");
        assertReservedByNodeAAfter("remove");
        assertThat(disk.resolve("calls")).content().contains("--preempt-abort", "--param-aptpl");

        assertThat(run(kit, "restore", 3))
                .as("in a hierarchy with a lower epoch")
                .isEqualTo(FINE);
        assertThat(disk.resolve("keys/node-a")).content().startsWith("41000000005");
    }

    private void assertReservedByNodeAAfter(String action) throws Exception {
        assertThat(run(action)).isEqualTo(FINE);
        assertReservedBy("node-a");
    }

    @Test
    void aDiskThatCannotAbortIsPreemptedWithout() throws Exception {
        reset(takeover(EARLIER) + "; touch no-abort");

        assertReservedByNodeAAfter("restore");
    }

    @Test
    void aRestoreThatIsPausedBeforeAnyOfItsCommandsNeverRegainsTheDisk() throws Exception {
        for (var before : List.of("", takeover(EARLIER))) {
            reset(before);
            assertThat(run("restore")).isEqualTo(FINE);
            var commands = Files.readAllLines(disk.resolve("calls")).size();
            assertThat(commands).isGreaterThan(6);

            for (var pause = 1; pause <= commands; pause++) {
                assertThat(run("remove")).isEqualTo(FINE);
                reset(before);
                Files.writeString(disk.resolve("before-" + pause), takeover(LATER));

                assertThat(run("restore").exitCode()).as("paused at %d", pause).isOne();
                assertReservedBy("node-b");
            }
            assertThat(run("remove")).isEqualTo(FINE);
        }
    }

    @Test
    void aFormerOwnerThatStillHasItMountedDoesNotRegisterAgain() throws Exception {
        assertThat(run("restore")).isEqualTo(FINE);
        reset(takeover(LATER));

        assertThat(run("quickCheck").said()).startsWith("another node has reserved " + device);
        assertThat(run("recover").said()).contains("is in use here, but another node has reserved it");
        assertThat(run(kit, "restore", 7).exitCode()).isOne();
        assertThat(disk.resolve("calls")).content().doesNotContain("--out");
    }

    @Test
    void aHolderThatMeetsALaterOwnerLeavesTheDiskReserved() throws Exception {
        Files.writeString(disk.resolve("before-8"), "echo " + LATER + " >keys/node-b");

        assertThat(run("restore").said()).contains("has a later owner: its epoch is 6, and this node's is 5");
        assertThat(disk.resolve("holder")).hasContent("node-a");
        assertThat(isMounted()).isFalse();
    }

    @Test
    void recoverRemovesAFormerOwnerThatHasRegisteredAgain() throws Exception {
        assertThat(run("restore")).isEqualTo(FINE);
        onDisk("echo " + EARLIER + " >keys/node-b");

        assertThat(run("quickCheck"))
                .isEqualTo(
                        new Ending(1, "another owner has registered with " + device + ", with the key 0x" + EARLIER));
        assertReservedByNodeAAfter("recover");
    }

    @Test
    void aLostReservationIsAWarning() throws Exception {
        assertThat(run("restore")).isEqualTo(FINE);
        reset("");

        assertThat(run("quickCheck"))
                .returns(0, Ending::exitCode)
                .satisfies(check -> assertThat(check.said()).startsWith("warning: " + device + " is not reserved"));
    }

    @Test
    void theDiskOfAnotherClusterIsLeftAlone() throws Exception {
        reset(takeover("5e2a0001"));

        assertThat(run("preflight").said()).startsWith("error: " + device + " has the key 0x5e2a0001");
        assertThat(run("restore").said()).contains("another cluster may use it", "--clear");
        assertThat(isMounted()).isFalse();
        assertReservedBy("node-b");
    }

    /** Without the parameter. {@code lastOwner} is empty for a resource that has never run. */
    private KitFiles byDefault(String lastOwner) {
        return kit.with("reservation", "").told(Map.of("ARK_OWNER", "node-a", "ARK_LAST_OWNER", lastOwner));
    }

    @Test
    void byDefaultANewResourceReservesItsDisk() throws Exception {
        kit = byDefault("");

        assertThat(run("plan").said()).contains("reserve the disk of " + device);
        assertReservedByNodeAAfter("restore");

        reset(takeover(LATER));
        assertThat(run("quickCheck").said()).startsWith("another node has reserved " + device);
    }

    @Test
    void byDefaultTheNextOwnerTakesTheReservationOver() throws Exception {
        kit = byDefault("node-b");
        reset(takeover(LATER));
        assertThat(run("restore").said()).contains("has a later owner");
        assertThat(isMounted()).isFalse();

        reset(takeover(EARLIER));
        assertThat(run("preflight")).isEqualTo(FINE);
        assertReservedByNodeAAfter("restore");
    }

    @Test
    void byDefaultAResourceThatHasRunWithoutAReservationGetsNone() throws Exception {
        runsWithoutReserving(byDefault("node-b"));
    }

    @Test
    void byDefaultNeitherATrialNorAReaderReserves() throws Exception {
        runsWithoutReserving(kit.with("reservation", ""));
        runsWithoutReserving(byDefault("").with("options", "ro"));
    }

    @Test
    void byDefaultTheKeysOfAnotherProgramStay() throws Exception {
        reset("echo 5e2a0001 >keys/node-b");

        runsWithoutReserving(byDefault(""));
    }

    @Test
    void byDefaultADiskThatRefusesKeysIsMountedAllTheSame() throws Exception {
        reset("touch no-keys");
        kit = byDefault("");

        assertThat(run("restore").exitCode()).isZero();
        assertThat(run("quickCheck")).isEqualTo(FINE);
    }

    private void runsWithoutReserving(KitFiles files) throws Exception {
        for (var action : List.of("preflight", "restore", "quickCheck", "remove")) {
            assertThat(run(files, action, 5)).as(action).isEqualTo(FINE);
        }
        assertThat(disk.resolve("calls")).content().doesNotContain("--out");
    }

    @Test
    void thePreflightNamesSettingsThatCannotWork() throws Exception {
        reset(takeover(EARLIER));

        assertThat(run(kit.with("reservation", "false"), "preflight", 0).said())
                .startsWith("error: " + device + " is still reserved");
        assertThat(run(kit.with("device", "tmpfs"), "preflight", 0).said())
                .startsWith("error: device 'tmpfs' cannot be reserved");
    }
}

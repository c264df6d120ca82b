package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kithost.script.KitFiles.Ending;
import io.genericark.testing.DiskHolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A release uses no more force than it needs, and says what it has done. */
@Tag("long")
class FilesystemForceTest extends FilesystemFixture {
    private static final String WAITS = "echo ready; read -r";

    /** A file system that stays frozen outlasts its namespace. */
    @AfterEach
    void thaw() throws Exception {
        if (disk.isMounted()) {
            machine.run("mountpoint -q \"$2\" || mount \"$1\" \"$2\"; fsfreeze -u \"$2\" || true", disk, directory);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove", "letgo"})
    void aReleaseSaysWhatItHasSignalledAndUnmounted(String action) throws Exception {
        succeeds(data, "restore");
        Process user = DiskHolder.MOUNT_BELOW.start(machine, directory, scratch);
        Process container = DiskHolder.PRIVATE_NAMESPACE.start(machine, directory, scratch);

        Ending ending = data.run(action);

        assertThat(ending.exitCode()).isZero();
        assertThat(ending.said().lines())
                .containsOnlyOnce(
                        "sent SIG%s to process %d (bash)"
                                .formatted(action.equals("remove") ? "TERM" : "KILL", user.pid()),
                        "unmounted " + directory.resolve("below"),
                        "unmounted %s in the mount namespace of process %d (bash)"
                                .formatted(directory, container.pid()));
    }

    @Test
    void aHolderGetsOneSigtermAndItsHelpersNone() throws Exception {
        succeeds(data, "restore");
        machine.start("""
                cd "$1"; trap 'echo TERM >>signals; sleep 0.7 && echo saved >last; exit' TERM; echo ready; read -r
                """, directory);

        assertThat(data.run("remove").exitCode()).isZero();

        succeeds(data, "restore");
        assertThat(machine.run("cd \"$1\"; cat signals last", directory)).isEqualTo("TERM\nsaved");
    }

    @Test
    void aContainerThatHasLostItsVolumeIsAWarningUntilItEnds() throws Exception {
        succeeds(data, "restore");
        Process container = DiskHolder.CONTAINER.start(machine, directory, scratch);
        String lost = "has lost its mount of data on /volume";

        assertThat(data.run("remove").said()).contains("warning: ", lost);
        fails(data, "preflight", "warning: ", lost);
        succeeds(data, "standbyCheck");
        succeeds(data, "restore");
        assertThat(data.run("quickCheck"))
                .matches(check -> check.exitCode() == 0 && check.said().matches("warning: .*" + lost + ".*"));

        assertThat(DiskHolder.wasRunning(container)).isTrue();
        succeeds(data, "quickCheck");
    }

    /** As of a unit with {@code PrivateTmp}: the next mount propagates to it. */
    @Test
    void aCopyThatComesBackIsNoWarning() throws Exception {
        succeeds(data, "restore");
        machine.start("exec unshare -m --propagation slave bash -c '" + WAITS + "'");

        succeeds(data, "remove");
        succeeds(data, "preflight");
    }

    @Test
    void thePreflightOfTheOwnerListsTheHoldersThatAreNoResources() throws Exception {
        succeeds(data, "restore");
        Process shell = machine.start("cd \"$1\"; " + WAITS, directory);
        Process service = machine.start("cd \"$1\"; ARK_TAG=web exec bash -c '" + WAITS + "'", directory);
        DiskHolder.MOUNT_BELOW.start(machine, directory, scratch);

        Ending preflight = data.run("preflight");

        assertThat(preflight.exitCode()).isZero();
        assertThat(preflight.said())
                .contains("process %d (bash)".formatted(shell.pid()), directory + "/below")
                .doesNotContain("process %d ".formatted(service.pid()));
        assertThat(preflight.said().lines()).allMatch(line -> line.startsWith("ok: "));
    }

    @Test
    void thePreflightWarnsOfMountsInFstabThatNoRestoreBringsBack() throws Exception {
        String escaped = directory.toString().replace(" ", "\\040");
        Path fstab = Files.writeString(scratch.resolve("fstab"), """
                %1$s/www /var/www none bind 0 0
                tmpfs %1$s/cache tmpfs defaults 0 0
                tmpfs %1$s-other tmpfs defaults 0 0
                """.formatted(escaped));

        Ending preflight = data.run("preflight", Map.of("LIBMOUNT_FSTAB", fstab.toString()));

        assertThat(preflight.said().lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("warning: /etc/fstab mounts /var/www: "),
                        line -> assertThat(line).startsWith("warning: /etc/fstab mounts " + directory + "/cache: "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove", "letgo"})
    void aFrozenFileSystemIsThawedBeforeItIsReleased(String action) throws Exception {
        succeeds(data, "restore");
        machine.run("fsfreeze -f \"$1\"", directory);

        assertThat(data.run(action, Map.of("ARK_DEADLINE_MILLIS", "10000")))
                .isEqualTo(new Ending(0, "thawed " + directory));

        assertThat(disk.isMounted()).isFalse();
    }

    /** Otherwise a program that writes could not be stopped, and its stop comes before that of the file system. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"recover", "prepareMove"})
    void aCheckNamesAFreezeAndALongOneIsEnded(String action) throws Exception {
        succeeds(data, "restore");
        machine.run("fsfreeze -f \"$1\"", directory);

        Ending check = data.run("quickCheck", Map.of("ARK_DEADLINE_MILLIS", "0"));
        assertThat(check.exitCode()).isEqualTo(137);
        assertThat(check.said()).contains("it is frozen", "Next: fsfreeze --unfreeze ");

        assertThat(data.run(action, Map.of("ARK_ACTION", action, "ARK_MOVE_SIDE", "owner")))
                .isEqualTo(new Ending(0, "thawed " + directory));
        succeeds(data, "quickCheck");
    }

    /** The backup thaws it as soon as something waits. A thaw by the kit would be printed. */
    @Test
    @Tag("long")
    void aMoveWaitsForAShortFreezeThatChecksDoNotNotice() throws Exception {
        KitFiles reading = data.with("check", "read");
        succeeds(reading, "restore");
        Process backup = machine.start("""
                fsfreeze -f "$1"; echo ready
                until grep -qsxE 'percpu_rwsem_wait|__sb_start_write' /proc/[0-9]*/wchan; do sleep 0.1; done
                fsfreeze -u "$1"
                """, directory);

        succeeds(reading.told(Map.of("ARK_MOVE_SIDE", "owner")), "prepareMove");

        assertThat(backup.waitFor()).isZero();
    }
}

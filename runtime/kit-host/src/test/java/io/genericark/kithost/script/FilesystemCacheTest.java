package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.testing.DiskHolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A forced stop without time drops the cached data of its own disk, and of nothing else. Every other stop writes it. */
@Tag("long")
class FilesystemCacheTest extends FilesystemFixture {
    private static final int CACHED_BYTES = 16 << 20;
    private static final Map<String, String> LEASE_HELD = Map.of("ARK_LEASE_HELD", "true");

    @Test
    void aForcedStopOfExt4WritesNoCachedData() throws Exception {
        writesNoCachedData();
    }

    @Test
    @Tag("long")
    void aForcedStopOfXfsWritesNoCachedData() throws Exception {
        useDisk("xfs");
        writesNoCachedData();
    }

    private void writesNoCachedData() throws Exception {
        succeeds(data, "restore");
        fillCache(directory);
        long before = disk.sectorsWritten();

        succeeds(data, "letgo");

        assertThat((disk.sectorsWritten() - before) * 512).isLessThan(CACHED_BYTES / 16);
        succeeds(data, "restore");
        assertThat(machine.run("cat \"$1/synced\"", directory)).isEqualTo("kept");
    }

    @Test
    void aForcedStopOfExt4ThatHasTimeSavesClosedFiles() throws Exception {
        savesClosedFiles();
    }

    @Test
    @Tag("long")
    void aForcedStopOfXfsThatHasTimeSavesClosedFiles() throws Exception {
        useDisk("xfs");
        savesClosedFiles();
    }

    /** The kit flushes nothing while the machine writes much, as other tests may do. So it gets a table of its own. */
    private void savesClosedFiles() throws Exception {
        Path memory = Files.createFile(scratch.resolve("meminfo"));
        machine.run("mount --bind \"$1\" /proc/meminfo", memory);
        for (int bytes : List.of(0, 2 * CACHED_BYTES)) {
            Files.writeString(memory, "Dirty: " + bytes / 1024 + " kB\nWriteback: 0 kB\n");
            succeeds(data, "restore");
            machine.run("cd \"$1\"; head -c $2 /dev/zero >large; mkdir $2; echo whole >$2/closed", directory, bytes);

            succeeds(data.told(Map.of("ARK_RELEASE_MILLIS", "600000")), "letgo");

            succeeds(data, "restore");
            assertThat(machine.run("cat \"$1/$2/closed\"", directory, bytes)).isEqualTo("whole");
        }
    }

    @Test
    void theQueueOfTheDiskHoldsAtMost32MiB() throws Exception {
        String inQueue = "cd \"/sys/block/${1##*/}/queue\"; ";
        machine.run(inQueue + "echo 1280 >max_sectors_kb", disk);

        succeeds(data, "restore");

        assertThat(machine.run(inQueue + "echo $(($(cat nr_requests) * $(cat max_sectors_kb)))", disk))
                .asInt()
                .isBetween(16 << 10, 32 << 10);
    }

    /** XFS refuses a stat once it is shut down, which must hide no holder. */
    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void aForcedStopReleasesXfsDespite(DiskHolder holder) throws Exception {
        useDisk("xfs");
        succeeds(data, "restore");
        Process process = holder.start(machine, directory, scratch);

        releases(data, "letgo");

        assertThat(DiskHolder.wasRunning(process)).isEqualTo(!holder.isUser());
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove", "letgo"})
    void aNodeThatHasItsLeaseLosesNothing(String action) throws Exception {
        succeeds(data, "restore");
        fillCache(directory);

        succeeds(data.told(LEASE_HELD), action);

        succeeds(data, "restore");
        assertCacheWasWritten();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    @Tag("long")
    void itCanReturnToServiceAfterABlockedStop(String type) throws Exception {
        useDisk(type);
        succeeds(data, "restore");
        Process holder = machine.start(HIDDEN_HOLDER, directory);
        fails(data.told(Map.of("ARK_DEADLINE_MILLIS", "10000")), "remove", "still in use");
        fails(data.told(LEASE_HELD), "letgo", "still in use");

        succeeds(data, "restore");

        assertThat(DiskHolder.wasRunning(holder)).isTrue();
        succeeds(data, "letgo");
    }

    @Test
    void theSourceOfABindMountKeepsWorking() throws Exception {
        succeeds(data, "restore");
        KitFiles bound = resource("bound", directory, scratch.resolve("bound")).with("type", "bind");
        succeeds(bound, "restore");

        releases(bound, "letgo");

        succeeds(data, "quickCheck");
    }

    @Test
    void theFileSystemBelowAVanishedMountKeepsWorking() throws Exception {
        succeeds(data, "restore");
        Path inner = directory.resolve("inner");
        KitFiles nested = resource("inner", newDisk("ext4"), inner);
        succeeds(nested, "restore");
        String number = machine.run("findmnt -rno MAJ:MIN \"$1\"", inner);
        machine.run("umount \"$1\"", inner);

        assertThat(machine.run(
                        "! perl \"$1\" \"$2\" /proc/self/mountinfo \"$3\" 2>&1",
                        KitFiles.ROOT.resolve("scripts/filesystem/shutdown.pl").toAbsolutePath(),
                        inner,
                        number))
                .as("the mount vanishes after the kit has found it")
                .isEqualTo("it is not mounted any more");
        releases(nested, "letgo");

        succeeds(data, "quickCheck");
    }

    @Test
    void withoutPerlThePreflightWarnsAndTheDiskIsStillReleased() throws Exception {
        Files.createDirectories(directory);
        machine.run("mount --bind /dev/null /usr/bin/perl");

        fails(data, "preflight", "warning: perl is not installed");
        succeeds(data, "restore");
        fillCache(directory);

        assertThat(data.run("letgo"))
                .matches(ending -> ending.exitCode() == 0 && ending.said().contains("cannot be shut down"));
        succeeds(data, "restore");
        assertCacheWasWritten();
    }

    private void fillCache(Path where) throws Exception {
        machine.run(
                "cd \"$1\"; echo kept >synced; sync synced .; head -c \"$2\" /dev/zero >cached", where, CACHED_BYTES);
    }

    private void assertCacheWasWritten() throws Exception {
        assertThat(machine.run("stat -c %s \"$1/cached\"", directory)).isEqualTo(Integer.toString(CACHED_BYTES));
    }
}

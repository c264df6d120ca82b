package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A check looks at what the application sees: the directory leads to this disk, and is writable. */
class FilesystemCheckTest extends FilesystemFixture {
    @Test
    void aHiddenMountFailsAndIsNotMountedASecondTime() throws Exception {
        Path logs = directory.resolve("logs");
        KitFiles inner = resource("inner", newDisk("ext4"), logs);
        succeeds(inner, "restore");
        machine.run("mount \"$1\" \"$2\"; mkdir \"$2/logs\"", disk, directory);

        fails(inner, "quickCheck", logs + " is hidden by the mount on " + directory);
        fails(inner, "recover", "is hidden");
        fails(inner, "standbyCheck", "is mounted on " + logs);

        succeeds(data, "remove");
        succeeds(inner, "quickCheck");
    }

    @Test
    void aRestoreDoesNotHideAnotherResource() throws Exception {
        KitFiles inner = resource("inner", newDisk("ext4"), directory.resolve("logs"));
        succeeds(inner, "restore");

        fails(data, "restore", "Next: ark resource depend inner data");
        succeeds(data, "remove");
        succeeds(inner, "quickCheck");

        succeeds(inner, "remove");
        succeeds(data, "restore");
        succeeds(inner, "restore");
        succeeds(data, "restore");
    }

    @Test
    void ext4ThatHasStoppedWritingFailsACheckThatOnlyReads() throws Exception {
        KitFiles reading = data.with("check", "read").with("options", "errors=remount-ro");
        succeeds(reading, "restore");

        machine.run("echo test >\"/sys/fs/ext4/${1##*/}/trigger_fs_error\"", disk);

        fails(reading, "quickCheck", "has become read-only");
        succeeds(reading, "remove");
    }

    @Test
    void ext4ThatHasShutDownFailsACheckThatOnlyReads() throws Exception {
        KitFiles reading = data.with("check", "read");
        succeeds(reading, "restore");

        var shutDown =
                "import fcntl, os, sys; fcntl.ioctl(os.open(sys.argv[1], 0), 0x8004587d, bytes(4))"; // EXT4_IOC_SHUTDOWN
        machine.run("python3 -c \"$1\" \"$2\"", shutDown, directory);

        assertThat(reading.run("quickCheck").exitCode()).isOne();
    }
}

package io.genericark.kithost.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotsTest {
    @Test
    void theCopyOfAPrivateDirectoryIsPrivate(@TempDir Path home) throws Exception {
        Path scripts = Files.createDirectories(home.resolve("scripts"));
        Path kit = Files.createDirectories(scripts.resolve("db/lib"));
        Files.writeString(kit.resolve("common.sh"), "password=1\n");
        Files.setPosixFilePermissions(scripts, PosixFilePermissions.fromString("rwxr-x---"));
        Files.setPosixFilePermissions(kit, PosixFilePermissions.fromString("r-x------"));

        Path copy = new Snapshots(scripts, home.resolve("copies")).take();

        assertThat(copy.resolve("db/lib/common.sh")).hasContent("password=1");
        assertThat(mode(copy)).isEqualTo("rwxr-x---");
        assertThat(mode(copy.resolve("db"))).isEqualTo(mode(scripts.resolve("db")));
        assertThat(mode(copy.resolve("db/lib"))).isEqualTo("rwx------");
    }

    @Test
    void theCopiesOfAKitHostThatIsBeingReplacedStayAndThoseOfAnEndedOneGo(@TempDir Path home) throws Exception {
        Path scripts = Files.createDirectories(home.resolve("scripts"));
        long living = ProcessHandle.current().parent().orElseThrow().pid();
        Path inUse = Files.createDirectories(home.resolve("copies/" + living + "-2"));
        Path ofEnded = Files.createDirectories(home.resolve("copies/999999999-1"));

        Path own = new Snapshots(scripts, home.resolve("copies")).take();

        assertThat(inUse).isNotEqualTo(own).exists();
        assertThat(ofEnded).doesNotExist();
    }

    private static String mode(Path file) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}

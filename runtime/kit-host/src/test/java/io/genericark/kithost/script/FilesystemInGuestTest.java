package io.genericark.kithost.script;

import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kit for a file system on DRBD, LVM, iSCSI and NFS, in a minimal Debian under QEMU. The scenarios are in {@code filesystem-in-guest}. */
@Tag("long")
class FilesystemInGuestTest {

    private static final Path QEMU = Path.of("/usr/bin/qemu-system-x86_64");
    private static final int CANNOT_BE_MADE = 3;

    /** $0 the repository, $1 the guest, $2 QEMU. The second disk is an archive of the kit and the scenarios. */
    private static final String BOOT = """
            tar -c -f files -C "$0/scripts" filesystem -C "$0/runtime/kit-host/src/test/resources/io/genericark/kithost/script" filesystem-in-guest
            exec "$2" -accel tcg -M q35 -m 512 -nodefaults -no-reboot -display none -serial stdio -kernel "$1/vmlinuz" \
              -drive "file=$1/disk,format=raw,if=none,id=a,snapshot=on" -drive file=files,format=raw,if=none,id=b \
              -device nvme,serial=disks -device nvme-ns,drive=a,nsid=1 -device nvme-ns,drive=b,nsid=2 \
              -append 'console=ttyS0 quiet panic=1 mitigations=off root=/dev/nvme0n1 rootwait rw init=/bin/sh -- -c \
                "mount -t devtmpfs dev /dev; tar -x -f /dev/nvme0n2 && exec /filesystem-in-guest"'
            """;

    @Test
    void everyScenarioPasses(@TempDir Path directory) throws Exception {
        Services.need(QEMU, "qemu-system-x86");
        Path console = directory.resolve("console");
        Process guest = new ProcessBuilder(
                        List.of("sh", "-ec", BOOT, KitFiles.ROOT.toRealPath().toString(), guest(), QEMU.toString()))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(console.toFile())
                .start();
        try {
            guest.waitFor(40, TimeUnit.MINUTES);
        } finally {
            guest.destroyForcibly();
        }

        assertThat(Files.readString(console, StandardCharsets.ISO_8859_1))
                .contains("PASS dead_nfs_server") // the last one
                .doesNotContain("FAIL ");
    }

    static String guest() throws Exception {
        Process making = new ProcessBuilder(
                        KitFiles.ROOT.resolve("testbed/machines/storage").toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(making.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        require(making.waitFor() != CANNOT_BE_MADE, said);
        assertThat(making.exitValue()).as(said).isZero();
        return said.lines().toList().getLast();
    }
}

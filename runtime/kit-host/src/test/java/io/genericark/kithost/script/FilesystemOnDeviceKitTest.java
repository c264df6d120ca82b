package io.genericark.kithost.script;

import static io.genericark.kithost.script.SharedMounts.releasesQuietly;
import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Health;
import io.genericark.kithost.script.KitFiles.Ending;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kit for a file system keeps the contract with ext4 on a block device, too, and notices a disk that fails or hangs. */
@Tag("long")
class FilesystemOnDeviceKitTest extends SampleKitContract {

    private static final Ending FINE = new Ending(0, "");

    private final List<String> devices = new ArrayList<>();
    private Path mounted = Path.of("");

    FilesystemOnDeviceKitTest() {
        super("filesystem");
    }

    @Override
    Map<String, String> parameters(Path directory, int port) throws Exception {
        Services.needRoot();
        require(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
        String image = directory.resolve("image").toString();
        Services.run("root", List.of("truncate", "--size=320M", image)); // sparse; xfs needs 300 MB
        Services.run("root", List.of("mkfs.ext4", "-q", image, "8M"));
        String device = Services.run("root", List.of("losetup", "--find", "--show", image))
                .strip();
        devices.add(device);
        mounted = directory.resolve("disk");
        return Map.of("device", device, "type", "ext4", "directory", mounted.toString());
    }

    @Override
    protected void breakResource() throws Exception {
        Services.run("root", List.of("umount", resource().parameters().text("directory")));
    }

    @ParameterizedTest
    @CsvSource({"xfs, xfsprogs", "btrfs, btrfs-progs"})
    void dataOnOtherTypesOutlivesRemove(String type, String debianPackage) throws Exception {
        KitFiles files = formatted(type, debianPackage);
        assertThat(files.with("type", "ext4").run("preflight").said())
                .startsWith("error: " + devices.getFirst() + " is not ext4: it contains " + type);
        assertThat(files.run("preflight")).isEqualTo(FINE);

        assertThat(files.run("restore")).isEqualTo(FINE);
        Path data = Files.writeString(mounted.resolve("data"), "kept");
        releasesQuietly(files, "remove");
        assertThat(data).doesNotExist();

        assertThat(files.run("restore")).isEqualTo(FINE);
        assertThat(files.run("quickCheck")).isEqualTo(FINE);
        assertThat(data).hasContent("kept");
    }

    @Test
    void oneThatHasShutDownFailsAlthoughItIsStillMountedForWriting() throws Exception {
        KitFiles files = formatted("xfs", "xfsprogs");
        assertThat(files.run("restore")).isEqualTo(FINE);

        Services.run("root", List.of("xfs_io", "-x", "-c", "shutdown", mounted.toString()));

        for (String check : List.of("write", "read")) {
            Ending ending = files.with("check", check).run("quickCheck");
            assertThat(ending.exitCode()).isOne();
            assertThat(ending.said()).contains("Input/output error");
        }
        assertThat(files.run("recover").exitCode()).isOne();
        releasesQuietly(files, "remove");
    }

    /** A write to a frozen file system cannot be killed, as with a disk that hangs. */
    @Test
    void oneThatHangsIsUnansweredAndHealthyAfterwards() throws Exception {
        kit().restore(resource());
        Services.run("root", List.of("fsfreeze", "--freeze", mounted.toString()));
        try {
            assertThat(kit().quickCheck(resource().within(Duration.ofSeconds(3))))
                    .isInstanceOfSatisfying(
                            Health.Unanswered.class,
                            unanswered -> assertThat(unanswered.reason()).contains(mounted + " does not answer"));
        } finally {
            Services.run("root", List.of("fsfreeze", "--unfreeze", mounted.toString()));
        }
        assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Healthy.class);
    }

    private KitFiles formatted(String type, String debianPackage) throws Exception {
        Services.need(Path.of("/sbin/mkfs." + type), debianPackage);
        Services.run("root", List.of("mkfs." + type, "-q", "-f", devices.getFirst()));
        return new KitFiles(resource().tag(), resource().parameters().asTexts()).with("type", type);
    }

    /** Detaches the loop devices. The kernel completes that as soon as a device is no longer mounted. */
    @AfterEach
    void detachDevices() throws Exception {
        for (String device : devices) {
            Services.run("root", List.of("losetup", "--detach", device));
        }
    }
}

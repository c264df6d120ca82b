package io.genericark.kithost.script;

import static io.genericark.kithost.script.SharedMounts.releasesQuietly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import io.genericark.kithost.script.KitFiles.Ending;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kit for a file system keeps the contract, with a tmpfs. It is broken by unmounting it. */
class FilesystemKitTest extends SampleKitContract {

    private Path mounted = Path.of("");

    FilesystemKitTest() {
        super("filesystem");
    }

    @Override
    Map<String, String> parameters(Path directory, int port) throws Exception {
        Services.needRoot();
        mounted = directory.resolve("a mount point");
        return Map.of("device", "tmpfs", "type", "tmpfs", "directory", mounted.toString(), "options", "size=1m");
    }

    @Override
    protected void breakResource() throws Exception {
        Services.run("root", List.of("umount", mounted.toString()));
    }

    @Test
    void removeEndsWhoUsesItAndNobodyElse() throws Exception {
        kit().restore(resource());
        Process inside = sleeping(mounted);
        Process beside = sleeping(mounted.resolveSibling("."));
        try {
            kit().remove(resource());

            assertThat(inside.waitFor(10, TimeUnit.SECONDS)).isTrue();
            assertThat(beside.isAlive()).isTrue();
            assertThat(mounts()).doesNotContain(escaped());
        } finally {
            inside.destroyForcibly();
            beside.destroyForcibly();
        }
    }

    @Test
    void itsLetGoStepEndsWhoUsesItAndUnmounts() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);
        Process inside = sleeping(mounted);
        try {
            Services.run("root", resource.letGoSteps().getFirst().command());

            assertThat(inside.waitFor(10, TimeUnit.SECONDS)).isTrue();
            assertThat(mounts()).doesNotContain(escaped());
        } finally {
            inside.destroyForcibly();
        }
    }

    @Test
    void onAStandbyItIsReportedWhileItIsMounted() throws Exception {
        StandbyCheck kit = (StandbyCheck) kit();
        assertThat(kit.standbyCheck(resource())).isEmpty();
        kit().restore(resource());
        try {
            assertThat(kit.standbyCheck(resource()))
                    .containsExactly(new Preflight.Finding(
                            Preflight.Severity.ERROR,
                            "tmpfs is mounted on " + mounted,
                            "",
                            "umount " + mounted.toString().replace(" ", "\\ ")));
        } finally {
            kit().remove(resource());
        }
    }

    @Test
    void anotherOneOnTheSameDirectoryIsNotTakenForOurs() throws Exception {
        Files.createDirectories(mounted);
        Services.run("root", List.of("mount", "-t", "tmpfs", "somebody-elses", mounted.toString()));
        try {
            assertThat(kit().quickCheck(resource()))
                    .isInstanceOfSatisfying(
                            Health.Failed.class,
                            failed -> assertThat(failed.reason()).contains("somebody-elses"));
        } finally {
            Services.run("root", List.of("umount", mounted.toString()));
        }
    }

    @Test
    void theRemoveAfterARefusedRestoreLeavesTheOtherOneMounted() throws Exception {
        Files.createDirectories(mounted);
        Services.run("root", List.of("mount", "-t", "tmpfs", "somebody-elses", mounted.toString()));
        try {
            assertThatThrownBy(() -> kit().restore(resource())).hasMessageContaining("somebody-elses is mounted");
            kit().remove(resource());

            assertThat(mounts()).contains(escaped());
        } finally {
            Services.run("root", List.of("umount", mounted.toString()));
        }
    }

    @Test
    void oneThatWasMountedByHandIsReleasedOnceItIsInService() throws Exception {
        Files.createDirectories(mounted);
        Services.run("root", List.of("mount", "-t", "tmpfs", "tmpfs", mounted.toString()));
        kit().restore(resource());

        releasesQuietly(files(), "letgo");
        assertThat(mounts()).doesNotContain(escaped());
    }

    @Test
    void aFullOneIsHealthyWithAWarning() throws Exception {
        kit().restore(resource());
        assertThat(files().run("quickCheck")).isEqualTo(new Ending(0, ""));

        Files.write(mounted.resolve("data"), new byte[960 * 1024]);
        assertThat(files().run("quickCheck")).isEqualTo(new Ending(0, "warning: " + mounted + " is 95% full"));
        assertThat(files().with("warn-at", "96").run("quickCheck")).isEqualTo(new Ending(0, ""));

        Files.delete(checkFile());
        Files.write(mounted.resolve("more"), new byte[64 * 1024]);
        assertThat(files().with("warn-at", "0").run("quickCheck"))
                .isEqualTo(new Ending(0, "warning: " + mounted + " is full: nothing can be written"));
    }

    @Test
    void aCheckWritesThroughNoLinkAndNothingIfItOnlyReads(@TempDir Path elsewhere) throws Exception {
        assertThat(files().with("check", "read").run("restore")).isEqualTo(new Ending(0, ""));
        assertThat(mounted).isEmptyDirectory();

        Path other = Files.writeString(elsewhere.resolve("other"), "kept");
        Files.createSymbolicLink(checkFile(), other);

        assertThat(files().run("quickCheck").said()).startsWith("warning: writing is not checked");
        assertThat(other).hasContent("kept");
    }

    @Test
    void planAndPreflightSayWhatRestoreWouldDoAndHide() throws Exception {
        assertThat(files().run("plan").said().lines())
                .containsExactly(
                        "create the directory " + mounted,
                        "mount tmpfs on " + mounted + " (type tmpfs, options size=1m)");
        assertThat(files().run("preflight")).isEqualTo(new Ending(0, ""));

        Files.createDirectories(mounted.resolve("forgotten"));
        assertThat(files().run("preflight"))
                .isEqualTo(new Ending(
                        1,
                        "warning: %s is not empty: the mount will hide these files. Next: ls -A '%s'"
                                .formatted(mounted, mounted)));

        kit().restore(resource());
        assertThat(files().run("plan")).isEqualTo(new Ending(0, ""));
    }

    @Test
    void aDirectoryThatCouldNotBeFoundInTheMountTableIsNeverMounted() throws Exception {
        Path link = Files.createSymbolicLink(mounted.resolveSibling("link"), Files.createDirectories(mounted));

        for (String directory : List.of(link.toString(), "relative")) {
            assertThat(files().with("directory", directory).run("restore").said())
                    .contains("cannot be used", "Next: ark resource set");
        }
        assertThat(mounts()).doesNotContain(escaped());
        assertThat(files().with("directory", mounted + "//").run("restore")).isEqualTo(new Ending(0, ""));
    }

    private KitFiles files() throws Exception {
        return new KitFiles(resource().tag(), resource().parameters().asTexts());
    }

    private Path checkFile() throws Exception {
        return mounted.resolve(".ark-check-" + resource().tag());
    }

    private static Process sleeping(Path directory) throws Exception {
        return new ProcessBuilder("sleep", "600").directory(directory.toFile()).start();
    }

    private String escaped() {
        return mounted.toString().replace(" ", "\\040");
    }

    private static String mounts() throws Exception {
        return Files.readString(Path.of("/proc/self/mountinfo"));
    }
}

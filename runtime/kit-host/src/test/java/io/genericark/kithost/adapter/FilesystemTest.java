package io.genericark.kithost.adapter;

import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.ContractContext;
import io.genericark.api.DeepCheck;
import io.genericark.api.Health;
import io.genericark.api.RecoveryKit;
import io.genericark.api.RecoveryKitContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's Filesystem, with a file system in memory. */
@Tag("ci")
class FilesystemTest extends RecoveryKitContract {

    private Machine machine;
    private Path mountPoint;

    @BeforeAll
    static void requireAgent() {
        Machine.requireAgent("Filesystem");
        requireProgram("modprobe", "kmod"); // the agent refuses to run without these two
        requireProgram("fuser", "psmisc");
    }

    @BeforeEach
    void makeMountPoint(@TempDir Path directory) throws IOException {
        machine = new Machine(directory).wrapped("Filesystem", "");
        mountPoint = Files.createDirectories(directory.resolve("mount"));
    }

    @Override
    protected RecoveryKit kit() throws Exception {
        return machine.kit("ocf:heartbeat:Filesystem");
    }

    @Override
    protected ContractContext resource() throws Exception {
        return resource("0");
    }

    @Override
    protected Optional<ContractContext> secondResource() throws Exception {
        return Optional.of(resource("data-2", Files.createDirectories(mountPoint.resolveSibling("mount-2")), "0"));
    }

    private ContractContext resource(String checkLevel) throws Exception {
        return resource("data", mountPoint, checkLevel);
    }

    private ContractContext resource(String tag, Path directory, String checkLevel) throws Exception {
        return Machine.resource(
                kit(),
                tag,
                Map.of(
                        "device", "tmpfs",
                        "directory", directory.toString(),
                        "fstype", "tmpfs",
                        "options", "size=1m",
                        "check-level", checkLevel));
    }

    @Override
    protected void breakResource() throws Exception {
        Machine.run("umount", mountPoint.toString());
    }

    private boolean isMounted() throws IOException {
        return Files.readString(Path.of("/proc/mounts")).contains(" " + mountPoint + " tmpfs ");
    }

    @Test
    void itIsMountedWhileInServiceAndNotWhenTheRightIsLost() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);
        assertThat(isMounted()).isTrue();

        Machine.release(resource.letGoSteps().getFirst());

        assertThat(isMounted()).isFalse();
    }

    @Test
    void aDiskThatHasBecomeReadOnlyIsSeenByADeeperCheck() throws Exception {
        kit().restore(resource("20"));
        Machine.run("mount", "-o", "remount,ro", mountPoint.toString());

        assertThat(kit().quickCheck(resource("0"))).isEqualTo(Health.healthy());
        assertThat(kit().quickCheck(resource("20"))).isInstanceOf(Health.Failed.class);
        assertThat(((DeepCheck) kit()).deepCheck(resource("0"))).isInstanceOf(Health.Failed.class);
    }

    /** An interactive shell ignores SIGTERM, and the agent's own stop sends that for half of its time. */
    @Test
    void aShellInTheMountPointIsEndedAtOnceWhenTheRightIsLost() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);
        Process shell = new ProcessBuilder("/bin/sh", "-c", "trap '' TERM; echo ready; while :; do sleep 1000; done")
                .directory(mountPoint.toFile())
                .start();
        try {
            assertThat(shell.inputReader().readLine()).isEqualTo("ready");

            String said = Machine.release(resource.letGoSteps().getFirst());

            assertThat(isMounted()).isFalse();
            assertThat(shell.waitFor()).isEqualTo(137);
            assertThat(said).doesNotContain("trying cleanup with");
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
    }
}

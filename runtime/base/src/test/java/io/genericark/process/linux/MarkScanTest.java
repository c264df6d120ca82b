package io.genericark.process.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessTable;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Environments that cannot be read: because a file system never answers, or because the user may not. */
@Tag("ci")
class MarkScanTest {

    private final ProcessMarker mark = new ProcessMarker("ARK_TEST", "here");

    @TempDir
    Path directory;

    /** A named pipe without a writer blocks its reader, as the kernel does while a process's memory is locked. */
    @Test
    void aProcessWhoseEnvironmentBlocksDelaysNoOther() throws Exception {
        process(4_000_001, "ARK_TEST=here");
        Path environ = process(4_000_002, "");
        Files.delete(environ);
        new ProcessBuilder("mkfifo", environ.toString()).start().waitFor();
        process(4_000_003, "ARK_TEST=here");
        process(4_000_004, "ARK_TEST=elsewhere");
        try {
            MarkScan.Result scan = MarkScan.of(directory, Set.of(mark));

            assertThat(scan.found()).containsExactlyInAnyOrder(4_000_001L, 4_000_003L);
            assertThat(scan.undecided()).containsExactly(4_000_002L);
            // then its control group decides
            await().until(() -> MarkScan.of(directory, Set.of(mark)).undecided().isEmpty());
        } finally {
            Files.write(environ, new byte[0]); // ends the reader
        }
    }

    /** Newer kernels refuse to open the environment of a kernel thread. */
    @Test
    void aKernelThreadIsNeverUndecided() throws Exception {
        Process reachable = new ProcessBuilder("sleep", "600").start();
        try {
            process(ProcessHandle.current().pid(), "");
            Path environ = process(reachable.pid(), "");
            Files.delete(environ);
            Path stat = environ.resolveSibling("stat");
            String[] fields =
                    Files.readString(stat).replaceFirst("\\(.*\\)", "(kworker)").split(" ", -1);
            fields[8] = Long.toString(0x0020_0000); // PF_KTHREAD
            Files.writeString(stat, String.join(" ", fields));

            assertThat(MarkScan.of(directory, Set.of(mark))).isEqualTo(new MarkScan.Result(List.of(), List.of()));
        } finally {
            reachable.destroyForcibly();
        }
    }

    private Path process(long pid, String environ) throws IOException {
        Path process = Files.createDirectory(directory.resolve(Long.toString(pid)));
        Files.writeString(process.resolve("cgroup"), "0::/system.slice/some.service\n");
        Files.writeString(process.resolve("stat"), Files.readString(Path.of("/proc/self/stat")));
        return Files.writeString(process.resolve("environ"), environ);
    }

    /** As a node that is not root and cannot make control groups: the program's capabilities hide its environment. */
    @Test
    void whatCannotBeReadIsNeverCalledFree() throws Exception {
        Path able = directory.resolve("able");
        Files.copy(Path.of("/bin/sleep"), able);
        assertThat(new ProcessBuilder("setcap", "cap_net_bind_service=ep", able.toString())
                        .start()
                        .waitFor())
                .isZero();
        Files.setPosixFilePermissions(able, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));

        Process other = new ProcessBuilder(List.of(
                        "setpriv",
                        "--reuid=65534",
                        "--regid=65534",
                        "--clear-groups",
                        Path.of(property("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        classPath(),
                        AsAnotherUser.class.getName(),
                        able.toString()))
                .directory(new File("/"))
                .redirectErrorStream(true)
                .start();

        assertThat(new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("groups: false, left: true\n");
    }

    /** Copies that the other user may read. */
    private String classPath() throws Exception {
        Path copies = Files.createDirectory(directory.resolve("classes"));
        List<String> entries = new ArrayList<>();
        for (Class<?> ours : List.of(ProcessTable.class, MarkScanTest.class)) {
            var source = Objects.requireNonNull(ours.getProtectionDomain().getCodeSource());
            Path from = Path.of(Objects.requireNonNull(source.getLocation()).toURI());
            Path copy = copies.resolve(entries.size() + "-" + from.getFileName());
            assertThat(new ProcessBuilder("cp", "-r", from.toString(), copy.toString())
                            .start()
                            .waitFor())
                    .isZero();
            entries.add(copy.toString());
        }
        return String.join(File.pathSeparator, entries);
    }

    private static String property(String name) {
        return Objects.requireNonNull(System.getProperty(name), name);
    }

    /** Starts the program without any mark, and returns whether a release would report it as undecided. */
    static final class AsAnotherUser {
        private AsAnotherUser() {}

        public static void main(String[] args) throws IOException {
            Process service = new ProcessBuilder("env", "-i", args[0], "600").start();
            await(service);
            boolean left = MarkScan.of(Set.of(new ProcessMarker("ARK_TEST", "none")))
                    .undecided()
                    .contains(service.pid());
            service.destroyForcibly();
            System.out.println("groups: " + ControlGroups.areUsable() + ", left: " + left);
        }

        /** Waits until the process has executed the program. */
        private static void await(Process service) {
            while (ProcessTable.read(service.pid())
                    .filter(entry -> entry.name().equals("able"))
                    .isEmpty()) {
                Thread.onSpinWait();
            }
        }
    }
}

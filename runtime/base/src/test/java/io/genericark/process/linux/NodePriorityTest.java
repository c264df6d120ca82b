package io.genericark.process.linux;

import static io.genericark.testing.Prerequisites.require;
import static io.genericark.testing.Prerequisites.requireRoot;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.process.ProcessStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class NodePriorityTest {
    private static final Path AUTOGROUP = Path.of("/proc/self/autogroup");

    private int ordinary;

    @BeforeEach
    void needsRoot() throws IOException {
        requireRoot();
        ordinary = ProcessStat.of(Path.of("/proc/self")).nice();
    }

    @Test
    void allThreadsAreRaisedButNoChildAndNoSharedSession() throws Exception {
        String session = session();
        assertThat(node())
                .containsExactly(
                        "raised true",
                        "threads [-15]",
                        "child " + ordinary,
                        "session " + session,
                        "session of a child " + session);
    }

    @Test
    void aSessionOfItsOwnIsRaisedTooAndChildrenLeaveIt() throws Exception {
        require(Files.exists(AUTOGROUP), "the kernel has no autogroups");
        assertThat(node("setsid")).contains("session -15", "child " + ordinary, "session of a child 0");
    }

    @Test
    void withoutThePermissionNothingChanges() throws Exception {
        assertThat(node("setpriv", "--bounding-set=-sys_nice", "prlimit", "--nice=0"))
                .contains("raised false", "threads [" + ordinary + "]", "child " + ordinary);
    }

    private static List<String> node(String... wrapper) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(wrapper));
        command.addAll(List.of(
                System.getProperty("java.home") + "/bin/java",
                "--enable-native-access=ALL-UNNAMED",
                "-Xint", // compiler threads come and go
                "-cp",
                String.valueOf(System.getProperty("java.class.path")),
                Node.class.getName()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> lines = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s", lines).isZero();
        return lines;
    }

    /** The nice value of this process's autogroup; empty in the default group, which has none, as in a container's first session. */
    private static String session() throws IOException {
        return Files.exists(AUTOGROUP) ? lastWord(Files.readString(AUTOGROUP)) : "none";
    }

    private static String sessionOfAChild() throws IOException {
        return Files.exists(AUTOGROUP) ? lastWord(child("cat", AUTOGROUP.toString())) : "none";
    }

    private static String child(String... command) throws IOException {
        Process child = NodePriority.startOrdinary(new ProcessBuilder(command));
        return child.inputReader().readAllAsString().strip();
    }

    private static String lastWord(String line) {
        return line.strip().replaceFirst(".* ", "");
    }

    static final class Node {
        private Node() {}

        public static void main(String[] args) throws IOException {
            System.out.println("raised " + NodePriority.raise());
            var values = new TreeSet<Integer>();
            try (var threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
                for (Path thread : threads) {
                    values.add(ProcessStat.of(thread).nice());
                }
            }
            System.out.println("threads " + values);
            System.out.println("child " + child("nice"));
            System.out.println("session " + session());
            System.out.println("session of a child " + sessionOfAChild());
        }
    }
}

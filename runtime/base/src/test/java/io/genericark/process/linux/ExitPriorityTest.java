package io.genericark.process.linux;

import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ExitPriorityTest {
    private static final int POLICY_FIELD = 38; // of /proc/PID/stat, counted after the program's name
    private static final String ROUND_ROBIN = "2";

    @Test
    void aProcessGetsRealtimePriority() throws Exception {
        require(new ProcessBuilder("chrt", "-r", "1", "true").start().waitFor() == 0, "no right to set priorities");
        Process process = new ProcessBuilder("sleep", "600").start();
        try {
            ExitPriority.raise(process.pid());
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            assertThat(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[POLICY_FIELD])
                    .isEqualTo(ROUND_ROBIN);
        } finally {
            process.destroyForcibly().waitFor();
        }
        ExitPriority.raise(process.pid()); // has ended
    }
}

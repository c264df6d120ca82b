package io.genericark.process;

import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class NewProcessesTest {
    private static final List<Long> PIDS = List.of(300L, 301L, 900L, 901L, 32_767L);

    @Test
    void areThoseAfterTheEarlierIdUpToTheLast() {
        assertThat(NewProcesses.between(PIDS, 300, 900)).containsExactly(301L, 900L);
        assertThat(NewProcesses.between(PIDS, 900, 900)).isEmpty();
    }

    @Test
    void areFoundOnBothSidesWhenTheIdsWrapAround() {
        assertThat(NewProcesses.between(PIDS, 900, 300)).containsExactly(300L, 901L, 32_767L);
    }

    @Test
    void includeAChildThatIsStartedLaterButNoEarlierOne() throws Exception {
        require(
                Files.isReadable(Path.of("/proc/sys/kernel/ns_last_pid")),
                "the kernel does not tell its last process id");
        long earlier = pidOfAChild();
        NewProcesses since = NewProcesses.fromNow();
        long later = pidOfAChild();

        assertThat(since.among(List.of(earlier, later))).containsExactly(later);
        assertThat(NewProcesses.ALL.among(List.of(earlier, later))).containsExactly(earlier, later);
    }

    private static long pidOfAChild() throws Exception {
        Process child = new ProcessBuilder("true").start();
        child.waitFor();
        return child.pid();
    }
}

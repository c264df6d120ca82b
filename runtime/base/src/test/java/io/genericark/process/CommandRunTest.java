package io.genericark.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class CommandRunTest {
    private static final Duration AMPLE = Duration.ofMinutes(2);

    @Test
    void keepsOutputErrorsAndExitCodeApart() throws Exception {
        var run = CommandRun.of(sh("cat; echo out; echo err >&2; exit 3"), AMPLE);

        assertThat(run.exitCode()).hasValue(3);
        assertThat(run.out()).isEqualTo("out\n");
        assertThat(run.err()).isEqualTo("err\n");
        assertThat(run.answer()).isEmpty();
    }

    @Test
    void readsMoreThanAPipeHolds() throws Exception {
        assertThat(CommandRun.of(sh("head -c 500000 /dev/zero"), AMPLE).out()).hasSize(500_000);
    }

    @Test
    void doesNotWaitForAChildThatKeepsTheOutputOpen() throws Exception {
        var run = CommandRun.of(sh("sleep 600 & echo $!"), AMPLE);

        var child = ProcessHandle.of(Long.parseLong(run.answer().orElseThrow().strip()));
        assertThat(child.orElseThrow().destroy()).isTrue();
    }

    @Test
    void givesUpAtTheLimit() throws Exception {
        var run = CommandRun.of(List.of("sleep", "600"), Duration.ofMillis(50));

        assertThat(run.timedOut()).isTrue();
        assertThat(run.succeeded()).isFalse();
    }

    private static List<String> sh(String script) {
        return List.of("sh", "-c", script);
    }
}

package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RestartPausesTest {
    private static final long SECOND = 1_000_000_000;

    private final RestartPauses pauses = new RestartPauses();

    @Test
    void whatKeepsEndingRightAfterItsStartIsStartedAgainLessAndLessOften() {
        assertThat(LongStream.range(0, 10).map(end -> pauses.after(SECOND)))
                .containsExactly(0L, 250L, 500L, 1_000L, 2_000L, 4_000L, 8_000L, 16_000L, 30_000L, 30_000L);
    }

    @Test
    void whatHasRunForAWhileIsStartedAgainAtOnce() {
        pauses.after(SECOND);
        pauses.after(SECOND);
        assertThat(pauses.after(60 * SECOND)).isZero();
        assertThat(pauses.after(SECOND)).isEqualTo(250);
    }
}

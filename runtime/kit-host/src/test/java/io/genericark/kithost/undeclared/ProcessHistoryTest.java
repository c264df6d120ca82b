package io.genericark.kithost.undeclared;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessHistoryTest {
    @ParameterizedTest
    @CsvSource({
        "STARTED, 600, NONE",
        "SERVING, 600, OUTLIVED",
        "OUTLIVED, 300, OUTLIVED",
        "OUTLIVED, 301, ESCAPED",
        "ESCAPED, 0, ESCAPED"
    })
    void aServiceHasEscapedWhenItIsHealthyForMinutesAfterItsProcesses(
            ProcessHistory before, int seconds, ProcessHistory after) {
        assertThat(before.healthyWithoutAny(Duration.ofSeconds(seconds))).isEqualTo(after);
    }
}

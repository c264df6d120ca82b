package io.genericark.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatencyTest {
    private static final long LIMIT = 100;

    @ParameterizedTest
    @CsvSource({
        "100 100 100 100 100, -----",
        "9000 10 10 10 9000, -----",
        "101 10 101 10 101, --SSS",
        "101 101 99 99 99 99 76 76 76 76, -SSSSSSSSS",
        "101 101 75 75 75 75 101, -SSSS--"
    })
    void itIsTooSlowFromTheSecondSlowRequestUntilFourAreClearlyQuick(String requests, String verdicts) {
        var latency = Latency.OF_STORE;
        var seen = new StringBuilder();
        for (var took : requests.split(" ", -1)) {
            latency = latency.with(Long.parseLong(took), LIMIT);
            seen.append(latency.isTooSlow() ? 'S' : '-');
        }
        assertThat(seen.toString()).isEqualTo(verdicts);
    }
}

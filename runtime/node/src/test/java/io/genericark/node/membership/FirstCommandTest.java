package io.genericark.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FirstCommandTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);

    @Test
    void theEpochsOfAFirstClusterBeginAtOneAndThoseOfALaterOneAtTheTime() {
        assertThat(FirstCommand.firstEpoch(3, 3, Duration.ZERO, NOW)).hasValue(0);
        assertThat(FirstCommand.firstEpoch(2, 3, Duration.ZERO, NOW)).hasValue(NOW.getEpochSecond());
    }

    @Test
    void aNodeThatDoesNotKnowTheFoundersLetsThemGoFirstAndThenAssumesAnEarlierCluster() {
        assertThat(FirstCommand.firstEpoch(0, 3, Duration.ofSeconds(1), NOW)).isEmpty();
        assertThat(FirstCommand.firstEpoch(0, 3, Duration.ofMinutes(1), NOW)).hasValue(NOW.getEpochSecond());
    }
}

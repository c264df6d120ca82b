package io.genericark.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.config.HostPort;
import io.genericark.heartbeat.Datagram;
import io.genericark.heartbeat.Datagram.Build;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.heartbeat.Datagram.Welcome;
import java.net.InetSocketAddress;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NameConflictsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final InetSocketAddress AT_B =
            HostPort.parse("10.0.0.2:7401").numeric();
    private static final InetSocketAddress ELSEWHERE =
            HostPort.parse("10.0.0.9:7401").numeric();
    private static final Build DOES_NOT_HEAR = new Build(1, "");
    private static final Build HEARS = new Build(1, "0.7.0");
    private static final Hello ORIGINAL = hello(1, Standing.WITH_LEADER, HEARS);
    private static final Hello EMPTY = hello(2, Standing.EMPTY, DOES_NOT_HEAR);

    private final NameConflicts conflicts = new NameConflicts(() -> true);

    private static Hello hello(int machine, Standing standing, Build build) {
        return new Hello(
                "node-b", machine, 1, new UUID(0, machine), standing, Hello.NONE, Welcome.NONE, Hello.NONE, 0, build);
    }

    @Test
    void anEmptyCloneIsIgnoredAndNamedWhileItRuns() {
        for (var second = 0; second <= 3; second++) {
            assertThat(conflicts.problems(second * SECOND)).isEmpty();
            assertThat(conflicts.admits(EMPTY, ELSEWHERE, AT_B, second * SECOND))
                    .isFalse();
            assertThat(conflicts.admits(ORIGINAL, AT_B, AT_B, second * SECOND)).isTrue();
        }
        assertThat(conflicts.problems(4 * SECOND))
                .singleElement()
                .satisfies(problem -> assertThat(problem.sentence())
                        .contains("a machine at 10.0.0.9:7401 uses the name node-b", "node-b at 10.0.0.2:7401"));
        assertThat(conflicts.problems(9 * SECOND)).isEmpty();
    }

    @Test
    void aPeerThatLostItsDiskIsAdmittedAtOnceFromItsAddress() {
        assertThat(conflicts.admits(EMPTY, AT_B, AT_B, 0)).isTrue();
    }

    @Test
    void anEmptyPeerBehindAddressTranslationIsAdmittedOnceItHearsThisNode() {
        assertThat(conflicts.admits(EMPTY, ELSEWHERE, AT_B, 0)).isFalse();
        assertThat(conflicts.admits(EMPTY, ELSEWHERE, AT_B, 3 * SECOND)).isFalse();
        assertThat(conflicts.admits(hello(2, Standing.EMPTY, HEARS), ELSEWHERE, AT_B, 4 * SECOND))
                .isTrue();
        assertThat(conflicts.problems(4 * SECOND)).isEmpty();
    }

    @Test
    void behindAddressTranslationOneSideAlwaysAnswersFirst() {
        assertThat(new NameConflicts(() -> false).admits(EMPTY, ELSEWHERE, AT_B, 0))
                .isTrue();
        assertThat(conflicts.admits(hello(1, Standing.WITHOUT_LEADER, DOES_NOT_HEAR), ELSEWHERE, AT_B, 0))
                .isTrue();
    }

    @Test
    void aCloneWithACopyOfTheDiskIsIgnoredAndNamedWhileTheOriginalIsHeard() {
        var heartbeat = new Datagram.Heartbeat("node-b", 2, 1, Datagram.Hearing.HEARS_YOU_NOT, 0);
        for (var second = 0; second <= 3; second++) {
            assertThat(conflicts.admits(ORIGINAL, AT_B, AT_B, second * SECOND)).isTrue();
            assertThat(conflicts.admits(heartbeat, ELSEWHERE, AT_B, second * SECOND))
                    .isFalse();
            assertThat(conflicts.admits(
                            hello(1, Standing.WITHOUT_LEADER, DOES_NOT_HEAR), ELSEWHERE, AT_B, second * SECOND))
                    .isFalse();
        }
        assertThat(conflicts.admits(new Datagram.LastWill("node-b", 1), ELSEWHERE, AT_B, 3 * SECOND))
                .isTrue();
        assertThat(conflicts.problems(4 * SECOND))
                .singleElement()
                .satisfies(problem -> assertThat(problem.sentence()).contains("10.0.0.9:7401", "may be a clone"));
    }

    @Test
    void aMachineThatSaysItHasMovedIsNamedAlsoWhileTheOriginalIsSilent() {
        for (var second = 0; second <= 3; second++) {
            assertThat(conflicts.admits(new Datagram.Moved("node-b", 2), ELSEWHERE, AT_B, second * SECOND))
                    .isFalse();
        }
        assertThat(conflicts.problems(4 * SECOND)).hasSize(1);
    }
}

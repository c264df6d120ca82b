package io.genericark.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What node-a says about its clock. */
class PeerClocksTest {
    private static final NodeId B = new NodeId("node-b");
    private static final NodeId C = new NodeId("node-c");

    private final PeerClocks clocks = new PeerClocks(() -> List.of(B, C), this::ask, this::now);
    private Map<NodeId, Long> ahead = Map.of();
    private long now = 1_000_000_000;
    private long oneWayMillis = 1;

    @Test
    void itWarnsWhileItDiffersFromMostPeers() {
        assertThat(warnings(Map.of(B, 61_000L, C, -61_000L)))
                .containsExactly("its clock differs by more than a minute from that of node-b node-c");
        assertThat(warnings(Map.of())).as("no peer answers").hasSize(1);
        assertThat(warnings(Map.of(B, 59_000L, C, -59_000L))).isEmpty();
    }

    @Test
    void oneWrongPeerOfTwoIsLeftToWarnItself() {
        assertThat(warnings(Map.of(B, 3_600_000L, C, 0L))).isEmpty();
    }

    @Test
    void aSlowAnswerIsNoDifference() {
        oneWayMillis = 300_000;

        assertThat(warnings(Map.of(B, 0L, C, 0L))).isEmpty();
    }

    private List<String> warnings(Map<NodeId, Long> aheadMillis) {
        ahead = aheadMillis;
        for (var round = 0; round < PeerClocks.ROUNDS_PER_COMPARISON; round++) {
            clocks.tick();
        }
        return clocks.problems().stream().map(Diagnostic::what).toList();
    }

    private long now() {
        return now;
    }

    private Optional<Long> ask(NodeId peer) {
        now += oneWayMillis;
        var answer = Optional.ofNullable(ahead.get(peer)).map(millis -> now + millis);
        now += oneWayMillis;
        return answer;
    }
}

package io.genericark.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.config.HostPort;
import io.genericark.core.NodeId;
import io.genericark.core.state.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The state has both nodes in 10.0.0.0/24, and the file of node-a has them in 10.9.0.0/24. */
class FallbackAddressesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final String STORED = "10.0.0.2";
    private static final String CONFIGURED = "10.9.0.2";

    private final SortedMap<NodeId, NodeAddress> state = new TreeMap<>(Map.of(A, at("10.0.0.1"), B, at(STORED)));
    private final FallbackAddresses fallback =
            new FallbackAddresses(A, new TreeMap<>(Map.of(A, at("10.9.0.1"), B, at(CONFIGURED))));

    private static NodeAddress at(String host) {
        return new NodeAddress(host + ":7400", List.of(host + ":7401"));
    }

    private void hear(String host, int second) {
        fallback.heard("node-b", new HostPort(host, 7401).numeric(), second * SECOND);
    }

    private void assertChoice(int second, String used, String... probed) {
        var choice = fallback.choose(state, second * SECOND);
        assertThat(choice.used()).isEqualTo(Map.of(A, at("10.0.0.1"), B, at(used)));
        assertThat(choice.probed()).isEqualTo(probed.length == 0 ? Map.of() : Map.of(B, at(probed[0])));
    }

    @BeforeEach
    void theStoredAddressIsTriedFirst() {
        assertChoice(0, STORED);
    }

    @Test
    void aPeerThatHasMovedIsFoundAtItsConfiguredAddress() {
        assertChoice(3, STORED, CONFIGURED);
        hear(CONFIGURED, 4);
        assertChoice(4, CONFIGURED);
    }

    @Test
    void anOutdatedFileChangesNothingWhileThePeerSendsFromItsStoredAddress() {
        hear(STORED, 9);
        hear(CONFIGURED, 10);
        assertChoice(10, STORED);
    }

    @Test
    void aPeerThatMovesBackIsFoundAgain() {
        hear(CONFIGURED, 4);
        assertChoice(4, CONFIGURED);
        assertChoice(7, CONFIGURED, STORED);
        hear(STORED, 8);
        assertChoice(8, STORED);
    }

    @Test
    void aPeerBehindAddressTranslationIsNotSilent() {
        hear("192.0.2.1", 9);
        assertChoice(10, STORED);
    }

    @Test
    void aChangeOfTheStateAppliesAtOnce() {
        hear(CONFIGURED, 4);
        assertChoice(4, CONFIGURED);
        state.put(B, at("10.5.0.2"));
        assertChoice(5, "10.5.0.2");
        state.put(B, at(CONFIGURED));
        assertChoice(60, CONFIGURED);
        state.remove(B);
        assertThat(fallback.choose(state, 61 * SECOND).used()).containsOnlyKeys(A);
    }
}

package io.genericark.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.state.NodeAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ConsensusRoutesTest {
    private static final NodeId B = new NodeId("node-b");

    private final ConsensusRoutes routes = new ConsensusRoutes();

    private List<String> route(NodeAddress address, Integer... heardOn) {
        var heard = Set.of(heardOn);
        var members = new TreeMap<NodeId, NodeAddress>();
        members.put(B, address);
        return routes.of(members, (peer, path) -> heard.contains(path)).values().stream()
                .flatMap(List::stream)
                .map(InetSocketAddress::toString)
                .map(text -> text.replace("/<unresolved>", ""))
                .toList();
    }

    @Test
    void consensusFollowsHeartbeatsToAnotherPathAndStaysThere() {
        var address = new NodeAddress("10.0.0.2:7400", List.of("10.0.0.2:7401", "10.1.0.2:7401"));
        assertThat(route(address, 0, 1)).containsExactly("10.0.0.2:7400", "10.1.0.2:7400");
        assertThat(route(address, 1)).containsExactly("10.1.0.2:7400", "10.0.0.2:7400");
        assertThat(route(address, 0, 1)).first().isEqualTo("10.1.0.2:7400");
        assertThat(route(address)).first().isEqualTo("10.1.0.2:7400");
        assertThat(route(address, 0)).first().isEqualTo("10.0.0.2:7400");
    }

    @Test
    void aNameCountsAsTheFirstPathAndOneAddressIsUsedOnce() {
        assertThat(route(new NodeAddress("b.example:7400", List.of("10.0.0.2:7401", "10.1.0.2:7401")), 1))
                .containsExactly("10.1.0.2:7400", "b.example:7400");
        assertThat(route(new NodeAddress("127.0.0.1:7400", List.of("127.0.0.1:7401", "127.0.0.1:7402")), 1))
                .containsExactly("127.0.0.1:7400");
    }

    @Test
    void beforeAnythingIsHeardTheConfiguredAddressComesFirst() {
        assertThat(route(new NodeAddress("10.1.0.2:7400", List.of("10.0.0.2:7401", "10.1.0.2:7401"))))
                .containsExactly("10.1.0.2:7400", "10.0.0.2:7400");
    }
}

package io.genericark.shell.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.NodeId;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.setup.MachineAddresses.Local;
import io.genericark.shell.setup.NodeEntry.Ports;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnEntryTest {
    private static final MachineAddresses HERE = new MachineAddresses(List.of(
            new Local("lo", InetAddress.ofLiteral("127.0.0.1")),
            new Local("eth0", InetAddress.ofLiteral("10.0.0.12")),
            new Local("eth1", InetAddress.ofLiteral("10.1.0.12"))));

    private static ClusterSettings cluster(String... nodes) {
        var cluster = ClusterSettings.named("office");
        for (var node : nodes) {
            cluster = cluster.with(NodeEntry.parse(node, NodeRole.VOTER, Ports.DEFAULT));
        }
        return cluster;
    }

    private static Optional<String> found(ClusterSettings cluster, String... name) {
        return OwnEntry.find(
                        cluster, Optional.of(name).filter(n -> n.length > 0).map(n -> new NodeId(n[0])), HERE)
                .map(node -> node.name().value());
    }

    @Test
    void aMachineIsTheNodeWithItsAddresses() {
        assertThat(found(cluster("node-a=10.0.0.11,10.1.0.11", "node-b=10.0.0.12,10.1.0.12")))
                .contains("node-b");
        assertThat(found(cluster("node-a=10.0.0.11", "node-c=10.0.0.13"))).isEmpty();
    }

    @Test
    void anAddressThatNoInterfaceHasIsRefused() {
        assertThatThrownBy(() -> found(cluster("node-a=10.0.0.11,10.1.0.11", "node-b=10.0.0.12,203.0.113.7")))
                .hasMessageContaining("not node-b with the address 203.0.113.7")
                .hasMessageContaining("10.0.0.12 (eth0), 10.1.0.12 (eth1)");
        assertThatThrownBy(() -> found(cluster("node-a=10.0.0.11", "node-b=10.0.0.12"), "node-a"))
                .hasMessageContaining("not node-a with the address 10.0.0.11");
    }

    @Test
    void theNameDecidesOnlyWhereAddressesDoNot() {
        var trial = cluster("node-a=127.0.0.11", "node-b=127.0.0.12");
        assertThatThrownBy(() -> found(trial)).hasMessageContaining("--name node-a");
        assertThat(found(trial, "node-b")).contains("node-b");
        assertThatThrownBy(() -> found(trial, "node-x")).hasMessageContaining("choose one of node-a, node-b");
    }

    @Test
    void oneNodeOnLoopbackIsOutOfReach() {
        assertThatThrownBy(() -> found(cluster("node-a=127.0.1.1", "node-b=10.0.0.12")))
                .hasMessageContaining("node-a would have a loopback address");
    }
}

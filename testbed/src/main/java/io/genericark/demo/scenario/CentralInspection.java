package io.genericark.demo.scenario;

import static io.genericark.demo.scenario.VipWalks.require;
import static io.genericark.demo.scenario.VipWalks.walk;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.DemoResources;
import io.genericark.demo.cluster.InspectedRegions;
import io.genericark.demo.cluster.ScenarioFailed;
import java.io.IOException;
import java.util.stream.Stream;

/** The owner's machine dies, and the other region takes over. Every connection passes the firewall of each region on its way. */
final class CentralInspection implements Scenario {

    @Override
    public String name() {
        return "inspection";
    }

    @Override
    public String promise() {
        return "clients in two regions reach the node that has the service through the firewall of each region, after the owner's death"
                + " and after a switchover back";
    }

    @Override
    public ClientPath clientPath() {
        return ClientPath.INSPECTION;
    }

    @Override
    public String run(DemoCluster cluster) throws IOException {
        var first = cluster.awaitService();
        requireInspected(cluster, first);

        cluster.kill(first);
        var second = Succession.await(cluster, first);
        requireInspected(cluster, second);

        cluster.start(first);
        cluster.awaitAllJoined();
        cluster.awaitKits(first);
        cluster.order(second, "ark switchover " + DemoResources.WEB + " --to " + first + " --yes");
        var back = Succession.await(cluster, second);
        requireInspected(cluster, back);
        require(walk(cluster, back, "ark vip verify vip"), 0, "of " + back);
        return Succession.moved(first, second) + "->" + back + " "
                + clientPath().writes(cluster.aws());
    }

    private static void requireInspected(DemoCluster cluster, NodeId owner) {
        Everywhere.awaitNoWarning(cluster, owner);
        Takeover.requireAllLeadTo(cluster, owner);
        var network = cluster.aws().inspected();
        for (var region : InspectedRegions.NAMES) {
            var expected = Stream.of(region, network.regionOf(owner)).distinct().toList();
            var passed = network.firewallsFrom(region);
            if (!passed.equals(expected)) {
                throw new ScenarioFailed(
                        "clients in " + region + " pass the firewalls of " + passed + " instead of " + expected);
            }
            cluster.timeline()
                    .add(
                            owner.value(),
                            "clients in " + region + " arrive through the firewall in " + String.join(" and ", passed));
        }
    }
}

package io.genericark.demo.scenario;

import static io.genericark.demo.cluster.HybridRegions.FIRST;
import static io.genericark.demo.scenario.VipWalks.require;
import static io.genericark.demo.scenario.VipWalks.walk;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.DemoResources;
import io.genericark.demo.cluster.HybridNetwork;
import io.genericark.demo.cluster.ScenarioFailed;
import io.genericark.demo.cluster.Waiting;
import java.io.IOException;

/** A data center, two regions, and the loss of the first. Before that, ark names the data center while only that region announces the VIP. */
final class OnPremisesRegions implements Scenario {
    private static final NodeId NEXT = new NodeId("node-b");
    private static final String LOSS = "the loss of " + FIRST + " would cut off " + HybridNetwork.DATA_CENTER;

    @Override
    public String name() {
        return "on-premises-regions";
    }

    @Override
    public String promise() {
        return "a data center with a Direct Connect gateway for each region is served again when the first region is lost";
    }

    @Override
    public ClientPath clientPath() {
        return ClientPath.ON_PREMISES_REGIONS;
    }

    @Override
    public String settings() {
        return "ark.timing.profile = ec2\n";
    }

    @Override
    public String run(DemoCluster cluster) throws IOException {
        var aws = cluster.aws();
        var network = aws.hybridRegions();
        var first = cluster.awaitService();
        if (!network.regionOf(first).equals(FIRST)) {
            throw new ScenarioFailed("the service has started on " + first + ", which is not in " + FIRST);
        }
        Takeover.requireAllLeadTo(cluster, first);
        cluster.awaitKits(NEXT);

        cluster.timeline().add("demo", "only " + FIRST + " announces the VIP to the data center");
        network.announceOnlyFromFirst();
        require(walk(cluster, first, "ark vip verify vip"), 1, LOSS);
        Waiting.until("ark why names the data center", () -> {
            var _ = cluster.ask(NEXT, "ark doctor"); // the standby would otherwise check within an hour
            return cluster.ask(first, "ark why " + DemoResources.WEB)
                    .text()
                    .replaceAll("\\s+", " ")
                    .contains(LOSS);
        });
        cluster.timeline().add("demo", "both regions announce the VIP");
        network.announceFromBoth();
        require(walk(cluster, first, "ark vip verify vip"), 0, "of " + first);

        cluster.timeline()
                .add("demo", FIRST + " is lost: its API refuses all calls, and no packet crosses its borders");
        aws.refuse(FIRST);
        aws.isolate(FIRST);
        network.failProbesInto(FIRST);
        cluster.kill(first);
        var second = Succession.await(cluster, first);
        Everywhere.awaitWarning(cluster, second, FIRST);

        cluster.heal();
        Waiting.until(
                "both links lead to " + second, () -> network.astray(second).isEmpty());
        network.passProbes();
        Everywhere.awaitNoWarning(cluster, second);
        return Succession.moved(first, second) + " " + clientPath().writes(aws);
    }
}

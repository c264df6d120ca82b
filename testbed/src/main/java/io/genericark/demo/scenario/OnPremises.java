package io.genericark.demo.scenario;

import static io.genericark.demo.scenario.VipWalks.require;
import static io.genericark.demo.scenario.VipWalks.walk;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.DemoResources;

/** Clients on premises and in another VPC follow a switchover and a failover. Then their networks are damaged, and a walk says how. */
final class OnPremises implements Scenario {
    private static final NodeId NEXT = new NodeId("node-b");
    private static final int HAS_CHANGES = 10;

    @Override
    public String name() {
        return "on-premises";
    }

    @Override
    public String promise() {
        return "clients behind Direct Connect, behind a VPN and in another VPC reach the node that has the service; ark vip verify names"
                + " what they lack when they do not";
    }

    @Override
    public ClientPath clientPath() {
        return ClientPath.ON_PREMISES;
    }

    @Override
    public String run(DemoCluster cluster) {
        var first = cluster.awaitService();
        Takeover.requireAllLeadTo(cluster, first);
        cluster.awaitKits(NEXT);
        require(walk(cluster, NEXT, "ark vip verify vip"), 0, "of " + first, "6 of 6 paths work");
        require(walk(cluster, first, "ark vip plan vip --to " + NEXT), HAS_CHANGES, "1 to change");
        require(walk(cluster, first, "ark vip verify vip --to " + NEXT), 0, "of " + NEXT, "6 of 6 paths work");
        cluster.order(first, "ark switchover " + DemoResources.WEB + " --to " + NEXT + " --yes");
        var second = Succession.await(cluster, first);
        Takeover.requireAllLeadTo(cluster, second);
        require(
                walk(cluster, first, "ark vip verify vip --hops --from 192.168.10.5"),
                0,
                "by Direct Connect",
                "2 of 2 paths work");
        cluster.kill(second);
        var third = Succession.await(cluster, second);
        Takeover.requireAllLeadTo(cluster, third);

        cluster.timeline().add("demo", "removing the allowed prefix, a return route and a rule of the security group");
        cluster.aws().hybrid().damage();
        require(
                walk(cluster, third, "ark vip verify vip"),
                1,
                "Next: aws directconnect update-direct-connect-gateway-association",
                "Next: aws ec2 create-route",
                "Next: aws ec2 authorize-security-group-ingress");
        return Succession.moved(first, second) + "->" + third + " "
                + clientPath().writes(cluster.aws());
    }
}

package io.genericark.demo.scenario;

import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;

/** The owner's instance is terminated, as Auto Scaling and Spot do it. Its interface and that interface's tag go with it. */
final class TerminateOwner implements Scenario {
    @Override
    public String name() {
        return "terminate-owner";
    }

    @Override
    public String promise() {
        return "clients in every region reach the new owner after the old one's instance was terminated";
    }

    @Override
    public ClientPath clientPath() {
        return ClientPath.CROSS_REGION;
    }

    @Override
    public String run(DemoCluster cluster) {
        var regions = cluster.aws().regions();
        var first = cluster.awaitService();
        cluster.awaitSuccessorOf(first);
        cluster.timeline().add("demo", "EC2 terminates the instance of " + first);
        regions.instance(first).terminate();
        cluster.kill(first);
        var second = Succession.await(cluster, first);
        Everywhere.requireAllLeadTo(cluster, second);
        cluster.timeline().add("demo", "clients in " + String.join(", ", regions.names()) + " reach " + second);
        return Succession.moved(first, second) + " " + clientPath().writes(cluster.aws());
    }
}

package io.genericark.demo.scenario;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.DemoResources;
import io.genericark.demo.cluster.ScenarioFailed;

/** The service is moved to another node as planned; then that node's machine dies. Told by what is seen in AWS, too. */
final class Takeover implements Scenario {
    private final String name;
    private final ClientPath clientPath;
    private final String promise;

    Takeover(String name, ClientPath clientPath, String promise) {
        this.name = name;
        this.clientPath = clientPath;
        this.promise = promise;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String promise() {
        return promise;
    }

    @Override
    public ClientPath clientPath() {
        return clientPath;
    }

    @Override
    public String run(DemoCluster cluster) {
        var first = cluster.awaitService();
        requireAllLeadTo(cluster, first);
        var second = Succession.other(cluster, first).orElseThrow();
        cluster.order(first, "ark switchover " + DemoResources.WEB + " --to " + second + " --yes");
        var moved = Succession.await(cluster, first);
        requireAllLeadTo(cluster, moved);
        cluster.kill(moved);
        var third = Succession.await(cluster, moved);
        requireAllLeadTo(cluster, third);
        return Succession.moved(first, moved) + "->" + third + " " + clientPath.writes(cluster.aws());
    }

    static void requireAllLeadTo(DemoCluster cluster, NodeId owner) {
        var clientPath = cluster.clientPath();
        clientPath.awaitFollowed(cluster.aws(), owner);
        var astray = clientPath.astray(cluster.aws(), owner);
        if (!astray.isEmpty()) {
            throw new ScenarioFailed(owner + " is in service, but " + astray + " do not lead to it");
        }
    }
}

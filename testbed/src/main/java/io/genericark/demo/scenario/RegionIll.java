package io.genericark.demo.scenario;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.DemoResources;
import io.genericark.demo.cluster.ScenarioFailed;
import java.io.IOException;
import java.time.Duration;

/** The service leaves a region that throttles all writes. Then its next owner dies in a region where every call is too slow for an action. */
final class RegionIll implements Scenario {
    private static final Duration SLOW_CALL = Duration.ofSeconds(6);

    @Override
    public String name() {
        return "region-ill";
    }

    @Override
    public String promise() {
        return "the service leaves a throttled or slow region in seconds; that region's routes follow, even while it stays slow";
    }

    @Override
    public ClientPath clientPath() {
        return ClientPath.CROSS_REGION;
    }

    @Override
    public String settings() {
        return "ark.timing.profile = ec2\n";
    }

    @Override
    public String run(DemoCluster cluster) throws IOException {
        var first = cluster.awaitService();
        Everywhere.awaitNoWarning(cluster, first);
        var second = leaveThrottledRegion(cluster, first);
        var third = leaveSlowRegion(cluster, second);
        return Succession.moved(first, second) + "->" + third + " "
                + clientPath().writes(cluster.aws());
    }

    private static NodeId leaveThrottledRegion(DemoCluster cluster, NodeId owner) {
        var region = cluster.aws().regions().regionOf(owner);
        var target = Succession.other(cluster, owner).orElseThrow();
        // A restore that waited for that region would outlast the scenario's patience.
        cluster.order(owner, "ark resource set vip --policy restore-timeout=1h");
        cluster.awaitKits(target);
        cluster.timeline().add("demo", "the API of " + region + " throttles every write");
        cluster.aws().throttleWrites(region);
        cluster.order(owner, "ark switchover " + DemoResources.WEB + " --to " + target + " --yes");

        var next = Succession.await(cluster, owner);
        Everywhere.awaitWarning(cluster, next, region);
        Everywhere.awaitMissingOnlyIn(cluster, region, next);
        cluster.heal();
        Everywhere.requireAllLeadTo(cluster, next);
        Everywhere.awaitNoWarning(cluster, next);
        return next;
    }

    private static NodeId leaveSlowRegion(DemoCluster cluster, NodeId owner) {
        var region = cluster.aws().regions().regionOf(owner);
        cluster.timeline().add("demo", "every call to the API of " + region + " takes " + SLOW_CALL.toSeconds() + " s");
        cluster.aws().slowDown(region, SLOW_CALL);
        cluster.kill(owner);

        var next = Succession.await(cluster, owner);
        Everywhere.awaitWarning(cluster, next, region);
        requireNamed(cluster, next, "ark vip repair vip", region);
        requireNamed(cluster, next, "ark vip verify vip", region);
        Everywhere.requireAllLeadTo(cluster, next);
        cluster.timeline().add("demo", "all clients reach " + next + ", and " + region + " is still slow");
        Everywhere.awaitNoWarning(cluster, next);
        return next;
    }

    private static void requireNamed(DemoCluster cluster, NodeId through, String command, String unread) {
        var said = cluster.ask(through, command);
        if (said.code() == 0 || !said.text().contains(unread)) {
            throw new ScenarioFailed(command + " exited with " + said.code() + "; it should fail and name " + unread);
        }
    }
}

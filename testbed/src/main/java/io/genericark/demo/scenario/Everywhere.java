package io.genericark.demo.scenario;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.ScenarioFailed;
import io.genericark.demo.cluster.Waiting;
import java.util.List;
import java.util.Optional;

/** What a VIP across three regions is held against: what is seen in AWS, and what the cluster says of it. */
final class Everywhere {
    private static final Tag VIP = new Tag("vip");

    private Everywhere() {}

    /** All route tables lead to this node, and the clients of each region reach it. On a busy machine, a region may follow after a check. */
    static void requireAllLeadTo(DemoCluster cluster, NodeId owner) {
        var regions = cluster.aws().regions();
        Waiting.until(
                "all route tables lead to " + owner, () -> regions.astray(owner).isEmpty());
        for (var region : regions.names()) {
            var reached = regions.reachedFrom(region);
            if (!reached.equals(Optional.of(owner))) {
                throw new ScenarioFailed(owner + " is in service, but the clients in " + region + " reach "
                        + reached.map(NodeId::value).orElse("no node"));
            }
        }
        requireNoLoop(cluster);
    }

    /** Fails unless some route tables of this region do not lead to the owner, while all others do. */
    static void requireMissingOnlyIn(DemoCluster cluster, String region, NodeId owner) {
        var regions = cluster.aws().regions();
        var missing = regions.astray(region, owner);
        if (missing.isEmpty()) {
            throw new ScenarioFailed("the route tables of " + region + " lead to " + owner + " already");
        }
        requireAstray(cluster, owner, missing);
    }

    /** Waits until only this region's route tables do not lead to the owner. On a busy machine, the others may need a repair first. */
    static void awaitMissingOnlyIn(DemoCluster cluster, String region, NodeId owner) {
        var regions = cluster.aws().regions();
        Waiting.until(
                "all route tables outside " + region + " lead to " + owner,
                () -> regions.astray(owner).equals(regions.astray(region, owner)));
        requireMissingOnlyIn(cluster, region, owner);
    }

    private static void requireAstray(DemoCluster cluster, NodeId owner, List<String> expected) {
        var astray = cluster.aws().regions().astray(owner);
        if (!astray.equals(expected)) {
            throw new ScenarioFailed(owner + " is in service; " + astray + " do not lead to it, and " + expected
                    + " were expected not to");
        }
    }

    /** Fails if any traced packet has run into a routing loop. */
    static void requireNoLoop(DemoCluster cluster) {
        var loops = cluster.aws().regions().loops();
        if (loops > 0) {
            throw new ScenarioFailed(loops + " packets came back to where they had been");
        }
    }

    /** The clients' packets pass these regions on their way. */
    static void requirePassed(DemoCluster cluster, List<String> expected) {
        var regions = cluster.aws().regions();
        var passed = regions.passedFrom(regions.regionOfClients());
        if (!passed.equals(expected)) {
            throw new ScenarioFailed("the clients' packets pass " + passed + "; " + expected + " was expected");
        }
    }

    /** Waits until the cluster says that the VIP is in service on this node, with a warning that names the region. */
    static void awaitWarning(DemoCluster cluster, NodeId owner, String region) {
        var seen = Waiting.untilPresent(
                "the VIP is in service with a warning on " + owner + ", and the note names " + region,
                () -> status(cluster, owner)
                        .filter(it ->
                                it.state() == ResourceState.ISU && it.note().contains(region)));
        cluster.timeline().add(owner.value(), "vip is in service with a warning: " + seen.note());
    }

    /** Waits until the cluster says that the VIP is in service on this node, and nothing is wrong with it. */
    static void awaitNoWarning(DemoCluster cluster, NodeId owner) {
        Waiting.until(
                "the VIP is in service without a warning on " + owner,
                () -> status(cluster, owner)
                        .filter(it -> it.state() == ResourceState.ISP)
                        .isPresent());
        cluster.timeline().add(owner.value(), "vip has no warning any more");
    }

    private static Optional<ResourceStatus> status(DemoCluster cluster, NodeId owner) {
        return cluster.admin().snapshot(owner).map(reply -> reply.state().statusOf(VIP, owner));
    }
}

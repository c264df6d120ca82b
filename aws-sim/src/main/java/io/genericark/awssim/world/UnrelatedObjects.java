package io.genericark.awssim.world;

import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.PrefixList;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.RouteTarget;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.model.Volume;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a large account has in addition to the cluster's own network. */
public final class UnrelatedObjects {
    private static final String OTHER_ACCOUNT = "999999999999";

    private UnrelatedObjects() {}

    /** Adds them to a region, and returns the table of their transit gateway. */
    public static SimTransitTable addTo(SimRegion region, int count) {
        PrefixListId managed =
                prefixList(region.of(AwsWorld.AWS), "com.amazonaws." + region.name() + ".s3", "198.51.100.0/24");
        for (var own : region.read(r -> r.vpcs().all())) {
            routeToEndpoint(region.vpc(own.id()), managed);
        }
        SimVpc vpc = region.vpc("172.31.0.0/16", "unrelated");
        String zone = vpc.subnet("172.31.0.0/24", region.name() + "a").zone();
        routeToEndpoint(vpc, prefixList(region.of(OTHER_ACCOUNT), "no longer shared", "192.0.2.0/24"));
        SimTransitGateway gateway = region.transitGateway("unrelated");
        gateway.attach(vpc);
        region.change(r -> {
            for (int i = 0; i < count; i++) {
                r.tables().create(vpc.id(), Tags.NONE);
                r.storage().create(zone, "gp3", 1, Volume.MultiAttach.OFF, Tags.NONE);
            }
            return count;
        });
        return gateway.defaultTable();
    }

    /** Adds hosted zones. */
    public static void addZones(AwsWorld world, int count) {
        world.changeDns(dns -> IntStream.range(0, count)
                .mapToObj(i -> dns.create("unrelated-" + i + ".test", "unrelated-" + i, Optional.empty()))
                .toList());
    }

    private static PrefixListId prefixList(SimRegion owner, String name, String block) {
        var entries = List.of(new PrefixList.Entry(Cidr.of(block), ""));
        return owner.change(r -> r.prefixing().create(name, PrefixList.Family.IPV4, 1, entries, Tags.NONE))
                .id();
    }

    /**
     * Adds a route from a prefix list to an endpoint. It uses a firewall's endpoint, which in a route looks like the
     * gateway endpoint of S3.
     */
    private static void routeToEndpoint(SimVpc vpc, PrefixListId list) {
        vpc.oneSubnetOfEachZone().stream().findFirst().ifPresent(subnet -> {
            var endpoint = new RouteTarget.Firewall(vpc.region().subnet(subnet).firewall());
            var table = vpc.mainRouteTable().id();
            vpc.region().change(r -> {
                r.routing().create(table, list, endpoint);
                return table;
            });
        });
    }
}

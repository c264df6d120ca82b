package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import java.util.List;

/**
 * A route table of a VPC.
 *
 * @param subnets the explicitly associated subnets; the main table also serves all subnets without a table
 */
public record RouteTable(TableId id, Place place, VpcId vpc, Use use, List<SubnetId> subnets, List<Route> routes) {

    /** What uses a table. */
    public enum Use {
        /** The main table of its VPC. */
        MAIN,
        SUBNETS,
        /** A gateway, for traffic that enters the VPC. */
        GATEWAY
    }

    public RouteTable {
        subnets = subnets.stream().sorted().toList();
        routes = List.copyOf(routes);
    }

    /** A copy with different routes. */
    public RouteTable with(List<Route> others) {
        return new RouteTable(id, place, vpc, use, subnets, others);
    }

    /**
     * The routes that a packet to this address may take. The longest prefix wins; for equal ones, a block goes before a prefix list, and a
     * prefix list before propagated routes. If two prefix lists match equally, both are returned: AWS chooses one of
     * them at random.
     */
    public List<Route> taken(CidrBlock address) {
        return Preference.first(routes, address, Route::destination, RouteTable::rank);
    }

    private static int rank(Route route) {
        return route.origin() == Origin.PROPAGATED ? 2 : route.destination() instanceof Destination.Block ? 0 : 1;
    }
}

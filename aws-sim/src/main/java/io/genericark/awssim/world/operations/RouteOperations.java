package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.Destination;
import io.genericark.awssim.model.Gateway;
import io.genericark.awssim.model.ResourceId.GatewayId;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.RouteTableId;
import io.genericark.awssim.model.Route;
import io.genericark.awssim.model.RouteTable;
import io.genericark.awssim.model.RouteTarget;
import io.genericark.awssim.world.Region;
import java.util.List;

/** CreateRoute, ReplaceRoute and DeleteRoute with the checks that EC2 makes, refusing repeats as EC2 does. */
public final class RouteOperations {
    private static final int ROUTES_PER_TABLE = 500;

    /** No route may lead to these blocks or a part of them: instance metadata, DNS and time of AWS. */
    private static final List<Cidr> RESERVED = List.of(Cidr.of("169.254.168.0/22"), Cidr.of("fd00:ec2::/32"));

    private final Region region;

    public RouteOperations(Region region) {
        this.region = region;
    }

    public void create(RouteTableId tableId, Destination destination, RouteTarget target) {
        RouteTable table = region.routeTables().get(tableId);
        if (table.has(destination)) {
            throw AwsError.badRequest(
                    "RouteAlreadyExists", "The route identified by " + destination + " already exists.");
        }
        if (entries(table) + entries(destination) > ROUTES_PER_TABLE) {
            throw AwsError.badRequest(
                    "RouteLimitExceeded", "The maximum number of routes has been reached for " + tableId + ".");
        }
        put(table, destination, target);
    }

    /** A prefix list counts with all the entries that it may have. */
    private int entries(Destination destination) {
        return switch (destination) {
            case Cidr block -> 1;
            case PrefixListId list -> region.prefixLists().get(list).maxEntries();
        };
    }

    private int entries(RouteTable table) {
        return table.routes().size()
                + table.listRoutes().keySet().stream().mapToInt(this::entries).sum();
    }

    /**
     * EC2 answers a missing route with InvalidParameterValue here, not with InvalidRoute.NotFound. A local route can lead to an interface,
     * and back to the VPC.
     */
    public void replace(RouteTableId tableId, Destination destination, RouteTarget target) {
        RouteTable table = region.routeTables().get(tableId);
        if (!table.has(destination)) {
            throw AwsError.invalidValue(
                    "There is no route defined for '" + destination + "' in the route table. Use CreateRoute instead.");
        }
        if (isLocal(table, destination) && destination instanceof Cidr block) {
            replaceLocal(table, block, target);
        } else {
            put(table, destination, target);
        }
    }

    private void replaceLocal(RouteTable table, Cidr block, RouteTarget target) {
        switch (target) {
            case RouteTarget.Local local -> {}
            case RouteTarget.Eni _, RouteTarget.Firewall _ -> checkTarget(table, target);
            case RouteTarget other ->
                throw AwsError.invalidValue("The local route " + block + " in route table " + table.id()
                        + " can lead to an interface only, not to " + other);
        }
        region.routeTables()
                .put(table.id(), table.withRoute(new Route(block, target, Route.Origin.CREATE_ROUTE_TABLE)));
    }

    public void delete(RouteTableId tableId, Destination destination) {
        RouteTable table = region.routeTables().get(tableId);
        if (!table.has(destination)) {
            throw AwsError.badRequest(
                    "InvalidRoute.NotFound",
                    "no route with destination-cidr-block " + destination + " in route table " + tableId);
        }
        if (isLocal(table, destination)) {
            throw AwsError.invalidValue("cannot remove local route " + destination + " in route table " + tableId);
        }
        region.routeTables().put(tableId, table.withoutRoute(destination));
    }

    /** Whether a destination is that of the VPC's own route, wherever that leads now. */
    private static boolean isLocal(RouteTable table, Destination destination) {
        return table.routes().stream()
                .anyMatch(route ->
                        route.destination().equals(destination) && route.origin() == Route.Origin.CREATE_ROUTE_TABLE);
    }

    /** The target for an instance id: its interface, provided that it has exactly one. */
    public RouteTarget targetOf(InstanceId instance) {
        return new RouteTarget.Eni(region.onlyInterfaceOf(instance).id());
    }

    private void put(RouteTable table, Destination destination, RouteTarget target) {
        checkTarget(table, target);
        region.routeTables()
                .put(
                        table.id(),
                        switch (destination) {
                            case Cidr block -> {
                                checkReserved(block);
                                checkInsideVpc(table, block, target);
                                yield table.withRoute(Route.created(block, target));
                            }
                            case PrefixListId list ->
                                table.withRoute(region.prefixLists().get(list).id(), target);
                        });
    }

    private void checkTarget(RouteTable table, RouteTarget target) {
        switch (target) {
            case RouteTarget.Local local -> throw AwsError.invalidValue("The target 'local' is only for local routes.");
            case RouteTarget.Eni eni -> {
                if (!region.interfaces().get(eni.id()).vpc().equals(table.vpc())) {
                    throw AwsError.invalidValue(
                            "route table " + table.id() + " and interface " + eni + " belong to different networks");
                }
            }
            case RouteTarget.Firewall firewall ->
                checkTarget(
                        table,
                        new RouteTarget.Eni(
                                region.firewalls().get(firewall.id()).eni()));
            case RouteTarget.Nat nat -> checkTarget(table, new RouteTarget.Eni(nat.eni()));
            case RouteTarget.Gateway gateway -> checkGateway(table, gateway.id());
            case RouteTarget.VpcPeering peering -> {
                if (region.vpcPeering()
                        .get(peering.id(), region.ownership().of(table.id()))
                        .beyond(table.vpc())
                        .isEmpty()) {
                    throw AwsError.invalidValue(
                            "route table " + table.id() + " and peering " + peering + " belong to different networks");
                }
            }
            case RouteTarget.TransitGateway gateway -> {
                if (region.transit().way(table.vpc(), gateway.id()).isEmpty()) {
                    throw AwsError.badRequest(
                            "InvalidTransitGatewayID.NotFound",
                            "The transitGateway ID '" + gateway + "' does not exist.");
                }
            }
        }
    }

    private void checkGateway(RouteTable table, GatewayId id) {
        Gateway gateway = region.gateways()
                .find(id)
                .orElseThrow(() ->
                        AwsError.badRequest("InvalidGatewayID.NotFound", "The gateway ID '" + id + "' does not exist"));
        if (!table.vpc().equals(gateway.attachedTo())) {
            throw AwsError.invalidValue(
                    "route table " + table.id() + " and network gateway " + id + " belong to different networks");
        }
    }

    private static void checkReserved(Cidr destination) {
        if (RESERVED.stream().anyMatch(block -> block.contains(destination))) {
            throw AwsError.invalidValue(
                    "The destination CIDR block " + destination + " is reserved for services of AWS.");
        }
    }

    /** A destination inside the VPC must be a whole subnet and have an interface or a firewall as its target. */
    private void checkInsideVpc(RouteTable table, Cidr destination, RouteTarget target) {
        if (!region.vpcs().get(table.vpc()).contains(destination)) {
            return;
        }
        boolean wholeSubnet = region.subnets().all().stream()
                .anyMatch(s -> s.vpc().equals(table.vpc()) && s.cidr().equals(destination));
        if (!wholeSubnet || !(target instanceof RouteTarget.Eni || target instanceof RouteTarget.Firewall)) {
            throw AwsError.invalidValue(
                    "The destination CIDR block " + destination + " is equal to or more specific than"
                            + " one of this VPC's CIDR blocks. This route can target only an interface or an instance,"
                            + " and must be the CIDR block of a whole subnet.");
        }
    }
}

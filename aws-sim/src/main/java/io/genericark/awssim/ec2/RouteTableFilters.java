package io.genericark.awssim.ec2;

import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.Route;
import io.genericark.awssim.model.RouteTable;
import io.genericark.awssim.model.RouteTable.Association;
import io.genericark.awssim.model.RouteTarget;
import io.genericark.awssim.world.Region;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The filters of DescribeRouteTables. */
final class RouteTableFilters {
    private RouteTableFilters() {}

    static Filters<RouteTable> of(Region region) {
        return new Filters<RouteTable>()
                .one("route-table-id", t -> t.id().value())
                .one("vpc-id", t -> t.vpc().value())
                .one("owner-id", t -> region.ownership().of(t.id()))
                .many("association.main", t -> associations(t, a -> Optional.of(String.valueOf(a.isMain()))))
                .many("association.route-table-association-id", t -> associations(t, a -> Optional.of(a.id().value())))
                .many("association.route-table-id", t -> associations(t, a -> Optional.of(t.id().value())))
                .many(
                        "association.subnet-id",
                        t -> associations(
                                t, a -> Optional.ofNullable(a.subnet()).map(SubnetId::value)))
                .many(
                        "route.destination-cidr-block",
                        t -> destinations(t, r -> !r.destination().isIpv6()))
                .many(
                        "route.destination-ipv6-cidr-block",
                        t -> destinations(t, r -> r.destination().isIpv6()))
                .many(
                        "route.destination-prefix-list-id",
                        t -> t.listRoutes().keySet().stream()
                                .map(PrefixListId::value)
                                .toList())
                .many("route.gateway-id", t -> targets(t, RouteTableFilters::gateway))
                .many("route.transit-gateway-id", t -> targets(t, RouteTableFilters::transitGateway))
                .many("route.instance-id", t -> targets(t, target -> instanceOf(region, target)))
                .many("route.origin", RouteTableFilters::origins)
                .many(
                        "route.state",
                        t -> targets(
                                t,
                                target -> Optional.of(region.stateOf(t, target).wireName())));
    }

    private static List<String> associations(RouteTable table, Function<Association, Optional<String>> field) {
        return table.associations().stream()
                .flatMap(a -> field.apply(a).stream())
                .toList();
    }

    private static List<String> origins(RouteTable table) {
        return Stream.concat(
                        table.routes().stream().map(Route::origin),
                        table.listRoutes().keySet().stream().map(list -> Route.Origin.CREATE_ROUTE))
                .map(Route.Origin::wireName)
                .toList();
    }

    /** A field of the targets of all routes, also of those to prefix lists. */
    private static List<String> targets(RouteTable table, Function<RouteTarget, Optional<String>> field) {
        return Stream.concat(table.routes().stream().map(Route::target), table.listRoutes().values().stream())
                .flatMap(target -> field.apply(target).stream())
                .toList();
    }

    private static List<String> destinations(RouteTable table, Predicate<Route> which) {
        return table.routes().stream()
                .filter(which)
                .map(r -> r.destination().toString())
                .toList();
    }

    private static Optional<String> gateway(RouteTarget target) {
        return switch (target) {
            case RouteTarget.Local local -> Optional.of("local");
            case RouteTarget.Eni _, RouteTarget.Nat _, RouteTarget.TransitGateway _, RouteTarget.VpcPeering _ ->
                Optional.empty();
            case RouteTarget.Firewall firewall -> Optional.of(firewall.id().value());
            case RouteTarget.Gateway gateway -> Optional.of(gateway.id().value());
        };
    }

    private static Optional<String> transitGateway(RouteTarget target) {
        return target instanceof RouteTarget.TransitGateway gateway
                ? Optional.of(gateway.id().value())
                : Optional.empty();
    }

    /** The instance with the interface that is the target of a route. */
    static Optional<String> instanceOf(Region region, RouteTarget target) {
        return target instanceof RouteTarget.Eni eni
                ? region.instanceBehind(eni.id()).map(i -> i.id().value())
                : Optional.empty();
    }
}

package io.genericark.routetable;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.routetable.ObservedRoutes.Route;
import io.genericark.routetable.ObservedRoutes.SourceDestCheck;
import io.genericark.routetable.ObservedRoutes.Table;
import io.genericark.routetable.ObservedRoutes.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The writes that a restore makes if another node has the VIP: for dry runs, and against old answers. Pure. */
final class RouteTrial {

    /** A placeholder for another interface; no interface has this id. */
    private static final EniId ELSEWHERE = new EniId("eni-00000000");

    private RouteTrial() {}

    /** The writes needed if every route pointed elsewhere and this node's source/dest check were on. */
    static List<RouteChange> writes(RouteTableSettings wanted, ObservedRoutes observed) {
        ObservedRoutes.Interface own = new ObservedRoutes.Interface(
                observed.own().id(),
                observed.own().vpc(),
                observed.own().account(),
                SourceDestCheck.ON,
                observed.own().attachment());
        List<Table> tables = observed.tables().stream()
                .map(table -> new Table(
                        table.id(),
                        table.account(),
                        table.use(),
                        table.users(),
                        table.tags(),
                        table.routes().stream()
                                .map(route -> elsewhere(route, own.id()))
                                .toList()))
                .toList();
        return RoutePlan.of(wanted, new ObservedRoutes(observed.region(), own, observed.vpcBlocks(), tables))
                .changes();
    }

    /** The replacement that each takeover will make of a route that this write creates. */
    static Optional<RouteChange> replacement(RouteChange write) {
        return write instanceof RouteChange.CreateRoute it
                ? Optional.of(new RouteChange.ReplaceRoute(
                        it.region(),
                        it.table(),
                        it.vip(),
                        new Route(it.vip(), new Target.Eni(ELSEWHERE), ObservedRoutes.State.ACTIVE),
                        it.to()))
                : Optional.empty();
    }

    /** The trial writes to the routes that seem to lead to this node already. */
    static List<RouteChange> rewrites(RouteTableSettings wanted, ObservedRoutes observed) {
        return writes(wanted, observed).stream()
                .<RouteChange>flatMap(write -> write instanceof RouteChange.ReplaceRoute it
                                && it.from().target().equals(new Target.Eni(ELSEWHERE))
                        ? Stream.of(new RouteChange.ReplaceRoute(
                                it.region(), it.table(), it.vip(), it.from().to(it.to()), it.to()))
                        : Stream.empty())
                .toList();
    }

    private static Route elsewhere(Route route, EniId own) {
        return route.target().equals(new Target.Eni(own)) ? route.to(ELSEWHERE) : route;
    }

    /** The action and its target, as a preflight shows them, with the VIP if there are several. */
    static String name(RouteTableSettings wanted, RouteChange write) {
        return switch (write) {
            case RouteChange.ReplaceRoute route -> "ec2:ReplaceRoute in " + route.table() + suffix(wanted, route.vip());
            case RouteChange.CreateRoute route -> "ec2:CreateRoute in " + route.table() + suffix(wanted, route.vip());
            case RouteChange.SwitchOffSourceDestCheck check -> "ec2:ModifyNetworkInterfaceAttribute of " + check.eni();
        };
    }

    private static String suffix(RouteTableSettings wanted, CidrBlock vip) {
        return wanted.vips().size() == 1 ? "" : " for " + vip;
    }
}

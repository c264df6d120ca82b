package io.genericark.routetable;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.routetable.ObservedRoutes.Route;
import io.genericark.routetable.ObservedRoutes.SourceDestCheck;
import io.genericark.routetable.ObservedRoutes.State;
import io.genericark.routetable.ObservedRoutes.Table;
import io.genericark.routetable.ObservedRoutes.Target;
import java.util.List;

/** The writes for the dry runs: those that a restore makes if another node has the VIP. Pure. */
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

    private static Route elsewhere(Route route, EniId own) {
        return route.target().equals(new Target.Eni(own))
                ? new Route(route.destination(), new Target.Eni(ELSEWHERE), State.ACTIVE, route.origin())
                : route;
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
